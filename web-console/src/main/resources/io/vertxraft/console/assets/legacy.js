// Frames of earlier releases lack the banner's parts, the node table and the alerts. This module fills them in from the
// fields that those releases recorded. It adds no judgement of its own.

import { duration, isAnswering } from './format.js';

const BANNERS = {
  HEALTHY: { state: 'HEALTHY', title: 'Healthy', severity: 'OK' },
  DEGRADED: { state: 'DEGRADED', title: 'Degraded', severity: 'WARNING' },
  NO_LEADER: { state: 'UNKNOWN', title: 'No leader', severity: 'CRITICAL' },
};

const FOLLOWERS = {
  CATCHING_UP: 'Catching up', FALLING_BEHIND: 'Falling behind', SNAPSHOT: 'Catching up', STALLED: 'Stalled',
};

const known = (value) => (Number.isFinite(value) && value >= 0 ? value : null);

/** A stage's latency in milliseconds, or null if it has been idle. */
export function latencyMs(status, stage, percentile) {
  const micros = status?.stages?.find((one) => one.stage === stage)?.latency?.[percentile];
  return Number.isFinite(micros) ? micros / 1000 : null;
}

/** The time since any member last had contact with this one; -1 if there was none. */
function silenceMs(frame, member) {
  const ages = frame.members.filter(isAnswering).flatMap((other) => (other.status.contacts ?? [])
    .filter((contact) => contact.nodeId === member.nodeId && contact.heardAgeMs >= 0)
    .map((contact) => contact.heardAgeMs + other.ageMs)).concat(member.status ? [member.ageMs] : []);
  return member.silenceMs ?? (ages.length === 0 ? -1 : Math.min(...ages));
}

function conditionOf(frame, member, follower) {
  if (!isAnswering(member)) {
    const ms = silenceMs(frame, member);
    return ms < 0
      ? { condition: 'NEVER_CONNECTED', conditionText: 'Never connected', severity: 'CRITICAL' }
      : { condition: 'UNREACHABLE', conditionText: `Unreachable ${duration(ms)}`, severity: 'CRITICAL' };
  }
  if (member.status.state === 'FAILED') {
    return { condition: 'FAILED', conditionText: 'Failed', severity: 'CRITICAL' };
  }
  const behind = FOLLOWERS[follower?.state];
  return behind
    ? { condition: 'BEHIND', conditionText: behind, severity: 'WARNING' }
    : { condition: 'UP', conditionText: 'Up', severity: 'OK' };
}

function usage(used, max) {
  return used >= 0 && max > 0 ? { used, max, percent: Math.round((100 * used) / max) } : null;
}

function nodeOf(frame, member) {
  const status = isAnswering(member) ? member.status : null;
  const follower = frame.followers.find((one) => one.nodeId === member.nodeId);
  const process = status?.process ?? {};
  return {
    nodeId: member.nodeId,
    address: member.host ? `${member.host}:${member.port}` : null,
    ...conditionOf(frame, member, follower),
    detail: member.error,
    role: status?.role,
    voter: frame.membership.configurations?.some(({ voters }) => voters.includes(member.nodeId)) ?? true,
    lagEntries: status && known(follower?.lagEntries),
    roundTripMs: status && known(follower?.roundTripMs),
    syncP99Ms: latencyMs(status, 'LOG', 'p99Micros'),
    cpuPercent: known(process.cpuPercent),
    heap: usage(process.heapUsedBytes, process.heapMaxBytes),
    disk: known(process.diskFreeBytes) === null ? null : { free: process.diskFreeBytes },
    descriptors: usage(process.openFiles, process.openFilesMax),
  };
}

function summaryOf(frame, nodes) {
  const leader = frame.members.find((member) => member.nodeId === frame.leaderId)?.status;
  const lags = nodes.map((node) => node.lagEntries).filter(Number.isFinite);
  return {
    leaderId: frame.leaderId, term: leader?.term, maxLagEntries: lags.length > 0 ? Math.max(...lags) : null,
    commitP50Ms: latencyMs(leader, 'NODE', 'p50Micros'), commitP99Ms: latencyMs(leader, 'NODE', 'p99Micros'),
  };
}

/** Returns the frame in the current format. */
export function upgraded(frame) {
  if (Array.isArray(frame.nodes)) {
    return frame;
  }
  const { membership, banner } = frame;
  const nodes = frame.members.map((member) => nodeOf(frame, member));
  return {
    ...frame,
    banner: { ...banner, ...(BANNERS[banner.health] ?? BANNERS.DEGRADED), cause: banner.headline },
    quorum: { voters: membership.members, votersUp: membership.inStep, required: membership.majority },
    summary: summaryOf(frame, nodes),
    nodes: [...nodes.filter((node) => node.severity !== 'OK'), ...nodes.filter((node) => node.severity === 'OK')],
    alerts: [...frame.sentences, ...frame.disagreements].filter((sentence) => sentence.severity !== 'INFO'),
  };
}
