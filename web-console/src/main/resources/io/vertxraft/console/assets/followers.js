// The followers as their leader sees them.

import { sign } from './banner.js';
import { h, table } from './dom.js';
import { ago, bytes, count, duration, plural, roundTrip } from './format.js';
import { followerSnapshot } from './snapshots.js';

const STATES = {
  HEALTHY: ['In sync', 'ok'],
  CATCHING_UP: ['Catching up', 'warning'],
  FALLING_BEHIND: ['Falling behind', 'warning'],
  SNAPSHOT: ['Snapshot', 'warning'],
  STALLED: ['Stalled', 'critical'],
};

/** Overrides the replication state, because the follower does not count for the quorum until it is repaired. */
const DAMAGED = ['Corrupt', 'critical'];

/** A new leader does not know a follower's match index until it responds. */
const NOT_KNOWN = 'unknown';

const COLUMNS = [
  ['Follower'], ['State'], ['Lag', 'number'], ['Match index', 'number'], ['Next index', 'number'],
  ['In flight', 'number'], ['Last contact', 'number'], ['RTT', 'number'], ['Mode'],
];

function lag(follower) {
  if (follower.lagEntries < 0) {
    return NOT_KNOWN;
  }
  if (follower.lagEntries === 0) {
    return 'none';
  }
  const age = follower.lagMs >= 0 ? `, ${duration(follower.lagMs)}` : '';
  return plural(follower.lagEntries, 'entry', 'entries') + age;
}

function sending(follower) {
  const how = follower.replication === 'SNAPSHOT'
    ? followerSnapshot(follower) : (follower.replication ?? '–').toLowerCase();
  return h('span', {}, how, follower.clockSuspect && ', clock suspect');
}

function row(follower) {
  const [word, kind] = follower.damaged ? DAMAGED : STATES[follower.state] ?? [follower.state, 'warning'];
  const contactMs = follower.lastContactAgeMs < 0 ? -1 : follower.lastContactAgeMs + follower.ageMs;
  const cells = [
    h('span', { class: `status ${kind}` }, sign(kind, 14), word),
    lag(follower),
    follower.lagEntries < 0 ? NOT_KNOWN : count(follower.matchIndex),
    count(follower.nextIndex),
    follower.messagesInFlight === 0
      ? 'none'
      : `${plural(follower.messagesInFlight, 'message', 'messages')}, ${bytes(follower.bytesInFlight)}`,
    contactMs < 0 ? 'never' : ago(contactMs),
    roundTrip(follower.roundTripMs),
    sending(follower),
  ];
  return { key: follower.nodeId, cells: [follower.nodeId, ...cells] };
}

/** The table, or a sentence where no leader reports. */
export function followers(frame) {
  if (frame.followers.length === 0) {
    const why = frame.leaderId && frame.members.length === 1
      ? 'The only member has no followers.'
      : 'No follower data: no leader is reporting.';
    return h('p', { class: 'empty muted' }, why);
  }
  const { source, ageMs } = frame.followers[0];
  return [
    table('Followers as the leader sees them', COLUMNS, frame.followers.map(row),
      ageMs > frame.silentAfterMs ? 'followers stale' : 'followers'),
    h('p', { class: 'source muted' }, `Reported by ${source}, ${ago(ageMs)}.`),
  ];
}
