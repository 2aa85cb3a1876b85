// The tab that browses a RaftApp's rows. Keys and values stay strings of JSON, because parsing would round large
// numbers. The URL fragment has the container and the search, but never a row's value.

import { post } from './api.js';
import { containerHeading, containerItems, containerOptions } from './containers.js';
import { byId, h, show } from './dom.js';
import { isAnswering } from './format.js';
import { Polled } from './polled.js';
import { bindFilters, href, replaceRoute, route } from './route.js';
import { rove } from './rove.js';
import { CallForm } from './rowcall.js';
import { RowEditor } from './rowedit.js';
import { onSubmit } from './rowinput.js';
import { button, pager, rowTable } from './rowtable.js';
import { TaskDialog, taskTags } from './rowtasks.js';

const PAGE = 50;
const REFRESH_MS = 3000;
/** A read that visits every timer or every entry of an index is repeated less often. */
const REFRESH_MS_PER_VISIT = 0.1;
const BOUNDS = ['text', 'from', 'to'];

const note = (text) => h('p', { class: 'empty muted' }, text);
const isOfLibrary = (container) => container?.name.startsWith('raft.');
const refreshMs = (scanned) => Math.max(REFRESH_MS, (scanned?.rows ?? 0) * REFRESH_MS_PER_VISIT);

/** The fields of `rows/read` for the filters of the route. */
function searchOf(filters) {
  const { match, text, from, to, duplicates } = filters;
  return { ...match === 'range' ? { from, to } : { [match === 'key' ? 'key' : 'prefix']: text }, duplicates: duplicates && true };
}

/** Shows a text in an element, or hides it if there is none. */
function say(element, text) {
  element.hidden = !text;
  show(element, text && document.createTextNode(text));
}

export class Rows {
  constructor(page) {
    const draw = () => page.schedule();
    this.page = page;
    this.model = new Polled(draw, post);
    this.rows = new Polled(draw, post);
    this.editor = new RowEditor(() => this.reload());
    this.taskDialog = new TaskDialog(() => this.reload());
    this.callForm = new CallForm(() => this.reload());
    /** The container and the filters that are read. */
    this.selection = { item: null, filters: {} };
    /** The URL fragment of a search that is being typed, and is not read until it is submitted. */
    this.draft = null;
    /** The positions of the pages before this one, and of this one. */
    this.positions = [null];
    /** The page in the table, with its positions. It stays while the next one loads. */
    this.shown = null;
    this.isTurning = false;
    this.markContainer = rove(byId('rows-containers'), 'button');
    this.markRow = rove(byId('rows-body'), 'tbody button');
    this.showFilters = bindFilters(
      Object.fromEntries([...BOUNDS, 'match', 'order', 'duplicates'].map((name) => [name, byId(`rows-${name}`)])), draw);
    byId('rows-filter').addEventListener('input', ({ target }) => { this.draft = target.type === 'search' ? location.hash : null; });
    onSubmit(byId('rows-filter'), () => {
      this.draft = null;
      this.turnTo([null]);
    });
    byId('rows-name').addEventListener('change', () => this.choose(byId('rows-name').value));
  }

  handlers() {
    const rowOf = (dataset) => this.shown?.rows.find(({ key }) => (key ?? undefined) === dataset.row);
    return {
      'rows-choose': ({ dataset }) => this.choose(dataset.name),
      'rows-turn': ({ dataset }) => {
        const { positions, next } = this.shown;
        this.turnTo(dataset.to === 'next' ? [...positions, next] : positions.slice(0, -1));
      },
      'rows-edit': ({ dataset }) => this.editor.open(this.named(this.shown.container), rowOf(dataset)),
      'rows-tasks': ({ dataset }) => this.taskDialog.open(dataset.tag ? this.chosen.name : this.shown.container, dataset,
        rowOf(dataset), this.shown?.search),
      'rows-add': () => this.editor.open(this.named(this.chosen.indexOf) ?? this.chosen, null),
    };
  }

  named(name) {
    return this.model.answer?.containers.find((each) => each.name === name);
  }

  get chosen() {
    return this.model.answer?.containers.find(({ name }) => encodeURIComponent(name) === this.selection.item);
  }

  get isWritable() {
    return this.model.answer.transactional && this.model.answer.writable !== false;
  }

  /** The link of the tab names no container, and leads to the last one. */
  enter() {
    if (route().item === null) {
      replaceRoute(this.selection);
    }
    this.reload();
  }

  reload() {
    this.model.expire();
    this.rows.clear();
    this.page.schedule();
  }

  choose(container) {
    const filters = Object.fromEntries(Object.keys(route().filters).map((name) => [name, null]));
    location.hash = href({ item: encodeURIComponent(container), filters });
    this.draft = null;
    this.turnTo([null]);
  }

  turnTo(positions) {
    Object.assign(this, { positions, isTurning: true });
    this.reload();
  }

