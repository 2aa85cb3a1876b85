// The dialog with one member's report.

import { containerTable } from './containers.js';
import { h, table } from './dom.js';
import { ago, bytes, count, duration, isAnswering, leaseWords, milliseconds, percentage, reportedRole } from './format.js';
import { badge, rowOf } from './graph.js';
import { statusOf } from './nodes.js';
import { formatWords, verdictWords, versionWords } from './replicas.js';
import { snapshotLines } from './snapshots.js';
import { troubles } from './rulers.js';
import { fullDate } from './time.js';

const STAGES = { NODE: 'Proposals', LOG: 'Disk sync', STATE_MACHINE: 'Apply' };

function fact(name, value) {
  return value !== null && value !== undefined && value !== false
    && h('div', {}, h('dt', {}, name), h('dd', {}, value));
}

function facts(member) {
  const { status } = member;
  const { witness } = status;
  return h('dl', { class: 'facts-list' },
    fact('Role', `${reportedRole(member).word} for ${duration(status.roleSinceMs)}`),
    fact('Activity', status.quiescent && 'quiescent: no heartbeats while the group is idle'),
    fact('Cause', status.roleCause),
    fact('Term', count(status.term)),
    fact('Leader', status.leaderId ?? 'none'),
    fact('Voted for', status.votedFor ?? 'none in this term'),
    fact('Lease reads', status.role === 'LEADER' && leaseWords(status.leaderLease)),
    fact('Election timeout in', status.electionDueMs >= 0 && duration(status.electionDueMs)),
    fact('Withholds votes for', status.silenceMs > 0 && duration(status.silenceMs)),
    fact('Elections started', count(status.electionsStarted)),
    fact('Log', `${count(status.firstIndex)} to ${count(status.lastIndex)}`),
    fact('Log size', status.snapshots?.logBytes > 0 && bytes(status.snapshots.logBytes)),
    fact('Retained as a witness', witness && `${bytes(witness.retainedBytes)} of ${bytes(witness.retainedBytesMax)}`),
    fact('Safe index', witness && count(witness.safeIndex)),
    fact('Durable', count(status.durableIndex)),
    fact('Committed', count(status.commitIndex)),
    fact('Applied', count(status.appliedIndex)),
    fact('Replica', !witness && verdictWords(status)),
    fact('Application version', !witness && versionWords(status)),
    fact('Format version', !witness && formatWords(status)),
    fact('Proposals in flight', `${count(status.proposalsInFlight)}, ${bytes(status.proposalBytesInFlight)}`),
    fact('Reads in flight', count(status.readsInFlight)),
    fact('Writes in flight', `${count(status.writesInFlight)}, oldest ${milliseconds(status.oldestWriteAgeMs)}`));
}

function resources(node) {
  const usage = (used, word) => used?.max > 0 && `${word(used.used)} of ${word(used.max)}`;
  const all = [
    fact('Version', node.version),
    fact('Started', node.startTimeMs > 0 && fullDate(node.startTimeMs)),
    fact('CPU', Number.isFinite(node.cpuPercent) && percentage(node.cpuPercent)),
    fact('Heap', usage(node.heap, bytes)),
    fact('Disk', usage(node.disk, bytes)),
    fact('Open files', usage(node.descriptors, count)),
  ];
  return all.some(Boolean) && [h('h3', {}, 'Process'), h('dl', { class: 'facts-list' }, all)];
}

