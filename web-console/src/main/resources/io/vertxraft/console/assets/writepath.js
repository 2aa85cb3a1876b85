// The write latency breakdown: queueing, the leader's fsync in parallel with replication and a follower's fsync, and
// apply. Concurrent parts are drawn one above the other.

import { h, s } from './dom.js';
import { isAnswering, milliseconds } from './format.js';
import { latencyMs } from './legacy.js';

const HEIGHT = 34;
const LANE = 16;

const latency = (member, stage, percentile) => latencyMs(member?.status, stage, percentile);

/** The follower whose acknowledgement completes the quorum, or null. */
function decisive(frame, leader, percentile) {
  const needed = frame.membership.majority - 1;
  const answers = frame.followers.map((follower) => {
    const member = frame.members.find((known) => known.nodeId === follower.nodeId);
    const diskMs = member && isAnswering(member) ? latency(member, 'LOG', percentile) : null;
    return { nodeId: follower.nodeId, networkMs: follower.roundTripMs, diskMs };
  }).filter(({ networkMs, diskMs }) => networkMs >= 0 && diskMs !== null)
    .sort((a, b) => a.networkMs + a.diskMs - b.networkMs - b.diskMs);
  return needed > 0 ? answers[needed - 1] ?? null : null;
}

/** The latency breakdown at a percentile in milliseconds; null without recent writes. */
function partsOf(frame, percentile) {
  const leader = frame.members.find((member) => member.nodeId === frame.leaderId && isAnswering(member));
  const wholeMs = latency(leader, 'NODE', percentile);
  const diskMs = latency(leader, 'LOG', percentile);
  if (wholeMs === null || diskMs === null) {
    return null;
  }
  const second = decisive(frame, leader, percentile);
  const applyMs = latency(leader, 'STATE_MACHINE', percentile) ?? 0;
  const togetherMs = Math.max(diskMs, second ? second.networkMs + second.diskMs : 0);
  return {
    leader: leader.nodeId, second: second?.nodeId ?? null, wholeMs, diskMs, networkMs: second?.networkMs ?? 0,
    secondMs: second?.diskMs ?? 0, applyMs, togetherMs, queueMs: Math.max(0, wholeMs - togetherMs - applyMs),
  };
}

function named(parts) {
  return [
    ['queue', 'queueing', parts.queueMs],
    ['disk', `the disk of ${parts.leader}`, parts.diskMs],
    ['network', `the round trip to ${parts.second}`, parts.networkMs],
    ['second', `the disk of ${parts.second}`, parts.secondMs],
    ['apply', `the state machine of ${parts.leader}`, parts.applyMs],
  ].filter(([kind]) => parts.second !== null || !['network', 'second'].includes(kind));
}

function bar(parts) {
  const sumMs = Math.max(0.001, parts.queueMs + parts.togetherMs + parts.applyMs);
  const share = (ms) => (100 * ms) / sumMs;
  const piece = (kind, fromMs, ms, y, height) => ms > 0 && s('rect', {
    class: `part ${kind}`, x: share(fromMs), y, width: share(ms), height });
  const { queueMs, networkMs, togetherMs } = parts;
  return s('svg', {
    class: 'write-bar', viewBox: `0 0 100 ${HEIGHT}`, preserveAspectRatio: 'none', height: HEIGHT, role: 'img',
    'aria-label': named(parts).map(([, name, ms]) => `${name} ${milliseconds(ms)}`).join(', ') },
  s('rect', { class: 'lane', x: 0, y: 0, width: 100, height: HEIGHT }),
  piece('queue', 0, queueMs, 0, HEIGHT),
  piece('disk', queueMs, parts.diskMs, 0, parts.second === null ? HEIGHT : LANE),
  piece('network', queueMs, networkMs, HEIGHT - LANE, LANE),
  piece('second', queueMs + networkMs, parts.secondMs, HEIGHT - LANE, LANE),
  piece('apply', queueMs + togetherMs, parts.applyMs, 0, HEIGHT));
}

function line(key, text, parts) {
  const [, most] = parts ? named(parts).reduce((a, b) => (b[2] > a[2] ? b : a)) : [];
  return h('div', { class: 'write', 'data-key': key },
    h('p', {}, text, ' ', h('b', {}, parts ? milliseconds(parts.wholeMs) : '–'),
      h('span', { class: 'muted' }, parts ? `, most of it for ${most}` : '')),
    parts ? bar(parts) : h('div', { class: 'write-bar' }),
    h('ul', { class: 'write-key' }, (parts ? named(parts) : []).map(([kind, name, ms]) => h('li', { 'data-key': kind },
      h('span', { class: `key ${kind}`, 'aria-hidden': 'true' }), name, ' ', h('b', {}, milliseconds(ms))))));
}

/** Two bars, for p50 and p99. */
export function writePath(frame) {
  const half = partsOf(frame, 'p50Micros');
  return [
    line('half', 'p50:', half),
    line('slow', 'p99:', half && partsOf(frame, 'p99Micros')),
    h('p', { class: 'legend muted' }, half
      ? 'The leader writes to its disk in parallel with replication. The parts are measured separately, so they '
        + 'add up only roughly.'
      : 'No recent writes, or no leader is reporting.'),
  ];
}
