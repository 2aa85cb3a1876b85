// The tabs that an application adds with RaftConsoleBuilder.table.

import { byId, h, show, table } from './dom.js';
import { bytes, duration, pagePlace } from './format.js';
import { menuButton } from './menu.js';
import { Polled } from './polled.js';
import { replaceRoute, route } from './route.js';
import { when } from './time.js';

const PAGE = 50;
const REFRESH_MS = 3000;
const TYPING_MS = 250;
const FILTER_CHARS_MAX = 200;
const FORMATS = { number: (value) => value.toLocaleString('en-US'), duration, bytes, time: when };

/** The application's tabs. Each is named after its first table. */
export function appTabs(tables) {
  return [...new Set(tables.map((one) => one.tab))].map((title) => {
    const own = tables.filter((one) => one.tab === title);
    return { id: `app-${own[0].name}`, title, tables: own };
  });
}

function cell(value, type) {
  if (value === null || value === undefined) {
    return '–';
  }
  if (typeof value === 'number' && FORMATS[type]) {
    return FORMATS[type](value);
  }
  // A text node, so that nothing in the application's text is shortened.
  return document.createTextNode(typeof value === 'object' ? JSON.stringify(value) : String(value));
}

class AppTable {
  constructor(page, name) {
    this.page = page;
    this.name = name;
    this.polled = new Polled(() => page.schedule());
    /** The id of the search field, and its name in the URL. */
    this.id = `filter-${name}`;
    this.filter = '';
    /** The offsets of the pages before this one, and of this one. */
    this.offsets = [0];
    /** Stays visible while the next page loads. */
    this.shown = null;
    this.timer = 0;
  }

  typed(text) {
    replaceRoute({ filters: { [this.id]: text } });
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      this.timer = 0;
      this.page.schedule();
    }, TYPING_MS);
  }

  get text() {
    return route().filters[this.id] ?? '';
  }

  /** Fetches the page, or an earlier one if the table has shrunk. */
  poll() {
    if (this.timer === 0 && this.text.trim() !== this.filter) {
      Object.assign(this, { filter: this.text.trim(), offsets: [0] });
    }
    const { answer } = this.polled.poll(`tables/${this.name}`, { filter: this.filter, offset: this.offsets.at(-1), limit: PAGE }, REFRESH_MS);
    if (answer?.rows.length === 0 && this.offsets.length > 1) {
      this.offsets.pop();
      return this.poll();
    }
    return this.polled;
  }

  turn(isForward) {
    const next = this.polled.answer?.next;
    if (isForward && next) {
      this.offsets.push(next);
    } else if (!isForward && this.offsets.length > 1) {
      this.offsets.pop();
    }
    this.page.schedule();
  }

  rows({ columns, title }) {
    const { rows, filter } = this.shown;
    if (rows.length === 0) {
      return h('p', { class: 'empty muted' }, filter ? `No row matches “${filter}”.` : 'No rows.');
    }
    const hasMenu = rows.some((row) => row.actions.length > 0);
    const heads = columns.map((column) => [column.title, ['text', 'time'].includes(column.type) ? 'wrap' : 'number']);
    return table(`Rows of ${title}`, hasMenu ? [...heads, ['Actions', 'row-menu']] : heads, rows.map((row, i) => ({
      key: String(i),
      cells: [
        ...columns.map((column) => cell(row.values[column.key], column.type)),
        ...hasMenu ? [row.actions.length > 0 && menuButton(`Actions for ${row.values[columns[0].key]}`, {
          'data-act': 'row-menu', 'data-row': JSON.stringify(row) })] : [],
      ],
    })));
  }

  pager() {
    const { offset, total, rows, next } = this.shown;
    const button = (label, isOff) => h('button', {
      class: 'button', type: 'button', 'data-act': 'table-turn', 'data-table': this.name, 'data-to': label, disabled: isOff }, label);
    const isPaged = offset > 0 || Boolean(next);
    return (isPaged || total > 0) && h('p', { class: 'pager' },
      h('span', {}, pagePlace(offset, rows.length, total)),
      isPaged && [button('Previous', offset === 0), button('Next', !next)]);
  }

  card(about) {
    const { answer, problem } = this.poll();
    // Rows that could not be refreshed must not look current.
    this.shown = problem ? null : answer ?? this.shown;
    const { id } = this;
    return h('section', { class: 'card', 'data-key': this.name, 'aria-label': about.title },
      h('div', { class: 'card-head' },
        h('h2', {}, about.title, ' ', h('small', { class: 'muted' }, about.description)),
        h('div', { class: 'toolbar' },
          h('p', { class: 'field' }, h('label', { for: id }, 'Filter'), h('input', {
            id, type: 'search', 'data-table': this.name, maxlength: FILTER_CHARS_MAX, autocomplete: 'off', spellcheck: 'false' })),
          about.tableActions.map((name) => this.page.actions.button(name)))),
      problem ? h('p', { class: 'problem' }, problem)
        : this.shown ? [this.rows(about), this.pager()] : h('p', { class: 'empty muted' }, 'Loading'));
  }
}

export class AppTables {
  constructor(page) {
    this.page = page;
    this.tables = new Map();
    byId('view-tables').addEventListener('input', ({ target }) => this.named(target.dataset.table).typed(target.value));
  }

  named(name) {
    if (!this.tables.has(name)) {
      this.tables.set(name, new AppTable(this.page, name));
    }
    return this.tables.get(name);
  }

  expire() {
    this.tables.forEach((one) => one.polled.expire());
  }

  draw(frame, tab) {
    show(byId('view-tables'),
      !this.page.travel.isLive && h('p', { class: 'strip', 'data-key': 'the past' }, 'These tables have no history: they show the present.'),
      tab.tables.map((about) => this.named(about.name).card(about)));
    for (const { id, text } of tab.tables.map((about) => this.named(about.name))) {
      if (byId(id).value !== text) {
        byId(id).value = text;
      }
    }
  }
}