/** The findings below warning level that name the member. */
function notes(frame, nodeId) {
  const own = frame.sentences.filter(({ severity, text }) => severity === 'INFO' && text.split(/[\s,:;()']+/).includes(nodeId));
  return own.length > 0 && [h('h3', {}, 'Notes'), h('ul', { class: 'notes' }, own.map(({ text }) => h('li', {}, text)))];
}

function numbers(caption, titles, rows) {
  return table(caption, titles.map((title, i) => [title, i > 0 ? 'number' : null]), rows.map((cells) => ({ key: cells[0], cells })), 'compact');
}

function stages(status) {
  if (!status.stages?.length) {
    return null;
  }
  const word = (latency, name) => (latency ? milliseconds(latency[name] / 1000) : '–');
  return [
    h('h3', {}, 'Queues and latencies'),
    numbers('Queues and latencies', ['Stage', 'Waiting', 'Bytes', 'Oldest', 'p50', 'p90', 'p99', 'Max'],
      status.stages.map((stage) => [
        STAGES[stage.stage] ?? stage.stage, count(stage.depth), bytes(stage.depthBytes),
        milliseconds(stage.oldestMs),
        word(stage.latency, 'p50Micros'), word(stage.latency, 'p90Micros'),
        word(stage.latency, 'p99Micros'), word(stage.latency, 'maxMicros')])),
  ];
}

/** The last contact in both directions of each link, as reported by the receiver. */
function links(frame, member) {
  const heard = (who, from) => {
    const contact = (who?.status?.contacts ?? []).find((known) => known.nodeId === from);
    const age = !contact ? 'unknown' : contact.heardAgeMs < 0 ? 'never' : ago(contact.heardAgeMs + who.ageMs);
    return contact?.trouble ? `${age}: ${contact.trouble}` : age;
  };
  const others = frame.members.filter((other) => other.nodeId !== member.nodeId);
  return others.length > 0 && [
    h('h3', {}, 'Last contact'),
    numbers('Last contact', ['Peer', 'From the peer', 'To the peer'],
      others.map((other) => [
        other.nodeId, heard(member, other.nodeId), heard(other, member.nodeId)])),
  ];
}

/** What the other members report about a second process that calls under this member's id. */
function ignoredCallers(frame, nodeId) {
  return frame.members.filter(isAnswering).flatMap((other) => (other.status.contacts ?? [])
    .filter((contact) => contact.nodeId === nodeId && contact.ignoredCaller)
    .map((contact) => h('p', { class: 'muted' }, `${other.nodeId} reports: ${contact.ignoredCaller}`)));
}

function leadersWord(frame, member) {
  const follower = frame.followers.find((known) => known.nodeId === member.nodeId);
  return follower && h('p', { class: 'muted' },
    `Leader ${follower.source} reports: ${follower.state.toLowerCase().replaceAll('_', ' ')}, match index `
    + `${follower.lagEntries < 0 ? 'unknown' : count(follower.matchIndex)}, last contact ${
      follower.lastContactAgeMs < 0 ? 'never' : ago(follower.lastContactAgeMs + follower.ageMs)}.`);
}

/**
 * The dialog's content.
 * @param url the URL of the member's own console, if known
 */
export function memberReport(frame, nodeId, url) {
  const member = frame.members.find((known) => known.nodeId === nodeId);
  if (!member) {
    return h('p', { class: 'empty muted' }, `${nodeId} was not a member at that moment.`);
  }
  const { status } = member;
  const node = rowOf(frame, member);
  const isHere = isAnswering(member);
  const containers = containerTable(status);
  const age = isHere ? `Reported ${ago(member.ageMs)}` : status ? `This report is ${duration(member.ageMs)} old` : 'No report yet';
  return h('div', { class: isHere ? 'report' : 'report stale' },
    h('nav', { class: 'report-tabs', 'aria-label': 'Members' }, frame.members.map((other) => h('button', {
      class: 'button', type: 'button', 'data-key': other.nodeId, 'data-act': 'member', 'data-member': other.nodeId,
      'aria-pressed': String(other.nodeId === nodeId), title: other.nodeId }, other.nodeId))),
    h('div', { class: 'report-head' },
      badge(frame, member, 44),
      h('div', {},
        h('p', { class: 'report-role' }, statusOf(node)),
        h('p', { class: 'muted' }, [node.address, node.detail, age].filter(Boolean).join(' · '))),
      url && nodeId !== frame.seenFrom && h('a', { class: 'button', href: url }, 'Open console')),
    member.error && h('p', { class: 'problem' }, `Not reachable from ${frame.seenFrom}: ${member.error}`),
    status && troubles(status).map((text) => h('p', { class: 'problem' }, text)),
    ignoredCallers(frame, nodeId),
    leadersWord(frame, member),
    notes(frame, nodeId),
    status && h('h3', {}, 'Raft'),
    status && facts(member),
    resources(node),
    status && links(frame, member),
    status && stages(status),
    containers && [h('h3', {}, 'Application state'), containers],
    status?.snapshots && h('h3', {}, 'Snapshots'),
    status && snapshotLines(member),
    status && h('details', { 'data-key': 'json' },
      h('summary', {}, 'Full report as JSON'),
      h('pre', { tabindex: 0, 'aria-label': `${nodeId}'s report as JSON` }, JSON.stringify(status, null, 2))));
}
