// The tab that browses a RaftApp's rows and runs its calls. Keys and values stay strings of JSON, because parsing
// would round large numbers. They are never put into the URL.

import { post } from './api.js';
import { containerHeading, containerItems, containerOptions } from './containers.js';
import { byId, h, show, table } from './dom.js';
import { count } from './format.js';
import { rove } from './rove.js';
import { CallForm } from './rowcall.js';
import { indexed, scheduledWrite } from './rowcells.js';
import { RowEditor } from './rowedit.js';
import { onSubmit } from './rowinput.js';
import { taskButtons, TaskDialog, taskTags } from './rowtasks.js';

const PAGE = 50;
const PREVIEW_CHARS = 600;
const BOUNDS = ['rows-text', 'rows-from', 'rows-to'];

const cut = (text) => (text.length > PREVIEW_CHARS ? `${text.slice(0, PREVIEW_CHARS)}…` : text);
const code = (text) => h('code', { class: 'json' }, text);
const note = (text) => h('p', { class: 'empty muted' }, text);
const problemOf = (message) => h('p', { class: 'problem', role: 'alert' }, message);
const button = (act, label, more) => h('button', { class: 'button', type: 'button', 'data-act': act, ...more }, label);
const isOfLibrary = (container) => container?.name.startsWith('raft.');

export class Rows {
  constructor(page) {
    this.page = page;
    this.editor = new RowEditor(() => this.reload());
    this.taskDialog = new TaskDialog(() => this.reload());
    this.callForm = new CallForm(() => this.reload());
    this.containers = [];
    this.isWritable = false;
    /** The request of the shown page, without its position. */
    this.filter = null;
    /** The positions of the pages before this one, and of this one. */
    this.positions = [null];
    this.shown = null;
    /** Counts requests, so that the answer to an outdated one is ignored. */
    this.version = 0;
    this.markContainer = rove(byId('rows-containers'), 'button');
    this.markRow = rove(byId('rows-body'), 'tbody button');
    onSubmit(byId('rows-filter'), () => this.search());
    byId('rows-name').addEventListener('change', () => this.choose(byId('rows-name').value));
    byId('rows-match').addEventListener('change', () => this.showBounds());
    byId('rows-order').addEventListener('change', () => this.search());
    byId('rows-duplicates').addEventListener('change', () => this.search());
  }

  handlers() {
    return {
      'rows-choose': ({ dataset }) => this.choose(dataset.name),
      'rows-turn': ({ dataset }) => {
        const { positions, next } = this.shown;
        this.turnTo(dataset.to === 'next' ? [...positions, next] : positions.slice(0, -1));
      },
      'rows-edit': ({ dataset }) => this.editor.open(this.named(this.shown.container), this.shown.rows[dataset.row]),
      'rows-tasks': ({ dataset }) => this.taskDialog.open(this.chosen, dataset, this.shown?.rows?.[dataset.row]),
      'rows-add': () => this.editor.open(this.named(this.chosen.indexOf) ?? this.chosen, null),
    };
  }

  named(name) {
    return this.containers.find((each) => each.name === name);
  }

  get chosen() {
    return this.named(this.filter?.container);
  }

  enter() {
    this.reload();
  }

  draw() {
    byId('rows-past').hidden = this.page.travel.isLive;
  }

  async reload() {
    const model = await post('rows/read', {}).catch((problem) => problem);
    Object.assign(byId('rows-problem'), { hidden: !(model instanceof Error), textContent: model.message });
    if (model instanceof Error) {
      return;
    }
    this.containers = model.containers;
    this.isWritable = model.transactional && model.writable !== false;
    byId('rows-browser').hidden = false;
    this.showContainers();
    this.callForm.offer(model.calls, this.isWritable);
    if (this.filter) {
      await this.load();
    }
  }

