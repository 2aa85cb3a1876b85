// The drains, decommissions, rebalances and repairs of a cluster: a strip for each running one, and the Operations tab.

import { sign } from './banner.js';
import { h, table } from './dom.js';
import { count, plural } from './format.js';

const TITLES = {
  DRAIN: ['Draining', 'Drained'], DECOMMISSION: ['Decommissioning', 'Decommissioned'], REBALANCE: ['Rebalancing', 'Rebalanced'],
  REPAIR: ['Rebuilding the replicas of', 'Rebuilt the replicas of'],
};

/** The repair that concerns no node. */
const ADDITION = ['Adding missing replicas', 'Added missing replicas'];

/** Whether work remains, even if no step can do it. */
export const isOpen = ({ finished, shortfall }) => !finished || Boolean(shortfall);

const keyOf = ({ kind, nodeId, runsOn }) => `${kind} ${nodeId} ${runsOn}`;

function titleOf(operation) {
  const { kind, nodeId } = operation;
  const tense = Number(!isOpen(operation));
  return nodeId === '*' ? ADDITION[tense] : TITLES[kind][tense] + (kind === 'REBALANCE' ? '' : ` ${nodeId}`);
}

function strip(page, operation) {
  const { kind, nodeId, done, remaining, steps, finished, pauseReason, shortfall } = operation;
  const title = titleOf(operation);
  const step = kind === 'DRAIN' ? 'transfer' : 'move';
  const progress = `${count(done)} of ${plural(done + remaining, step, `${step}s`)} done`;
  const obstacle = pauseReason ? `is paused: ${pauseReason}` : finished && shortfall && `is incomplete: ${shortfall}`;
  const stuck = steps.find(({ problem }) => problem);
  return h('div', { class: obstacle ? 'change warning' : 'change', 'data-key': keyOf(operation) },
    obstacle ? [sign('warning', 18), h('p', { class: 'change-text' }, `${title} ${obstacle}`, h('small', {}, progress))] : [
      h('p', { class: 'change-text' }, `${title}: ${progress}`, stuck && h('small', {}, `${stuck.groupId}: ${stuck.problem}`)),
      h('progress', { class: 'bar', max: Math.max(1, done + remaining), value: finished ? Math.max(1, done + remaining) : done, 'aria-label': title }),
    ],
    kind === 'REBALANCE' ? !finished && page.actions.button('cancel-rebalance', 'Cancel')
      : kind !== 'REPAIR' && page.actions.button('undrain', finished ? 'Return to service' : 'Cancel', { node: nodeId }));
}

export function operationStrips(page) {
  return page.newest.operations.filter(isOpen).map((operation) => strip(page, operation));
}

function stepTable(operation) {
  const rows = operation.steps.map(({ groupId, from, to, problem }, i) =>
    ({ key: i, cells: [groupId, from ?? 'new replica', to ?? '–', problem ?? 'none'] }));
  return rows.length > 0 && table(`Next steps of ${keyOf(operation).toLowerCase()}`, [['Group'], ['From'], ['To'], ['Problem', 'wrap']], rows, 'compact');
}

export function operationsCard(page) {
  const operations = page.newest.operations.toSorted((a, b) => Number(isOpen(b)) - Number(isOpen(a)));
  return [
    h('div', { class: 'card-head' }, h('h2', {}, 'Operations'),
      h('div', { class: 'toolbar' }, ['drain', 'decommission', 'rebalance'].map((name) => page.actions.button(name)))),
    operations.length === 0 && h('p', { class: 'empty muted' }, 'No drain, decommission, rebalance or repair is running.'),
    operations.map((operation) => h('div', { 'data-key': keyOf(operation) }, strip(page, operation), stepTable(operation))),
  ];
}
