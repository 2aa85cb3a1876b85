// Describes a row state's containers and indexes. Other state machines, and the bundles of earlier releases, report none.

import { h, table } from './dom.js';
import { bytes, count, isAnswering, plural } from './format.js';

const COLUMNS = [['Container'], ['Rows', 'number'], ['Bytes', 'number']];
const ABOUT = new Map([['raft.timers', 'Writes that the application has scheduled. '],
  ['raft.tasks', 'Tasks that wait or run. An id also finds a failed task. '], ['raft.tasks.failed', 'Tasks that have failed for good. An id finds any task. ']]);

function hasContainers(status) {
  return Array.isArray(status?.containers) && status.containers.length > 0;
}

function row(container) {
  const name = container?.indexOf ? `${container.name} (index of ${container.indexOf})` : container?.name;
  return { key: name, cells: [name, count(container?.rows), bytes(container?.bytes)] };
}

/** The table of a member's containers, or false. */
export function containerTable(status) {
  return hasContainers(status) && table(`Containers of ${status.nodeId}`, COLUMNS, status.containers.map(row), 'compact');
}

/** The containers of the leader, or else of another member that answers; null if none reports any. */
export function groupContainers(frame) {
  const reports = frame.members.filter(isAnswering).map((member) => member.status).filter(hasContainers);
  const status = reports.find((each) => each.role === 'LEADER') ?? reports[0];
  return status ? [
    containerTable(status),
    h('p', { class: 'muted' }, `Reported by ${status.nodeId}. Bytes are those of the encoded keys and values, not of the heap.`),
  ] : null;
}

/** Each container followed by its indexes. */
function withIndexes(containers) {
  const isListed = (name) => containers.some((each) => each.name === name);
  return containers.filter((each) => !isListed(each.indexOf))
    .flatMap((owner) => [owner, ...containers.filter((each) => each.indexOf === owner.name)]);
}

/** Such as "unique by email". */
function indexSummary({ by, unique }) {
  return `${unique ? 'unique ' : ''}by ${by.join(', ')}`;
}

/** The items of the list beside the rows. */
export function containerItems(containers, chosen) {
  return withIndexes(containers).map((each) => h('li', { 'data-key': each.name, class: each.indexOf && 'index' },
    h('button', { type: 'button', 'data-act': 'rows-choose', 'data-name': each.name, 'aria-current': each.name === chosen && 'true' },
      h('span', {}, each.name),
      h('span', { class: 'muted' }, count(each.rows)),
      each.indexOf && h('small', { class: 'muted' }, indexSummary(each)))));
}

/** The options of the menu that replaces that list on a narrow screen. */
export function containerOptions(containers) {
  return [h('option', { value: '', disabled: true }, 'Choose a container'),
    withIndexes(containers).map((each) => h('option', { value: each.name, 'data-key': each.name },
      each.indexOf ? `${each.name}: ${each.indexOf}, ${indexSummary(each)}` : `${each.name} (${count(each.rows)})`))];
}

/** The name of a container or index, its size, and the form of its keys. */
export function containerHeading(container) {
  const { name, indexOf, by, unique, key } = container;
  const code = (text) => h('code', {}, text);
  const kind = indexOf ? ['Index of ', code(indexOf), ' by ', code(by.join(', ')), '. ']
    : ABOUT.get(name) ?? (!key && 'A single value. ');
  const size = `${plural(container.rows, 'row', 'rows')}, ${bytes(container.bytes)}`;
  return [
    h('h2', {}, name, by && h('span', { class: unique ? 'tag lead' : 'tag' }, unique ? 'unique' : 'not unique'), ' ',
      h('small', { class: 'muted' }, size)),
    h('p', { class: 'muted' }, kind, key && !container.tags && [indexOf ? 'Search by ' : 'Key: ', code(key)]),
  ];
}
