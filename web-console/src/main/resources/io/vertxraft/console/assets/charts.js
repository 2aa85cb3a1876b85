// The SVG charts of the Metrics tab. A group metric has one line per series, and a node metric has one per node.

import { h, s } from './dom.js';
import { bytes, count, memberKind, milliseconds, percentage } from './format.js';
import { pathsOf, runsOf } from './series.js';
import { axisTime } from './time.js';
import { floorIndex } from './timeline.js';

const HEIGHT = 128;
const TOP = 8;
const BOTTOM = 20;
/** The width of the value axis. */
export const LEFT = 54;

export const COUNT = { word: count, least: 10 };
export const TIME = { word: milliseconds, least: 2 };
export const SIZE = { word: bytes, least: 1024, isBinary: true };
export const SHARE = { word: percentage, least: 2 };

/** `of` maps series names to labels. A chart draws the maximum of each interval, unless low values are the bad ones. */
export const SECTIONS = {
  Workload: [
    { title: 'Writes per second', of: { writesPerSecond: 'Group' }, ...COUNT },
    { title: 'Commit latency', of: { commitP50Ms: 'p50', commitP99Ms: 'p99' }, ...TIME },
    { title: 'Proposals in flight', of: { proposalsInFlight: null }, ...COUNT },
    { title: 'Reads in flight', of: { readsInFlight: null }, ...COUNT },
  ],
  Replication: [
    { title: 'Voters up', of: { votersUp: 'Group' }, ...COUNT, least: 2, isLowBad: true, isEven: true },
    { title: 'Lag in entries', of: { lagEntries: null }, ...COUNT },
    { title: 'Round-trip time', of: { roundTripMs: null }, ...TIME },
    { title: 'Bytes in flight', of: { inFlightBytes: 'Leader' }, ...SIZE },
  ],
  Storage: [
    { title: 'Disk sync p99', of: { syncP99Ms: null }, ...TIME },
    { title: 'Oldest pending write', of: { oldestWriteAgeMs: null }, ...TIME, least: 10 },
    { title: 'Log size', of: { logBytes: null }, ...SIZE },
    { title: 'Snapshot size', of: { snapshotBytes: null }, ...SIZE },
  ],
  'State machine and queues': [
    { title: 'Apply p99', of: { applyP99Ms: null }, ...TIME },
    { title: 'Apply backlog', of: { applyBacklog: null }, ...COUNT },
    { title: 'Queue depth', of: { queueDepth: null }, ...COUNT },
    { title: 'Pauses in 20 s', of: { pausedMs: null }, ...TIME, least: 100 },
  ],
  Resources: [
    { title: 'CPU', of: { cpuPercent: null }, ...SHARE, least: 10 },
    { title: 'Heap used', of: { heapUsedBytes: null }, ...SIZE },
    { title: 'Time in GC', of: { gcPercent: null }, ...SHARE },
    { title: 'Disk free', of: { diskFreeBytes: null }, ...SIZE, isLowBad: true },
  ],
};

/** The least round number that is not below the value, and whose half is round too. */
function scaleOf(spec, value) {
  if (spec.isBinary || spec.isEven) {
    return spec.isEven ? 2 * Math.ceil(value / 2) : 2 ** Math.ceil(Math.log2(value));
  }
  const power = 10 ** Math.floor(Math.log10(value));
  return [1, 2, 4, 6, 10].map((step) => step * power).find((candidate) => candidate >= value);
}

function linesOf(spec, data, nodeIds) {
  return Object.entries(spec.of).flatMap(([name, label], i) => data.series.filter((series) => series.name === name)
    .map((series) => ({
      label: series.nodeId ?? label,
      kind: memberKind(series.nodeId ? nodeIds.indexOf(series.nodeId) : i),
      values: spec.isLowBad ? series.min : series.max,
    })))
    .map((line) => ({ ...line, runs: runsOf(data, line.values) }))
    .filter((line) => line.runs.length > 0)
    .sort((a, b) => (a.kind < b.kind ? -1 : 1));
}

