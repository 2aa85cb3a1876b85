// Draws a page of rows, and its position among all that match.

import { h, table } from './dom.js';
import { count } from './format.js';
import { due, indexed, scheduledWrite } from './rowcells.js';
import { TASK_COLUMNS, taskButtons } from './rowtasks.js';

const PREVIEW_CHARS = 600;

const cut = (text) => (text.length > PREVIEW_CHARS ? `${text.slice(0, PREVIEW_CHARS)}…` : text);
const code = (text) => h('code', { class: 'json' }, text);
export const button = (act, label, more) => h('button', { class: 'button', type: 'button', 'data-act': act, ...more }, label);

/**
 * The table of a page.
 *
 * @param chosen the container or index that was read
 * @param leader the leader's status, if there is one
 */
export function rowTable({ rows, container }, chosen, isWritable, leader) {
  const { by, timers, tags } = chosen;
  const actions = (row) => (tags ? taskButtons(container, { 'data-row': row.key })
    : button('rows-edit', timers ? 'Cancel…' : 'Edit', { 'data-row': row.key, 'aria-haspopup': 'dialog' }));
  const content = rows.every((row) => row.task) ? TASK_COLUMNS : [
    ['Key', 'wrap key-cell', (row) => code(cut(row.key ?? '–'))],
    by && [by.join(', '), 'wrap derived', (row) => code(cut(by.map((path) => indexed(row, path)).join(', ')))],
    timers && ['Due', 'derived due', (row) => due(row, leader)],
    timers ? ['Write', 'wrap', (row) => code(cut(scheduledWrite(row)))]
      // Only the editor can show the rest of a shortened value.
      : ['Value', 'wrap', (row) => (isWritable ? h('code', { class: 'json preview' }, cut(row.value)) : code(row.value))],
  ];
  const columns = [...content, isWritable && ['Actions', 'row-menu', actions]].filter(Boolean);
  return table(`Rows of ${container}`, columns,
    rows.map((row) => ({ key: row.key, cells: columns.map(([, , cell]) => cell(row)) })), 'rows compact');
}

/** The position of a page and the buttons that turn it. While another page loads, it has no position. */
export function pager({ rows, offset, total, revision, next, positions }, isSearch, isLoading) {
  const position = `${count(offset + 1)} to ${count(offset + rows.length)} of ${count(total)}${isSearch ? ' matching' : ''}`;
  return h('p', { class: 'pager' },
    h('span', {}, h('span', { role: 'status' }, isLoading ? 'Loading' : position), !isLoading && ` at revision ${count(revision)}`),
    button('rows-turn', 'Previous', { 'data-to': 'previous', disabled: positions.length === 1 || offset === 0 }),
    button('rows-turn', 'Next', { 'data-to': 'next', disabled: !next }));
}