  /** Follows the URL, which the filters, a choice and the browser's history change. */
  select() {
    const selection = { item: route().item, filters: this.showFilters() };
    if (location.hash !== this.draft && JSON.stringify(selection) !== JSON.stringify(this.selection)) {
      this.shown = selection.item === this.selection.item ? this.shown : null;
      Object.assign(this, { selection, draft: null, positions: [null] });
    }
    const isRange = selection.filters.match === 'range';
    BOUNDS.forEach((name) => { byId(`rows-${name}`).parentElement.hidden = isRange === (name === 'text'); });
  }

  draw() {
    const { answer, problem } = this.model.poll('rows/read', {}, refreshMs(this.named('raft.timers')));
    const { banner, members, leaderId } = this.page.newest;
    const cause = ['ELECTING', 'QUORUM_LOST', 'UNKNOWN'].includes(banner.state) ? ' This member reaches no leader with a quorum.' : '';
    this.select();
    byId('rows-past').hidden = this.page.travel.isLive;
    byId('rows-browser').hidden = !answer;
    say(byId('rows-loading'), !answer && !problem && `Loading the rows.${cause}`);
    say(byId('rows-problem'), problem && `The rows cannot be ${answer ? 'refreshed' : 'read'}: ${problem}.${cause}`);
    if (answer) {
      this.drawContainers(answer.containers);
      this.callForm.offer(answer.calls, this.isWritable);
      const leader = members.find((member) => member.nodeId === leaderId && isAnswering(member));
      show(byId('rows-body'), this.chosen ? this.body(leader?.status) : note('Choose a container or an index to see its rows.'));
      const isSearch = Object.values(searchOf(this.selection.filters)).some(Boolean);
      show(byId('rows-tags'), taskTags(this.chosen, this.isWritable, isSearch ? this.shown : undefined));
      this.markRow();
      this.reveal();
    }
  }

  drawContainers(containers) {
    const { chosen } = this;
    show(byId('rows-containers'), containerItems(containers, chosen?.name));
    this.markContainer();
    show(byId('rows-name'), containerOptions(containers));
    if (byId('rows-name').value !== (chosen?.name ?? '')) {
      byId('rows-name').value = chosen?.name ?? '';
    }
    const canAdd = this.isWritable && !isOfLibrary(chosen) && Boolean(chosen?.key || chosen?.rows === 0);
    show(byId('rows-head'), chosen && [containerHeading(chosen), canAdd && button('rows-add', 'Add row', { 'aria-haspopup': 'dialog' })]);
    byId('rows-filter').hidden = !chosen?.key;
    byId('rows-duplicates').parentElement.hidden = !chosen?.indexOf;
    const form = chosen?.key?.startsWith('{') && byId('rows-match').value !== 'key' ? `First part, or ${chosen.key}` : chosen?.key;
    BOUNDS.forEach((name) => { byId(`rows-${name}`).placeholder = chosen?.tags ? 'Tag or id' : form ?? ''; });
  }

  /** Reads the selected page, and returns the content below the filters. */
  body(leader) {
    const { chosen, positions, selection: { filters } } = this;
    const search = searchOf(filters);
    const request = { container: chosen.name, ...search, reverse: filters.order === 'reverse', after: positions.at(-1), limit: PAGE };
    const { answer, problem } = this.rows.poll('rows/read', request, refreshMs((chosen.timers || search.duplicates) && chosen));
    if (answer && !this.isInUse()) {
      if (answer.rows.length === 0 && positions.length > 1) {
        // The list has shrunk, and ends before this page.
        this.positions = positions.slice(0, -1);
        return this.body(leader);
      }
      this.shown = { ...answer, positions, search };
    }
    byId('rows-body').ariaBusy = String(!answer);
    const failed = problem && h('p', { class: 'problem', role: 'alert', 'data-key': 'problem' }, problem);
    if (!answer && (problem || !this.shown?.rows.length)) {
      return failed || note('Loading');
    }
    const isSearch = Object.values(search).some(Boolean);
    const isWritable = this.isWritable && Boolean(chosen.timers || chosen.tags || !isOfLibrary(chosen));
    return [this.shown.rows.length === 0 ? note(search.duplicates ? 'No duplicates.' : isSearch ? 'No row matches.' : 'No rows.')
      : [rowTable(this.shown, chosen, isWritable, leader), pager(this.shown, isSearch, !answer)], failed];
  }

  /** Whether a refresh must wait, because it could move the button under the pointer or the selected text. */
  isInUse() {
    const table = byId('rows-body').ariaBusy !== 'true' && this.shown && byId('rows-body').querySelector('tbody');
    return table && (table.querySelector('.row-menu:hover') || (!getSelection().isCollapsed && getSelection().containsNode(table, true)));
  }

  /** Scrolls to a page that the user has asked for, unless its heading and its first row are in view. */
  reveal() {
    if (this.isTurning && this.rows.answer) {
      this.isTurning = false;
      if (byId('rows').getBoundingClientRect().top < 0 || byId('rows-body').getBoundingClientRect().top > innerHeight / 2) {
        byId('rows').scrollIntoView();
      }
    }
  }
}
