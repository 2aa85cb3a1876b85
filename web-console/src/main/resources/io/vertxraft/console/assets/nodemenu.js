// The menu of a row of the node table.

import { isDown } from './nodes.js';

/** The actions of the application or the demo that take a member, with that parameter set. */
function ownItems(page, nodeId) {
  return page.capabilities.actions.filter((action) => action.kind !== 'raft').map((action) => {
    const parameter = action.parameters?.find(({ type }) => type === 'member');
    return parameter && page.actions.item(action.name, { [parameter.name]: nodeId });
  });
}

export function nodeMenu(page, node) {
  const { actions } = page;
  const { nodeId: member, address } = node;
  const isHere = member === page.frame.seenFrom;
  const url = page.consoleOf(member);
  const isUp = !isDown(node);
  const mayLead = isUp && node.voter && !node.witness;
  // A member takes only its own snapshots.
  const snapshot = isHere ? actions.item('snapshot', {}, 'Take snapshot')
    : actions.find('snapshot') && url && { label: 'Take snapshot in its console', url: `${url}#admin` };
  return [
    { label: 'Show details', run: () => page.openReport(member) },
    !page.bundle && { label: 'Safe to stop?', run: page.isCurrent ? () => page.stopCheck.open(member) : null },
    node.role === 'LEADER' ? actions.item('transfer', {}) : mayLead && actions.item('transfer', { target: member }, 'Transfer leadership here'),
    mayLead && node.role !== 'LEADER' && actions.item('election', { member }),
    isUp && snapshot,
    node.role === 'LEARNER' && actions.item('member:promote', { member, address: node.witness ? `${address}/witness` : address }),
    actions.item('member:replace', { member }, 'Replace'),
    node.role !== 'LEADER' && actions.item('member:move', { member }, 'Move'),
    actions.item('member:remove', { member }, 'Remove'),
    ...ownItems(page, member),
    !isHere && url && { label: 'Open console', url },
  ];
}
