// The key figures of the Overview tab.

import { h, s } from './dom.js';
import { ago, count, duration, milliseconds, plural } from './format.js';
import { incidentHref, isOver } from './outages.js';
import { href } from './route.js';
import { pathsOf, runsOf } from './series.js';

export const SPARKLINES = 'writesPerSecond,commitP99Ms,maxLagEntries';
const WIDTH = 200;
const HEIGHT = 26;
const SPAN_LEAST_MS = 20000;

function line(data, name) {
  return data?.series.find((series) => series.name === name && !series.nodeId)?.max ?? [];
}

/** The course of a series until a time. `least` keeps noise near zero flat. */
export function sparkline(data, name, untilMs, least) {
  const values = line(data, name).map((value, i) => (data.times[i] <= untilMs ? value : null));
  const runs = data ? runsOf(data, values) : [];
  const fromMs = Math.min(runs[0]?.[0][0] ?? untilMs, untilMs - SPAN_LEAST_MS);
  const max = values.reduce((a, b) => (b > a ? b : a), least) * 1.15;
  const paths = pathsOf(runs,
    (timeMs) => ((timeMs - fromMs) / Math.max(1, untilMs - data.stepMs - fromMs)) * WIDTH,
    (value) => HEIGHT - 1 - (value / max) * (HEIGHT - 2));
  return s('svg', { class: 'spark', viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: 'none', 'aria-hidden': 'true' },
    s('path', { class: 'area', d: paths.area }), s('path', { class: 'line', d: paths.line }));
}

export function tile(key, target, label, value, below) {
  return h('li', { 'data-key': key }, h('a', { class: 'card figure', href: target },
    h('span', { class: 'figure-label' }, label), h('strong', { class: 'figure-value' }, value), below));
}

const isOutside = (frame) => ['REMOVED', 'WAITING'].includes(frame.banner.state);

export const note = (text) => h('span', { class: 'figure-note' }, text);

function votersTile(quorum) {
  const { voters, votersUp, required, faultTolerance, learners, joint, witnesses, stateCopies } = quorum;
  const facts = [`${count(required)} required`, Number.isFinite(faultTolerance) && `fault tolerance: ${faultTolerance}`,
    witnesses > 0 && Number.isFinite(stateCopies) && `copies of the state: ${stateCopies}`];
  return tile('voters', href({ tab: 'admin' }), joint ? 'Voters up (joint consensus)' : 'Voters up',
    [`${count(votersUp)} of ${count(voters)}`, learners > 0 && h('small', {}, ` + ${plural(learners, 'learner', 'learners')}`)],
    note(facts.filter(Boolean).join(', ')));
}

export function latencyTile({ commitP50Ms, commitP99Ms }, data, timeMs) {
  return tile('latency', href({ tab: 'metrics' }), 'Commit p50 / p99',
    Number.isFinite(commitP50Ms) ? [milliseconds(commitP50Ms), h('small', {}, ` / ${milliseconds(commitP99Ms)}`)] : '–',
    sparkline(data, 'commitP99Ms', timeMs, 2));
}

function incidentTile(outage, timeMs) {
  if (!outage) {
    return tile('incident', href({ tab: 'incidents' }), 'Last incident', 'None', note('No stalled or slow writes'));
  }
  const isPast = isOver(outage) && outage.toMs <= timeMs;
  const what = outage.kind === 'SLOW' ? 'Slow writes' : 'No writes';
  return tile('incident', incidentHref(outage.id), isPast ? 'Last incident' : 'Current incident',
    duration(isPast ? outage.durationMs : timeMs - outage.fromMs),
    note(`${what}, ${isPast ? `ended ${ago(timeMs - outage.toMs)}` : 'ongoing'}`));
}

/**
 * @param data the series of the last minutes, or null
 * @param outage the latest incident at the time of the frame, if any
 */
export function figures(frame, data, outage) {
  const { summary = {}, quorum = {}, timeMs } = frame;
  const metrics = href({ tab: 'metrics' });
  const sinceMs = frame.members.find((member) => member.nodeId === summary.leaderId)?.status?.roleSinceMs;
  const term = Number.isFinite(summary.term) ? `Term ${count(summary.term)}` : '';
  // Frames of earlier releases have no write rate.
  const rate = summary.writesPerSecond ?? (frame.banner.writes ? null
    : line(data, 'writesPerSecond').findLast((value, i) => data.times[i] <= timeMs));
  const isUninformed = frame.banner.writes === 'UNKNOWN';
  return [
    tile('leader', href({ tab: 'replication' }), 'Leader', summary.leaderId ?? (isUninformed ? 'Unknown' : 'None'),
      note(sinceMs >= 0 ? `${term}, for ${duration(sinceMs)}` : term)),
    isOutside(frame) ? tile('voters', href({ tab: 'admin' }), 'Voters up', 'Unknown', note('This node is not a member')) : votersTile(quorum),
    tile('writes', metrics, 'Writes/s', count(rate), sparkline(data, 'writesPerSecond', timeMs, 10)),
    latencyTile(summary, data, timeMs),
    tile('lag', href({ tab: 'replication' }), 'Max lag (entries)', count(summary.maxLagEntries),
      sparkline(data, 'maxLagEntries', timeMs, 50)),
    incidentTile(outage, timeMs),
  ];
}
