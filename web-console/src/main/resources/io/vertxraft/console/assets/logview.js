// The serving member's log entries, fetched on demand one page at a time. Payloads are shown only on request, and only
// if the application has configured a decoder.

import { get } from './api.js';
import { byId, h, show, table } from './dom.js';
import { bytes, count } from './format.js';
import { when } from './time.js';

const PAGE = 25;

const TYPES = {
  NO_OP: 'no-op', COMMAND: 'command', CONFIGURATION: 'configuration', SESSION: 'session', SKIP: 'skip',
  APPLICATION_VERSION: 'application version', TICK: 'tick', READ_ONLY: 'read-only mode', DESTROY: 'destroy',
};
const STATES = {
  APPLIED: ['applied', 'ok'], COMMITTED: ['committed', 'role'], DURABLE: ['durable', 'note'], WRITTEN: ['written', 'note'],
};
const COLUMNS = [['Index', 'number'], ['Term', 'number'], ['Type'], ['State'], ['Bytes', 'number'], ['Commands', 'wrap']];

function payload(command) {
  if (command.payloadError) {
    return h('span', { class: 'problem' }, `not decoded: ${command.payloadError}`);
  }
  const { payload: value } = command;
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return h('code', {}, text ?? '');
}

function commands(entry, isShown) {
  const all = entry.commands ?? [];
  if (all.length === 0) {
    return '–';
  }
  if (!isShown) {
    return `${all.length === 1 ? '1 command' : `${count(all.length)} commands`}, ${
      bytes(all.reduce((sum, command) => sum + command.bytes, 0))}`;
  }
  return h('ul', { class: 'payloads' }, all.map((command) => h('li', {}, payload(command))));
}

function row(entry, isShown) {
  const [word, kind] = STATES[entry.state] ?? [entry.state, 'note'];
  const cells = [
    count(entry.term), TYPES[entry.type] ?? entry.type, h('span', { class: `tag ${kind}` }, word), bytes(entry.bytes),
    commands(entry, isShown),
  ];
  return { key: String(entry.index), cells: [count(entry.index), ...cells] };
}

export class LogView {
  constructor(page) {
    const elements = Object.fromEntries(['body', 'from', 'older', 'newer', 'newest', 'payloads', 'state']
      .map((name) => [name, byId(`log-${name}`)]));
    this.page = page;
    this.elements = elements;
    this.answer = null;
    this.problem = null;
    this.isShown = false;
    this.requests = 0;
    elements.older.addEventListener('click', () => this.read(Math.max(this.answer.firstIndex, this.answer.from - PAGE)));
    elements.newer.addEventListener('click', () => this.read(this.answer.next));
    elements.newest.addEventListener('click', () => this.read(null));
    elements.from.addEventListener('change', () => this.read(Number(elements.from.value) || null));
    elements.payloads.addEventListener('click', () => {
      this.isShown = !this.isShown;
      this.draw();
    });
  }

  enter() {
    this.read(null);
  }

  async read(from) {
    const number = this.requests += 1;
    try {
      const answer = await get('log', { from, limit: PAGE });
      if (number === this.requests) {
        this.answer = answer;
        this.problem = null;
      }
    } catch (problem) {
      if (number === this.requests) {
        const { firstIndex } = problem.body ?? {};
        this.problem = firstIndex ? `${problem.message} (the log begins at ${count(firstIndex)})` : problem.message;
      }
    }
    this.draw();
  }

  draw() {
    const { body, from, older, newer, payloads, state } = this.elements;
    const { answer } = this;
    older.disabled = !answer || answer.from <= answer.firstIndex;
    newer.disabled = !answer || answer.next === null || answer.next === undefined;
    const canShow = answer?.payloads === 'shown';
    payloads.disabled = !canShow;
    payloads.setAttribute('aria-pressed', String(canShow && this.isShown));
    show(byId('log-actions'), this.page.actions.button('skip-entry', 'Skip entry'));
    state.textContent = this.words(canShow);
    if (answer) {
      from.placeholder = String(answer.from);
    }
    show(body,
      this.problem && h('p', { class: 'problem' }, this.problem),
      !answer && !this.problem && h('p', { class: 'empty muted' }, 'Loading'),
      answer && answer.entries.length === 0 && h('p', { class: 'empty muted' }, 'The log holds no entries.'),
      answer && answer.entries.length > 0 && table('Log entries, newest first', COLUMNS,
        answer.entries.toReversed().map((entry) => row(entry, canShow && this.isShown)), 'compact entries'));
  }

  words(canShow) {
    if (!this.answer) {
      return '';
    }
    const { source, timeMs, firstIndex, lastIndex } = this.answer;
    const hidden = canShow ? '' : ' · payloads are hidden: they need a decoder and, with access control, the role admin';
    return `Log of ${source} as of ${when(timeMs)}, entries ${count(firstIndex)} to ${count(lastIndex)}${hidden}`;
  }
}
