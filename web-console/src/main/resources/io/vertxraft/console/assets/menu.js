// The page's one pop-up menu.

import { byId, h } from './dom.js';

const MARGIN = 8;

/** The "…" button of a table row. */
export function menuButton(label, attributes) {
  return h('button', { class: 'quiet more', type: 'button', 'aria-haspopup': 'menu', 'aria-label': label, ...attributes }, '•••');
}

export class Menu {
  constructor() {
    this.element = byId('menu');
    this.opener = null;
    this.element.addEventListener('keydown', (event) => this.pressed(event));
    addEventListener('pointerdown', ({ target }) => {
      if (target instanceof Node && !this.element.contains(target) && !this.opener?.contains(target)) {
        this.close();
      }
    });
    addEventListener('resize', () => this.place());
    addEventListener('scroll', () => this.place(), true);
  }

  /** Opens the menu below a button, or closes it. An item has a label, and `run`, `url`, or neither if it is disabled. */
  toggle(opener, items) {
    const wasOpen = this.opener === opener;
    this.close();
    if (wasOpen) {
      return;
    }
    this.opener = opener;
    opener.setAttribute('aria-expanded', 'true');
    this.element.setAttribute('aria-label', opener.getAttribute('aria-label') ?? opener.textContent);
    this.element.replaceChildren(...items.filter(Boolean).map((item) => this.item(item)));
    this.element.hidden = false;
    this.place();
    this.element.firstElementChild.focus({ preventScroll: true });
  }

  item({ label, run, url, isDanger }) {
    const shared = { role: 'menuitem', tabindex: -1, class: isDanger ? 'danger' : null };
    const element = url ? h('a', { ...shared, href: url }, label)
      : h('button', { ...shared, type: 'button', 'aria-disabled': !run && 'true' }, label);
    if (run || url) {
      element.addEventListener('click', () => {
        // A dialog returns the focus to the element that had it before.
        this.close();
        run?.();
      });
    }
    return element;
  }

  place() {
    if (this.opener) {
      const { style, offsetWidth, offsetHeight } = this.element;
      const box = this.opener.getBoundingClientRect();
      const fitsBelow = box.bottom + offsetHeight + MARGIN < innerHeight;
      style.left = `${Math.max(MARGIN, box.right - offsetWidth)}px`;
      style.top = `${Math.max(MARGIN, fitsBelow ? box.bottom + 2 : box.top - offsetHeight - 2)}px`;
    }
  }

  close() {
    if (this.opener) {
      this.element.hidden = true;
      this.opener.removeAttribute('aria-expanded');
      this.opener.focus({ preventScroll: true });
      this.opener = null;
    }
  }

  pressed(event) {
    const items = [...this.element.children];
    const at = items.indexOf(document.activeElement);
    const next = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: -1 }[event.key];
    if (next !== undefined) {
      event.preventDefault();
      items.at(next % items.length).focus();
    } else if (event.key === 'Escape' || event.key === 'Tab') {
      this.close();
    }
  }
}