  showContainers() {
    const { chosen, containers } = this;
    show(byId('rows-containers'), containerItems(containers, chosen?.name));
    this.markContainer();
    show(byId('rows-name'), containerOptions(containers));
    byId('rows-name').value = chosen?.name ?? '';
    const canAdd = this.isWritable && !isOfLibrary(chosen) && Boolean(chosen?.key || chosen?.rows === 0);
    show(byId('rows-head'), chosen && [containerHeading(chosen), canAdd && button('rows-add', 'Add row', { 'aria-haspopup': 'dialog' })]);
    show(byId('rows-tags'), taskTags(chosen, this.isWritable));
    byId('rows-filter').hidden = !chosen?.key;
    byId('rows-duplicates').parentElement.hidden = !chosen?.indexOf;
    BOUNDS.forEach((id) => { byId(id).placeholder = chosen?.key ?? ''; });
  }

  showBounds() {
    const isRange = byId('rows-match').value === 'range';
    BOUNDS.forEach((id) => { byId(id).parentElement.hidden = isRange === (id === 'rows-text'); });
  }

  choose(container) {
    this.filter = { container };
    byId('rows-filter').reset();
    this.showBounds();
    this.showContainers();
    show(byId('rows-body'), note('Loading'));
    this.search();
  }

  search() {
    const [text, from, to] = BOUNDS.map((id) => byId(id).value || null);
    const match = byId('rows-match').value;
    this.filter = { container: this.filter.container, ...match === 'range' ? { from, to } : { [match]: text },
      reverse: byId('rows-order').value === 'reverse', duplicates: byId('rows-duplicates').checked || null };
    this.turnTo([null]);
  }

  /** Loads a page, and scrolls to it unless its heading and its first row are in view. */
  async turnTo(positions) {
    this.positions = positions;
    await this.load();
    if (byId('rows').getBoundingClientRect().top < 0 || byId('rows-body').getBoundingClientRect().top > innerHeight / 2) {
      byId('rows').scrollIntoView();
    }
  }

  async load() {
    this.version += 1;
    const { version, positions } = this;
    byId('rows-body').ariaBusy = 'true';
    const answer = await post('rows/read', { ...this.filter, after: positions.at(-1), limit: PAGE }).catch((problem) => problem);
    if (version === this.version) {
      this.shown = { ...answer, positions };
      byId('rows-body').ariaBusy = 'false';
      show(byId('rows-body'), answer instanceof Error ? problemOf(answer.message) : [this.rows(), this.pager()]);
      this.markRow();
    }
  }

  rows() {
    const { rows, container } = this.shown;
    if (rows.length === 0) {
      return note(this.filter.duplicates ? 'No duplicates.' : 'No rows.');
    }
    const { by, timers, tags } = this.chosen ?? {};
    const isWritable = this.isWritable && Boolean(timers || tags || !isOfLibrary(this.chosen));
    const derived = timers ? { title: 'Write', of: scheduledWrite }
      : by && { title: by.join(', '), of: (row) => by.map((path) => indexed(row, path)).join(', ') };
    const columns = [['Key', 'wrap key-cell'], derived && [derived.title, 'wrap derived'], ['Value', 'wrap'],
      isWritable && ['Actions', 'row-menu']];
    // Only the editor can show the rest of a shortened value.
    const cells = (row, i) => [code(cut(row.key ?? '–')), derived && code(cut(derived.of(row))),
      isWritable ? h('code', { class: 'json preview' }, cut(row.value)) : code(row.value),
      isWritable && (tags ? taskButtons(this.chosen, { 'data-row': i })
        : button('rows-edit', timers ? 'Cancel…' : 'Edit', { 'data-row': i, 'aria-haspopup': 'dialog' }))];
    return table(`Rows of ${container}`, columns.filter(Boolean),
      rows.map((row, i) => ({ key: String(i), cells: cells(row, i).filter(Boolean) })), 'rows compact');
  }

  pager() {
    const { rows, total, revision, next, positions } = this.shown;
    return h('p', { class: 'pager' },
      h('span', { role: 'status' }, `${count(rows.length)} of ${count(total)} at revision ${count(revision)}`),
      button('rows-turn', 'Previous', { 'data-to': 'previous', disabled: positions.length === 1 }),
      button('rows-turn', 'Next', { 'data-to': 'next', disabled: !next }));
  }
}
