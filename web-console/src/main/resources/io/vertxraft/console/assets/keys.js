// Keyboard shortcuts. Letter shortcuts can be disabled, because speech input or a tremor may trigger them.

import { byId, h, show } from './dom.js';
import { store, stored } from './stored.js';

const STORED = 'letter-keys';

const LIST = [
  ['?', 'show the shortcuts'],
  ['← →', 'previous or next frame'],
  ['Shift ← →', 'previous or next event'],
  ['↑ ↓', 'move within a menu, the topology or a list of events'],
  ['Home', 'oldest frame'],
  ['End, L', 'live'],
  ['T', 'start of the last incident'],
  ['M', 'member report'],
  ['1 to 9', 'open a tab'],
  ['S', 'save a diagnostic bundle'],
  ['O', 'open a diagnostic bundle'],
  ['Esc', 'close the dialog or menu'],
];

/** Whether the target handles keys itself. An element of a closed dialog briefly keeps the focus, and is ignored. */
function isTaken(target) {
  return target instanceof Element && !target.closest('dialog:not([open])')
    && (target.closest('input, select, textarea, dialog, pre, [role=menu]') !== null || target.scrollWidth > target.clientWidth + 1 && target.matches('.scroll'));
}

export class Keys {
  /** @param commands the handlers by key; `tab` receives the number of a tab */
  constructor(commands) {
    const elements = { dialog: byId('help'), list: byId('help-list'), letters: byId('help-letters') };
    this.elements = elements;
    this.commands = commands;
    this.isOn = stored(STORED) !== 'off';
    elements.letters.checked = this.isOn;
    elements.letters.addEventListener('change', () => {
      this.isOn = elements.letters.checked;
      store(STORED, this.isOn ? 'on' : 'off');
    });
    this.list(LIST);
    addEventListener('keydown', (event) => this.pressed(event));
  }

  /** Ends all shortcuts, for a page that shows no group. */
  stop() {
    this.commands = null;
  }

  /** Offers only the shortcuts that open tabs. */
  onlyTabs(tab) {
    this.commands = { tab };
    this.list(LIST.filter(([keys]) => ['?', '1 to 9', 'Esc'].includes(keys)));
  }

  list(shortcuts) {
    show(this.elements.list, shortcuts.map(([keys, what]) => h('div', {}, h('dt', {}, h('kbd', {}, keys)), h('dd', {}, what))));
  }

  help() {
    this.elements.dialog.showModal();
  }

  pressed(event) {
    if (this.commands === null || event.ctrlKey || event.metaKey || event.altKey || isTaken(event.target) || document.querySelector('dialog[open]')) {
      return;
    }
    const command = this.commandOf(event);
    if (command) {
      event.preventDefault();
      command();
    }
  }

  commandOf(event) {
    const { commands } = this;
    if (event.key.startsWith('Arrow') || event.key === 'Home' || event.key === 'End') {
      return commands[event.shiftKey ? `Shift+${event.key}` : event.key];
    }
    if (!this.isOn) {
      return null;
    }
    if (event.key === '?') {
      return () => this.help();
    }
    if (/^[1-9]$/.test(event.key)) {
      return () => commands.tab(Number(event.key));
    }
    return event.shiftKey || event.key.length > 1 ? null : commands[event.key.toLowerCase()];
  }
}
