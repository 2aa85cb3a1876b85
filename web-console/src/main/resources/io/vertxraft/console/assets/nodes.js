// The node table. Rows, their order and their severities come from the server.

import { kindOf, sign } from './banner.js';
import { h, table } from './dom.js';
import { bytes, count, duration, milliseconds, percentage, roundTrip } from './format.js';
import { menuButton } from './menu.js';

const COLUMNS = [
  ['Node', 'node-name'], ['Status', 'node-status'], ['Role', 'node-role'], ['Address', 'node-address'], ['Lag', 'number'],
  ['RTT', 'number'], ['Sync p99', 'number wide'], ['CPU', 'number'], ['Heap', 'number'], ['Disk free', 'number wide'],
  ['Open files', 'number wide'], ['Uptime', 'number'], ['Version', 'node-version'], ['Actions', 'row-menu'],
];

const ROLES = { LEADER: 'Leader', FOLLOWER: 'Follower', CANDIDATE: 'Candidate', PRE_CANDIDATE: 'Pre-candidate', LEARNER: 'Learner' };
const DOWN = ['DOWN', 'UNREACHABLE', 'NEVER_CONNECTED', 'OTHER_GROUP'];

export const isDown = (node) => DOWN.includes(node.condition);

/** The class of a node's status. A node that is down is red, even if the group tolerates that. */
export const nodeKind = (node) => (isDown(node) ? 'critical' : kindOf(node.severity));

/** A node's status with its icon. */
export function statusOf(node) {
  const kind = nodeKind(node);
  return h('span', { class: `status ${kind}`, title: node.detail }, sign(kind, 14), node.conditionText);
}

/** A node's name, which opens its report. */
export function nodeLink(nodeId, label = nodeId) {
  return h('button', { class: 'link', type: 'button', 'data-act': 'member', 'data-member': nodeId, 'aria-haspopup': 'dialog' }, label);
}

/** A resource, marked in amber or red at the server's thresholds. */
function resource(usage, text, word) {
  if (!usage) {
    return '–';
  }
  const title = usage.max > 0 ? `${word(usage.used)} of ${word(usage.max)} used (${percentage(usage.percent)})` : null;
  const kind = kindOf(usage.level ?? 'OK');
  return kind === 'ok' ? h('span', { title }, text(usage))
    : h('span', { class: `level ${kind}`, title }, sign(kind, 12), text(usage), h('span', { class: 'hidden-text' }, `, ${kind}`));
}

function roleOf(node) {
  const word = ROLES[node.role] ?? (node.voter === false && isDown(node) ? ROLES.LEARNER : '–');
  if (node.role === 'LEADER') {
    return h('span', { class: 'tag lead' }, node.witness ? 'Leader (witness)' : word);
  }
  return node.witness ? 'Witness' : word;
}

function row(frame, node) {
  return {
    key: node.nodeId,
    attributes: { class: isDown(node) && !node.role ? 'critical down' : nodeKind(node), 'data-act': 'member', 'data-member': node.nodeId },
    cells: [
      // A text node, so that the id is not shortened.
      nodeLink(node.nodeId, document.createTextNode(node.nodeId)),
      statusOf(node),
      roleOf(node),
      h('code', { title: node.address }, node.address ?? '–'),
      count(node.lagEntries),
      roundTrip(node.roundTripMs),
      milliseconds(node.syncP99Ms),
      percentage(node.cpuPercent),
      resource(node.heap, (heap) => percentage(heap.percent), bytes),
      resource(node.disk, (disk) => bytes(disk.free), bytes),
      resource(node.descriptors, (files) => count(files.used), count),
      node.startTimeMs > 0 ? duration(Math.max(0, frame.timeMs - node.startTimeMs)) : '–',
      h('span', { title: node.version }, node.version ?? '–'),
      menuButton(`Actions for ${node.nodeId}`, { 'data-act': 'node-menu', 'data-member': node.nodeId }),
    ],
  };
}

export function nodeTable(frame) {
  return table('Nodes', COLUMNS, frame.nodes.map((node) => row(frame, node)), 'nodes');
}
