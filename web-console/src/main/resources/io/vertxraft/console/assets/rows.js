// The tab that browses a RaftApp's rows and runs its calls. Keys and values stay strings of JSON, because parsing
// would round large numbers. They are never put into the URL.

import { post } from './api.js';
import { byId, h, show, table } from './dom.js';
import { bytes, count } from './format.js';
import { indented, RowEditor } from './rowedit.js';

const PAGE = 50;
const PREVIEW_CHARS = 600;

const code = (text) => h('code', { class: 'json' }, text.length > PREVIEW_CHARS ? `${text.slice(0, PREVIEW_CHARS)}…` : text);
const problemOf = (problem) => h('p', { class: 'problem', role: 'alert' }, problem.message);
const button = (act, label, more) => h('button', { class: 'button', type: 'button', 'data-act': act, ...more }, label);

export class Rows {
  constructor(page) {
    this.page = page;
    this.editor = new RowEditor(() => this.reload());
    this.model = { containers: [], calls: [], transactional: false };
    /** The request of the shown page, without its position. */
    this.filter = null;
    /** The positions of the pages before this one, and of this one. */
    this.positions = [null];
    this.shown = null;
    /** Counts requests, so that the answer to an outdated one is ignored. */
    this.version = 0;
    byId('rows-filter').addEventListener('submit', (event) => {
      event.preventDefault();
      this.search();
    });
    byId('rows-name').addEventListener('change', () => this.choose(byId('rows-name').value));
    byId('rows-order').addEventListener('change', () => this.search());
    byId('call-form').addEventListener('submit', (event) => {
      event.preventDefault();
      this.call();
    });
  }

  handlers() {
    return {
      'rows-choose': ({ dataset }) => this.choose(dataset.name),
      'rows-turn': ({ dataset }) => {
        this.positions = dataset.to === 'next' ? [...this.positions, this.shown.next] : this.positions.slice(0, -1);
        this.load();
      },
      'rows-edit': ({ dataset }) => this.editor.open(this.named(this.shown.container), this.shown.rows[dataset.row]),
      'rows-add': () => this.editor.open(this.named(this.shown.container), null),
    };
  }

  named(name) {
    return this.model.containers.find((each) => each.name === name);
  }

  enter() {
    this.reload();
  }

  draw() {
    byId('rows-past').hidden = this.page.travel.isLive;
  }

  async reload() {
    try {
      this.model = await post('rows/read', {});
    } catch (problem) {
      show(byId('rows-containers'), problemOf(problem));
      return;
    }
    const { containers, calls } = this.model;
    show(byId('rows-containers'), table('Containers and indexes', [['Name'], ['Key', 'wrap'], ['Rows', 'number'], ['Bytes', 'number']],
      containers.map((each) => ({
        key: each.name,
        cells: [
          [h('button', { class: 'link', type: 'button', 'data-act': 'rows-choose', 'data-name': each.name }, each.name),
            each.indexOf && h('span', { class: 'muted' }, ` index of ${each.indexOf}`)],
          each.key ? code(each.key) : 'single value', count(each.rows), bytes(each.bytes)],
      })), 'compact'));
    show(byId('rows-name'), containers.map(({ name }) => h('option', { value: name, 'data-key': name }, name)));
    show(byId('call-tag'), calls.map(({ tag, kind }) => h('option', { value: tag, 'data-key': tag }, `${tag} (${kind})`)));
    byId('rows').hidden = containers.length === 0;
    byId('call').hidden = calls.length === 0;
    if (this.filter) {
      this.load();
    } else {
      show(byId('rows-body'), h('p', { class: 'empty muted' }, 'Choose a container, or press Show.'));
    }
  }

  choose(name) {
    byId('rows-name').value = name;
    byId('rows-text').value = '';
    this.search();
  }

  search() {
    const container = byId('rows-name').value;
    this.filter = { container, [byId('rows-match').value]: byId('rows-text').value || null, reverse: byId('rows-order').value === 'reverse' };
    this.positions = [null];
    this.load();
  }

  async load() {
    this.version += 1;
    const { version } = this;
    show(byId('rows-body'), h('p', { class: 'empty muted' }, 'Loading'));
    const answer = await post('rows/read', { ...this.filter, after: this.positions.at(-1), limit: PAGE }).catch((problem) => problem);
    if (version === this.version) {
      this.shown = answer;
      show(byId('rows-body'), answer instanceof Error ? problemOf(answer) : [this.rows(), this.pager()]);
    }
  }

  rows() {
    const { rows, container } = this.shown;
    const canEdit = this.model.transactional;
    return rows.length === 0 ? h('p', { class: 'empty muted' }, 'No rows.')
      : table(`Rows of ${container}`, [['Key', 'wrap'], ['Value', 'wrap'], ...canEdit ? [['Actions', 'row-menu']] : []],
        rows.map((row, i) => ({
          key: String(i),
          cells: [code(row.key ?? '–'), canEdit ? code(row.value) : h('code', { class: 'json' }, row.value),
            ...canEdit ? [button('rows-edit', 'Edit', { 'data-row': i, 'aria-haspopup': 'dialog' })] : []],
        })), 'rows');
  }

  pager() {
    const { rows, total, revision, next } = this.shown;
    return h('p', { class: 'pager' },
      h('span', {}, `${count(rows.length)} of ${count(total)} at revision ${count(revision)}`),
      this.model.transactional && button('rows-add', 'Add row', { 'aria-haspopup': 'dialog' }),
      button('rows-turn', 'Previous', { 'data-to': 'previous', disabled: this.positions.length === 1 }),
      button('rows-turn', 'Next', { 'data-to': 'next', disabled: !next }));
  }

  async call() {
    byId('call-run').disabled = true;
    try {
      const { reply } = await post('rows/call', { tag: byId('call-tag').value, json: byId('call-json').value.trim() || null });
      show(byId('call-reply'), h('pre', {}, indented(reply)));
      this.reload();
    } catch (problem) {
      show(byId('call-reply'), problemOf({ message: `${problem.isUnknown ? 'Outcome unknown' : 'Refused'}: ${problem.message}` }));
    }
    byId('call-run').disabled = false;
  }
}
