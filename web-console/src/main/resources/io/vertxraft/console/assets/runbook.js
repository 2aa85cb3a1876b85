// Short procedures for the states of the banner. They are part of the page, so that they work without internet access.

import { byId, h, show } from './dom.js';
import { href, route } from './route.js';

/** A step is a sentence, or a sentence and a command. `manual` names the page of the manual with the details. */
const TOPICS = {
  'node-down': {
    title: 'A node is down or unreachable',
    manual: 'Recovery, “Replace a machine or a disk”',
    steps: [
      'Do not stop other members until this one is back.',
      'Read the cause in the banner. “Connection refused” means that the process is not running. A timeout points to the '
        + 'machine, the network or a long pause.',
      'If the disk is intact, start the node with the same id and data directory. It catches up by itself.',
      'If the disk is lost, start the node with the same id and an empty directory. Never restore an '
        + 'old copy of its directory.',
      ['If the machine is lost, start a node with a new id, and select Replace in the row menu, or run:',
        'raftctl members replace OLD NEW=HOST:PORT'],
    ],
  },
  'quorum-lost': {
    title: 'The quorum is lost',
    manual: 'Recovery, “Recovery from quorum loss”',
    steps: [
      'Start the voters that are down, with their own data directories. Writes resume as soon as a majority is up, and no '
        + 'acknowledged write is lost.',
      'If they are running, check the network between the members, and open their consoles. A majority may be serving '
        + 'on the other side of a network partition.',
      'Do not empty any data directory. The membership cannot be changed without a quorum.',
      ['Only if a majority is permanently lost: stop all survivors, and follow the manual to make one of them the only member. '
        + 'This can lose acknowledged writes. Without --confirm, this command only prints the last entry:', 'raftctl storage force-members DIR --group GROUP'],
    ],
  },
  election: {
    title: 'No leader is elected',
    manual: 'Troubleshooting, “Leadership and connectivity”',
    steps: [
      'Wait for a few election timeouts. An election normally ends without help.',
      'Otherwise, read the alerts. They name candidates whose log is too old, and one-way network partitions.',
      'If leaders change often, read the Incidents tab, and look for GC pauses, CPU starvation and slow disk syncs in Metrics.',
      'Remove the cause. If that is not possible, raise electionTimeoutMs in the Admin tab and in the configuration.',
    ],
  },
  lagging: {
    title: 'A follower lags',
    manual: 'Troubleshooting, “Disk and replication”',
    steps: [
      'A new or restarted node lags until it has caught up. The Replication tab shows its progress.',
      'If the lag grows, compare its disk sync time and round-trip time with those of the others in Metrics.',
      'Fix its disk or link. Over long distances, raise replicationBytesInFlightMax.',
    ],
  },
  'disk-full': {
    title: 'A disk is full',
    manual: 'Troubleshooting, “Disk and replication”',
    steps: [
      'Enlarge the volume, or free space outside the data directory. The node resumes by itself.',
      'Never delete files in a data directory.',
      'If the log keeps growing, check in the Replication tab that snapshots succeed.',
      'If the volume cannot grow, replace the member.',
    ],
  },
  'node-failed': {
    title: 'A node has failed or lost data',
    manual: 'Troubleshooting, “State machine”',
    steps: [
      'Open the node in the table, and read its error.',
      'After a lost disk or a corrupt log, wait: the leader refills the node while the others have a quorum.',
      'After a storage error, fix the disk and restart the node.',
      'If every member fails at the same entry, fix the state machine and restart them. As a last resort, skip the entry in '
        + 'the Log tab.',
    ],
  },
  'other-group': {
    title: 'A node has the data of another group',
    manual: 'Recovery, “Wrong volume”',
    steps: [
      'Check that its address does not lead to another deployment.',
      ['Compare the group identities. A volume from another environment or another backup has its own:', 'raftctl storage info DIR'],
      'Mount the right volume. Or move the wrong directory away, keep it, and start the node with an empty one.',
    ],
  },
  'not-member': {
    title: 'This node is not a member',
    manual: 'Membership changes',
    steps: [
      'This console does not know the state of the group. Use the console of a member.',
      'A new group waits for your request: start all initial members, and create the file bootstrap in one data directory.',
      'A removed node can be shut down, and its data directory can be deleted.',
      ['A new node waits until it is added. Select Add in the Admin tab of a member, or run:', 'raftctl members add ID=HOST:PORT'],
    ],
  },
  'read-only': {
    title: 'The group is in read-only mode',
    manual: 'Operations, “Read-only mode”',
    steps: [
      'An operator has switched writes off. The Events tab names the member that received the request, '
        + 'and its audit log names the user.',
      'When the reason has passed, select “Leave read-only mode” in the Admin tab.',
    ],
  },
  other: {
    title: 'Other problems',
    manual: 'Troubleshooting',
    steps: [
      'Expand the alerts on the Overview tab to see their evidence.',
      'Compare with the console of another member. This node may be partitioned from the rest.',
      ['Save a diagnostic bundle before you restart anything, in the Admin tab or with:', 'raftctl bundle'],
    ],
  },
};

const BY_STATE = { QUORUM_LOST: 'quorum-lost', ELECTING: 'election', REMOVED: 'not-member', WAITING: 'not-member', UNKNOWN: 'other' };
const BY_CONDITION = {
  DOWN: 'node-down', UNREACHABLE: 'node-down', NEVER_CONNECTED: 'node-down', CATCHING_UP: 'lagging', BEHIND: 'lagging',
  WITNESS_FULL: 'lagging', DISK_FULL: 'disk-full', FAILED: 'node-failed', DATA_LOST: 'node-failed', OTHER_GROUP: 'other-group',
};

/** The topic for the server's verdict, or null if nothing needs to be done. */
export function topicOf({ banner, nodes }) {
  if (banner.state === 'HEALTHY') {
    return banner.writes === 'READ_ONLY' ? 'read-only' : null;
  }
  return BY_STATE[banner.state] ?? BY_CONDITION[nodes[0]?.condition] ?? 'other';
}

/** The steps of a topic. */
export function procedure({ steps, manual }) {
  return [
    h('ol', { class: 'story' }, steps.map((step) => [step].flat()).map(([text, command]) =>
      h('li', {}, h('span', {}, text, command && h('code', { class: 'command' }, command))))),
    h('p', { class: 'source muted' }, `Details are in the manual: ${manual}.`),
  ];
}

export class Runbook {
  draw() {
    const chosen = Object.keys(TOPICS).find((name) => name === route().item) ?? 'other';
    show(byId('view-runbook'), h('div', { class: 'master-detail runbook' },
      h('nav', { class: 'card flush', 'aria-label': 'Runbook topics' }, h('ul', { class: 'master' },
        Object.entries(TOPICS).map(([item, topic]) =>
          h('li', {}, h('a', { href: href({ item }), 'aria-current': item === chosen && 'true' }, topic.title))))),
      h('section', { class: 'card', 'aria-label': 'Runbook' },
        h('h2', {}, `Runbook: ${TOPICS[chosen].title}`), procedure(TOPICS[chosen]))));
  }
}
