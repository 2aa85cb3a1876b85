// The drains, decommissions, rebalances and repairs of a cluster: a strip for each running one, and the Operations tab.

import { sign } from './banner.js';
import { h, table } from './dom.js';
import { count } from './format.js';

const TITLES = {
  DRAIN: ['Draining', 'Drained'], DECOMMISSION: ['Decommissioning', 'Decommissioned'], REBALANCE: ['Rebalancing', 'Rebalanced'],
  REPAIR: ['Rebuilding the replicas of', 'Rebuilt the replicas of'],
};

/** The repair that concerns no node. */
const ADDITION = ['Adding missing replicas', 'Added missing replicas'];

const keyOf = ({ kind, nodeId, runsOn }) => `${kind} ${nodeId} ${runsOn}`;

function titleOf({ kind, nodeId, finished }) {
  return nodeId === '*' ? ADDITION[Number(finished)] : TITLES[kind][Number(finished)] + (kind === 'REBALANCE' ? '' : ` ${nodeId}`);
}

function strip(page, operation) {
  const { kind, nodeId, done, remaining, steps, finished, pauseReason } = operation;
  const title = titleOf(operation);
  const progress = `${count(done)} of ${count(done + remaining)} ${kind === 'DRAIN' ? 'transfers' : 'moves'} done`;
  const stuck = steps.find((step) => step.problem);
  return h('div', { class: pauseReason ? 'change warning' : 'change', 'data-key': keyOf(operation) },
    pauseReason ? [sign('warning', 18), h('p', { class: 'change-text' }, `${title} is paused: ${pauseReason}`, h('small', {}, progress))] : [
      h('p', { class: 'change-text' }, `${title}: ${progress}`, stuck && h('small', {}, `${stuck.groupId}: ${stuck.problem}`)),
      h('progress', { class: 'bar', max: Math.max(1, done + remaining), value: finished ? Math.max(1, done + remaining) : done, 'aria-label': title }),
    ],
    kind === 'REBALANCE' ? !finished && page.actions.button('cancel-rebalance', 'Cancel')
      : kind !== 'REPAIR' && page.actions.button('undrain', finished ? 'Return to service' : 'Cancel', { node: nodeId }));
}

export function operationStrips(page) {
  return page.newest.operations.filter((operation) => !operation.finished).map((operation) => strip(page, operation));
}

function stepTable(operation) {
  const rows = operation.steps.map(({ groupId, from, to, problem }, i) =>
    ({ key: i, cells: [groupId, from ?? 'new replica', to ?? '–', problem ?? 'none'] }));
  return rows.length > 0 && table(`Next steps of ${keyOf(operation).toLowerCase()}`, [['Group'], ['From'], ['To'], ['Problem', 'wrap']], rows, 'compact');
}

export function operationsCard(page) {
  const operations = page.newest.operations.toSorted((a, b) => Number(a.finished) - Number(b.finished));
  return [
    h('div', { class: 'card-head' }, h('h2', {}, 'Operations'),
      h('div', { class: 'toolbar' }, ['drain', 'decommission', 'rebalance'].map((name) => page.actions.button(name)))),
    operations.length === 0 && h('p', { class: 'empty muted' }, 'No drain, decommission, rebalance or repair is running.'),
    operations.map((operation) => h('div', { 'data-key': keyOf(operation) }, strip(page, operation), stepTable(operation))),
  ];
}
