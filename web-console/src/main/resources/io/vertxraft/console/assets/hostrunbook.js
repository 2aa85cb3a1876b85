// Short procedures for the states of a cluster's banner.

import { h } from './dom.js';
import { procedure } from './runbook.js';

const TOPICS = {
  unavailable: {
    title: 'Groups are unavailable',
    manual: 'Operating hosts, “Quorum loss”',
    steps: [
      'Start the nodes that are down, with their own data directories. Each group resumes when a majority of its voters is up.',
      'If they are running, check the network, and open their consoles. They may be serving on the other side of a partition.',
      ['Start stopped replicas, and read the error of failed ones:', 'raftctl groups --state failed,no-leader,stopped'],
      'Do not empty any data directory. Only if a majority is permanently lost, follow the manual. That can lose acknowledged writes.',
    ],
  },
  down: {
    title: 'A node is down or unreachable',
    manual: 'Operating hosts, “Draining, removing and adding nodes”',
    steps: [
      ['Before you stop another node, check that its groups keep their quorum:', 'raftctl safe-to-stop ID'],
      'If the disk is intact, start the node with the same id and data directory. Its replicas catch up by themselves.',
      ['If the node has a new address, state it:', 'raftctl nodes move ID HOST:PORT'],
      ['If the node is lost, add one with a new id, and move the replicas away:', 'raftctl nodes decommission ID'],
    ],
  },
  gaps: {
    title: 'Groups differ from the registry’s record',
    manual: 'Operating hosts, “Gaps”',
    steps: [
      ['Add the replicas that groups lack, and spread the groups that depend on one zone:', 'raftctl nodes rebalance'],
      ['Restore a shard that is missing:', 'raftctl groups restore ID backup.zip'],
    ],
  },
  other: {
    title: 'Groups need attention',
    manual: 'Troubleshooting',
    steps: [
      'Read the warnings, and the summaries at the top of the group list.',
      'Open the page of such a group. It has a diagnosis and its own runbook.',
    ],
  },
};

/** The content of the runbook for the verdict, or null if the cluster is healthy. */
export function hostRunbook({ banner, availability, nodes, registry }) {
  if (banner.state === 'HEALTHY') {
    return null;
  }
  const { MISSING_SHARD, FEW_REPLICAS, ONE_ZONE } = registry.gaps;
  const withAllUp = MISSING_SHARD ?? FEW_REPLICAS ?? ONE_ZONE ? 'gaps' : 'other';
  const topic = availability.unavailable > (MISSING_SHARD?.count ?? 0) ? TOPICS.unavailable : TOPICS[nodes.every((node) => node.up) ? withAllUp : 'down'];
  return [h('summary', {}, `Runbook: ${topic.title}`), procedure(topic)];
}