function timeAxis({ fromMs, toMs }, x, width) {
  const spanMs = toMs - fromMs;
  const stepMs = [5, 15, 30, 60, 120, 900, 1800, 21600, 43200].map((seconds) => seconds * 1000)
    .find((step) => (step / spanMs) * (width - LEFT) >= (step < 60000 ? 60 : 42)) ?? spanMs;
  const ticks = [];
  // The count is limited because a bundle's times are not trusted.
  for (let atMs = Math.ceil(fromMs / stepMs) * stepMs; atMs < toMs && ticks.length < 50; atMs += stepMs) {
    ticks.push({ left: x(atMs), text: axisTime(atMs, stepMs < 60000) });
  }
  return ticks.filter(({ left, text }) => left < width - 3.2 * text.length);
}

/** Computes what does not depend on the pointer. `contents` has the form of SECTIONS. */
export function layout(data, width, contents) {
  const nodeIds = [...new Set(data.series.map((series) => series.nodeId).filter(Boolean))].sort();
  const x = (timeMs) => LEFT + Math.max(0, (timeMs - data.fromMs) / (data.toMs - data.fromMs)) * (width - LEFT - 1);
  const sections = Object.entries(contents).map(([title, specs]) => ({
    title,
    charts: specs.map((spec) => {
      const lines = linesOf(spec, data, nodeIds);
      const max = scaleOf(spec, lines.flatMap((line) => line.values).reduce((a, b) => (b > a ? b : a), spec.least));
      const y = (value) => TOP + (HEIGHT - TOP - BOTTOM) * (1 - value / max);
      return { spec, max, y, lines: lines.map((line) => ({ ...line, ...pathsOf(line.runs, x, y) })) };
    }),
  }));
  return { data, width, x, sections, ticks: timeAxis(data, x, width) };
}

/** The value at a time. The newest interval may still be empty, so the one before it also counts. */
function valueAt({ times, stepMs }, values, timeMs) {
  const at = floorIndex(times, timeMs);
  return values[[at, at - 1].find((i) => Number.isFinite(values[i]) && timeMs - times[i] <= 2.5 * stepMs)];
}

function chart({ spec, max, y, lines }, { data, width, x, ticks }, marks, timeMs) {
  return h('figure', { class: 'card chart', 'data-key': spec.title },
    h('figcaption', {}, spec.title),
    s('svg', { viewBox: `0 0 ${width} ${HEIGHT}`, height: HEIGHT, role: 'img', 'aria-label': `${spec.title}, 0 to ${spec.word(max)}` },
      [0, max / 2, max].map((value) => [
        s('line', { class: value ? 'axis faint' : 'axis', x1: LEFT, x2: width, y1: y(value), y2: y(value) }),
        s('text', { class: 'tick', x: LEFT - 6, y: y(value) + 4, 'text-anchor': 'end' }, value ? spec.word(value) : 0)]),
      s('g', {}, ticks.map(({ left, text }) => s('text', { class: 'tick', x: left.toFixed(1), y: HEIGHT - 4, 'text-anchor': 'middle' }, text))),
      s('g', {}, lines.length === 1 && s('path', { class: 'area', d: lines[0].area }),
        lines.map((line) => s('path', { class: `line ${line.kind}`, d: line.line }))),
      s('g', {}, marks.map(([atMs, kind]) => s('line', { class: kind, x1: x(atMs), x2: x(atMs), y1: TOP, y2: HEIGHT - BOTTOM })))),
    h('ul', { class: 'chart-key' },
      lines.length === 0 && h('li', {}, 'No data'),
      lines.map((line) => h('li', { 'data-key': line.label },
        s('svg', { width: 14, height: 8, viewBox: '0 0 14 8', 'aria-hidden': 'true' },
          s('path', { class: `line ${line.kind}`, d: 'M0 4H14' })),
        h('span', {}, line.label), h('b', {}, spec.word(valueAt(data, line.values, timeMs)))))));
}

/**
 * All charts.
 *
 * @param marks vertical lines, as [time, class]
 * @param timeMs the time whose values the legends show
 */
export function charts(laidOut, marks, timeMs) {
  const { fromMs, toMs } = laidOut.data;
  const inside = marks.filter(([atMs]) => atMs !== null && atMs >= fromMs && atMs <= toMs);
  return laidOut.sections.map(({ title, charts: own }) => h('section', { 'aria-label': title },
    h('h2', {}, title),
    h('div', { class: 'charts' }, own.map((one) => chart(one, laidOut, inside, timeMs)))));
}
