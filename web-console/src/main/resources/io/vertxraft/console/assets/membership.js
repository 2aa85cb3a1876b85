// The membership card of the Admin tab.

import { h, table } from './dom.js';
import { menuButton } from './menu.js';
import { nodeLink, statusOf } from './nodes.js';

const COLUMNS = [['Node'], ['Address', 'wrap'], ['Role'], ['Target'], ['Status'], ['Actions', 'row-menu']];
const TARGETS = { adding: 'Being added', removing: 'Being removed', promoting: 'Voter', demoting: 'Learner' };
const CONFIGURATIONS = { current: 'current voters', next: 'next voters' };

function roleOf(node) {
  if (['REMOVED', 'WAITING'].includes(node.condition)) {
    return '–';
  }
  return (node.voter ? 'Voter' : 'Learner') + (node.witness ? ' (witness)' : '');
}

function row(node, change) {
  const target = Object.keys(TARGETS).find((list) => change?.[list]?.includes(node.nodeId));
  return {
    key: node.nodeId,
    cells: [
      nodeLink(node.nodeId), h('code', {}, node.address ?? '–'), roleOf(node),
      target ? h('span', { class: 'tag lead' }, TARGETS[target]) : '–', statusOf(node),
      menuButton(`Actions for ${node.nodeId}`, { 'data-act': 'node-menu', 'data-member': node.nodeId }),
    ],
  };
}

function jointConsensus(configurations) {
  const sets = configurations.map(({ name, voters, majority }) => `${majority} of the ${CONFIGURATIONS[name] ?? name} (${voters.join(', ')})`);
  return h('p', { class: 'source' }, h('b', {}, 'Joint consensus: '), `a quorum needs ${sets.join(' and ')}.`);
}

export function membership(frame, actions) {
  const { configurations = [] } = frame.membership;
  const nodes = frame.nodes.toSorted((a, b) => (a.nodeId < b.nodeId ? -1 : 1));
  return [
    h('div', { class: 'card-head' },
      h('h2', {}, 'Membership ', h('small', { class: 'muted' }, frame.quorum?.text)),
      h('div', { class: 'toolbar' },
        actions.button('member:add', 'Add'), actions.button('member:replace', 'Replace'),
        actions.button('member:move', 'Move'), actions.button('member:remove', 'Remove'))),
    table('Members', COLUMNS, nodes.map((node) => row(node, frame.change))),
    configurations.length > 1 && jointConsensus(configurations),
  ];
}
