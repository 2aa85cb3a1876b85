// The serving member's log entries, fetched on demand one page at a time. Payloads are shown only on request, and only
// if the application has configured a decoder.

import { get } from './api.js';
import { byId, h, show, table } from './dom.js';
import { bytes, count, plural } from './format.js';
import { Polled } from './polled.js';
import { bindFilters, replaceRoute } from './route.js';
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
    return `${plural(all.length, 'command', 'commands')}, ${bytes(all.reduce((sum, command) => sum + command.bytes, 0))}`;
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

/** Fetches the page that begins at an index, or the nearest page if the log does not have that index. */
async function nearestPage(path, { from }, options) {
  const read = (index) => get(path, { from: index, limit: PAGE }, options);
  const page = await read(from === null ? null : Math.min(Math.max(1, from), Number.MAX_SAFE_INTEGER))
    .catch((problem) => (problem.body.firstIndex ? read(problem.body.firstIndex) : Promise.reject(problem)));
  return page.entries.length === 0 && from !== null ? read(null) : page;
}

function range({ firstIndex, lastIndex }) {
  if (firstIndex > lastIndex) {
    return lastIndex > 0 ? `no entries, because it is compacted up to ${count(lastIndex)}` : 'no entries';
  }
  return firstIndex === lastIndex ? `entry ${count(firstIndex)}` : `entries ${count(firstIndex)} to ${count(lastIndex)}`;
}

export class LogView {
  constructor(page) {
    const elements = Object.fromEntries(['body', 'from', 'older', 'newer', 'newest', 'payloads', 'state']
      .map((name) => [name, byId(`log-${name}`)]));
    this.page = page;
    this.elements = elements;
    this.polled = new Polled(() => page.schedule(), nearestPage);
    /** Stays visible while the next page loads. */
    this.answer = null;
    this.isShown = false;
    this.filters = bindFilters({ from: elements.from }, () => page.schedule());
    elements.older.addEventListener('click', () => this.turn(Math.max(this.answer.firstIndex, this.answer.from - PAGE)));
    elements.newer.addEventListener('click', () => this.turn(this.answer.next));
    elements.newest.addEventListener('click', () => this.turn(null));
    elements.payloads.addEventListener('click', () => {
      this.isShown = !this.isShown;
      this.draw();
    });
  }

  enter() {
    this.polled.clear();
  }

  turn(from) {
    replaceRoute({ filters: { from } });
    this.polled.clear();
    this.page.schedule();
  }

  draw() {
    const { body, from, older, newer, payloads, state } = this.elements;
    this.filters();
    const index = from.value === '' ? null : Math.trunc(from.valueAsNumber);
    const { answer: fresh, problem } = this.polled.poll('log', { from: index }, Infinity);
    const answer = this.answer = problem ? null : fresh ?? this.answer;
    const isOutside = fresh && index !== null && (index < fresh.firstIndex || index > fresh.lastIndex);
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
      problem && h('p', { class: 'problem' }, problem),
      !answer && !problem && h('p', { class: 'empty muted' }, 'Loading'),
      isOutside ? h('p', { class: 'strip', role: 'status' }, `There is no entry ${count(index)}. The log holds ${range(fresh)}.`)
        : answer?.entries.length === 0 && h('p', { class: 'empty muted' }, `The log holds ${range(answer)}.`),
      answer && answer.entries.length > 0 && table('Log entries, newest first', COLUMNS,
        answer.entries.toReversed().map((entry) => row(entry, canShow && this.isShown)), 'compact entries'));
  }

  words(canShow) {
    if (!this.answer) {
      return '';
    }
    const { source, timeMs } = this.answer;
    const hidden = canShow ? '' : ' · payloads are hidden: they need a decoder and, with access control, the role admin';
    return `Log of ${source} as of ${when(timeMs)}, ${range(this.answer)}${hidden}`;
  }
}
