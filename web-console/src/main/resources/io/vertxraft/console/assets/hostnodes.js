// The node table of a host's page.

import { sign } from './banner.js';
import { h, table } from './dom.js';
import { ago, bytes, count } from './format.js';
import { menuButton } from './menu.js';

const COLUMNS = [
  ['Node'], ['Status'], ['Address', 'wrap'], ['Zone'], ['Version'], ['Replicas', 'number'], ['Leaders', 'number'],
  ['CPU', 'number'], ['Heap', 'number'], ['Disk free', 'number'], ['Memory budget', 'number'], ['Last contact', 'number'], ['Actions', 'row-menu'],
];

/** What an operator has ordered for a node, or false. */
export function dutyOf(node) {
  return node.decommissioning ? (node.replicas === 0 ? 'decommissioned' : 'decommissioning')
    : node.draining && (node.drained ? 'drained' : 'draining');
}

/** The nodes of each zone, as pairs. Nodes that are down come first, and so do their zones. */
export function byZone(nodes) {
  const sorted = nodes.toSorted((a, b) => Number(a.up) - Number(b.up) || (a.zone ?? '').localeCompare(b.zone ?? ''));
  return [...new Set(sorted.map(({ zone }) => zone))].map((zone) => [zone, sorted.filter((node) => node.zone === zone)]);
}

function status(node) {
  const duty = dutyOf(node);
  const kind = node.up ? (duty ? 'warning' : 'ok') : 'critical';
  return h('span', { class: `status ${kind}` }, sign(kind, 14), `${node.up ? 'Up' : 'Down'}${duty ? `, ${duty}` : ''}`);
}

function row(page, node) {
  const { nodeId, budget, process } = node;
  const url = page.consoleOf(nodeId);
  const contact = node.contactAgeMs < 0 ? 'never' : ago(node.contactAgeMs);
  return {
    key: nodeId,
    cells: [
      url ? h('a', { href: url }, nodeId) : nodeId, status(node), node.address, node.zone ?? '–', process?.version ?? '–',
      count(node.replicas), node.up ? count(node.leaders) : '–',
      process?.cpuPercent >= 0 ? `${count(process.cpuPercent)} %` : '–',
      process?.heapMaxBytes > 0 ? `${bytes(process.heapUsedBytes)} of ${bytes(process.heapMaxBytes)}` : '–',
      process?.diskFreeBytes >= 0 ? bytes(process.diskFreeBytes) : '–',
      budget ? `${bytes(budget.proposalBytes + budget.cacheBytes)} of ${bytes(budget.memoryBytesMax)}` : '–',
      nodeId === page.capabilities.nodeId ? 'this node' : contact,
      menuButton(`Actions for node ${nodeId}`, { 'data-act': 'host-node-menu', 'data-node': nodeId }),
    ],
  };
}

function registryText({ nodes, registry: { voters, leaderId } }) {
  const up = nodes.filter((node) => node.up && voters.includes(node.nodeId)).length;
  return voters.length === 0 ? 'Registry: no node that answers runs a replica.'
    : `Registry: ${up} of ${voters.length} voters up (${voters.join(', ')}), ${leaderId ? `led by ${leaderId}` : 'without a leader'}.`;
}

export function nodesCard(page) {
  const { nodes } = page.newest;
  const rows = byZone(nodes).flatMap(([, ofZone], z) => ofZone.map((node, i) =>
    ({ ...row(page, node), attributes: { class: z > 0 && i === 0 ? 'zone-start' : null } })));
  return [
    h('h2', {}, 'Nodes'),
    table('Node list', COLUMNS, rows),
    h('p', { class: 'node-note muted', id: 'host-registry' }, registryText(page.newest)),
    nodes.filter((node) => node.trouble).map(({ nodeId, trouble }) => h('p', { class: 'node-note muted', 'data-key': nodeId }, `${nodeId}: ${trouble}`)),
  ];
}

export function nodeItems(page, nodeId) {
  const node = page.newest.nodes.find((known) => known.nodeId === nodeId);
  const item = (name) => page.actions.item(name, { node: nodeId });
  return [
    { label: 'Safe to stop?', run: page.isCurrent ? () => page.stopCheck.open(nodeId) : null },
    item(node.draining || node.decommissioning ? 'undrain' : 'drain'), item('decommission'), !node.up && item('move-node'),
  ];
}
