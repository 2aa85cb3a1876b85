// Time series for charts and sparklines, in the format of `api/v1/series`.

import { isAnswering } from './format.js';
import { latencyMs } from './legacy.js';
import { floorIndex } from './timeline.js';

/** A rate is taken over at least this long, so that one late report does not make a spike. */
const RATE_MS = 2000;

const known = (value) => (Number.isFinite(value) && value >= 0 ? value : null);

const commitIndex = (frame) => frame.members.find((member) => member.nodeId === frame.leaderId)?.status?.commitIndex;

const GROUP = {
  writesPerSecond: (frame, before) => frame.summary?.writesPerSecond
    ?? (before && ((commitIndex(frame) - commitIndex(before)) * 1000) / (frame.timeMs - before.timeMs)),
  commitP50Ms: (frame) => frame.summary?.commitP50Ms,
  commitP99Ms: (frame) => frame.summary?.commitP99Ms,
  maxLagEntries: (frame) => frame.summary?.maxLagEntries,
  // A member whose first report is still due is neither up nor down.
  votersUp: (frame) => (frame.members.some((member) => !member.status && !member.error && member.unansweredMs === 0)
    ? null : frame.quorum?.votersUp),
  inFlightBytes: (frame) => frame.members.find((member) => member.nodeId === frame.leaderId)?.status?.proposalBytesInFlight
    + frame.followers.reduce((sum, follower) => sum + follower.bytesInFlight, 0),
};

const NODE = {
  cpuPercent: (status, node) => node?.cpuPercent,
  heapUsedBytes: (status) => status.process?.heapUsedBytes,
  pausedMs: (status) => status.process?.pausedMs,
  diskFreeBytes: (status) => status.process?.diskFreeBytes,
  openFiles: (status) => status.process?.openFiles,
  lagEntries: (status, node) => node?.lagEntries,
  roundTripMs: (status, node) => node?.roundTripMs,
  syncP99Ms: (status) => latencyMs(status, 'LOG', 'p99Micros'),
  applyP99Ms: (status) => latencyMs(status, 'STATE_MACHINE', 'p99Micros'),
  applyBacklog: (status) => status.commitIndex - status.appliedIndex,
  queueDepth: (status) => status.stages?.reduce((sum, stage) => sum + stage.depth, 0),
  oldestWriteAgeMs: (status) => status.oldestWriteAgeMs,
  proposalsInFlight: (status) => status.proposalsInFlight,
  readsInFlight: (status) => status.readsInFlight,
  logBytes: (status) => status.snapshots?.logBytes,
  snapshotBytes: (status) => status.snapshots?.bytes,
};

/** The series of a bundle that has only frames. */
export function seriesOfFrames(frames) {
  const times = frames.map((frame) => frame.timeMs);
  const line = (name, nodeId, values) => ({ name, nodeId, min: values, max: values });
  const series = Object.entries(GROUP).map(([name, value]) =>
    line(name, null, frames.map((frame) => known(value(frame, frames[floorIndex(times, frame.timeMs - RATE_MS)])))));
  for (const { nodeId } of frames.at(-1).members) {
    const reports = frames.map((frame) => [
      frame.members.find((member) => member.nodeId === nodeId && isAnswering(member))?.status,
      frame.nodes.find((node) => node.nodeId === nodeId)]);
    series.push(...Object.entries(NODE).map(([name, value]) =>
      line(name, nodeId, reports.map(([status, node]) => (status ? known(value(status, node)) : null)))));
  }
  const stepMs = Math.max(2000, (times.at(-1) - times[0]) / times.length);
  return { fromMs: Math.min(times[0], times.at(-1) - 10000), toMs: times.at(-1), stepMs, times, series };
}

/** Splits a line into runs of [time, value] without gaps. */
export function runsOf({ times, stepMs }, values) {
  const runs = [];
  let lastMs = -Infinity;
  times.forEach((timeMs, i) => {
    if (Number.isFinite(values[i])) {
      // One missing sample is a late report, not a gap.
      if (timeMs - lastMs > 2.5 * stepMs) {
        runs.push([]);
      }
      runs.at(-1).push([timeMs, values[i]]);
      lastMs = timeMs;
    }
  });
  return runs;
}

/** SVG path data of the line through the runs, and of the area below it. */
export function pathsOf(runs, x, y) {
  const lines = runs.map((run) => `M${run.map(([timeMs, value]) => `${x(timeMs).toFixed(1)} ${y(value).toFixed(1)}`).join('L')}h0`);
  return {
    line: lines.join(''),
    area: lines.map((line, i) => `${line}V${y(0).toFixed(1)}H${x(runs[i][0][0]).toFixed(1)}Z`).join(''),
  };
}
