// The sizes of a row state's containers. Other state machines and earlier releases report none.

import { h, table } from './dom.js';
import { bytes, count, isAnswering } from './format.js';

const COLUMNS = [['Container'], ['Rows', 'number'], ['Bytes', 'number']];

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
