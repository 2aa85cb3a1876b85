// The Incidents tab: the outage reports, with timestamps that link to the history and a timeline of all members.

import { get } from './api.js';
import { byId, h, s, show } from './dom.js';
import { eventWords, timestamp } from './eventlog.js';
import { duration, plural } from './format.js';
import { nameOf } from './names.js';
import { saveReport } from './outagefile.js';
import { href, route } from './route.js';
import { rove } from './rove.js';
import { clock, fullDate, when, zone } from './time.js';

const LANE = 26;
const TOP = 30;
const SIDE = 8;
const NAME_CHAR = 7.5;
/** Before and after the outage this share of its length is shown, too. */
const AROUND = 0.15;
/** The minimum interval between refreshes of the reports. */
const NEWS_MS = 2000;

export const isOver = (outage) => Number.isFinite(outage.toMs);

/** The link to a report. */
export const incidentHref = (id) => href({ tab: 'incidents', item: encodeURIComponent(id) });

/** The timeline's range, which covers the outage and its nearby events and sentences. */
function spanOf(outage) {
  const lengthMs = Math.max(200, outage.durationMs);
  const endMs = isOver(outage) ? outage.toMs : outage.fromMs + outage.durationMs;
  const earliestMs = outage.fromMs - 2 * lengthMs;
  const told = [...outage.sentences.map((sentence) => sentence.atMs), ...outage.events.map((event) => event.timeMs)]
    .filter((timeMs) => timeMs >= earliestMs && timeMs <= endMs + 2 * lengthMs);
  const fromMs = Math.min(outage.fromMs, ...told);
  const toMs = Math.max(endMs, ...told);
  const aroundMs = (toMs - fromMs) * AROUND;
  return { fromMs: fromMs - aroundMs / 2, toMs: toMs + aroundMs / 2, endMs };
}

/** The least 1, 2 or 5 times a power of ten of which at most six fit into the span. */
function tickMs(spanMs) {
  const power = 10 ** Math.floor(Math.log10(spanMs / 6));
  return [1, 2, 5, 10].map((step) => step * power).find((step) => spanMs / step <= 6);
}

function ticks(outage, span, x, { width, height }) {
  const step = tickMs(span.toMs - span.fromMs);
  const marks = [];
  for (let at = Math.ceil((span.fromMs - outage.fromMs) / step); outage.fromMs + at * step < span.toMs; at += 1) {
    const word = at === 0 ? '0' : `${at < 0 ? '−' : '+'}${duration(Math.abs(at * step))}`;
    const left = x(outage.fromMs + at * step);
    if (left > width - 24) {
      break;
    }
    marks.push(s('line', { class: 'axis faint', x1: left, x2: left, y1: TOP, y2: height - 16 }),
      s('text', { class: 'tick', x: left, y: height - 3, 'text-anchor': 'middle' }, word));
  }
  return marks;
}

/** Draws a pause as a bar of its duration, and any other event as a tick. */
function eventMark(event, x, y) {
  const { kind, text } = eventWords(event);
  const lengthMs = event.type === 'PAUSED' ? event.durationMs ?? 0 : 0;
  const width = Math.max(5, x(event.timeMs) - x(event.timeMs - lengthMs));
  return s('rect', {
    class: `tick-mark ${kind}`, x: x(event.timeMs) - (lengthMs > 0 ? width : 2.5), y: y - 8, width, height: 16, rx: 2 },
  s('title', {}, `${clock(event.timeMs)} ${text}${event.cause ? `: ${event.cause}` : ''}`));
}

/** The timeline, with one lane per member. The numbers above it refer to the sentences. */
function lanes(outage, members, width) {
  const all = [...new Set([...members, ...outage.events.map((event) => event.nodeId)])];
  const height = TOP + all.length * LANE + 20;
  const left = Math.min(width / 3, Math.max(...all.map((nodeId) => nameOf(nodeId).length)) * NAME_CHAR + 2 * SIDE);
  const span = spanOf(outage);
  const x = (timeMs) => left + ((Math.max(span.fromMs, Math.min(span.toMs, timeMs)) - span.fromMs)
    / (span.toMs - span.fromMs)) * (width - left - SIDE);
  const y = (nodeId) => TOP + (all.indexOf(nodeId) + 0.5) * LANE;
  let lastX = -Infinity;
  const flags = outage.sentences.map((sentence, i) => ({ ...sentence, number: i + 1 }))
    .filter(({ atMs }) => atMs >= span.fromMs && atMs <= span.toMs).sort((a, b) => a.atMs - b.atMs || a.number - b.number)
    .map(({ atMs, number }) => {
      // Move overlapping numbers apart.
      lastX = Math.max(x(atMs), lastX + 17);
      return [
        s('line', { class: 'flag-line', x1: x(atMs), x2: x(atMs), y1: TOP - 6, y2: height - 16 }),
        s('circle', { class: 'flag', cx: lastX, cy: 12, r: 8 }),
        s('text', { class: 'flag-number', x: lastX, y: 16, 'text-anchor': 'middle' }, number)];
    });
  return s('svg', {
    class: 'outage-lanes', viewBox: `0 0 ${width} ${height}`, width, height, role: 'img',
    'aria-label': `Timeline of ${all.length} members; the event list has the same information` },
  s('rect', {
    class: outage.kind === 'SLOW' ? 'gone slow' : 'gone', x: x(outage.fromMs), y: TOP, height: height - TOP - 16,
    width: Math.max(2, x(span.endMs) - x(outage.fromMs)) }),
  ticks(outage, span, x, { width, height }),
  all.map((nodeId) => [
    s('line', { class: 'axis', x1: left, x2: width - SIDE, y1: y(nodeId), y2: y(nodeId) }),
    s('text', { class: 'lane-name', x: left - SIDE, y: y(nodeId) + 4, 'text-anchor': 'end' }, nodeId)]),
  flags,
  outage.events.filter((event) => event.timeMs >= span.fromMs && event.timeMs <= span.toMs)
    .map((event) => eventMark(event, x, y(event.nodeId))));
}

const KINDS = [['role', 'votes and roles'], ['lead', 'leader known'], ['ok', 'ready'], ['bad', 'problem'], ['note', 'other']];

function legend() {
  return h('ul', { class: 'write-key' }, KINDS.map(([kind, name]) => h('li', {},
    h('span', { class: `key tick-mark ${kind}`, 'aria-hidden': 'true' }), name)));
}

/** The steps of the incident. */
function steps(outage, isLinked) {
  return h('ol', { class: 'story timed' }, outage.sentences.map((sentence, i) => h('li', { 'data-key': String(i) },
    timestamp(sentence.atMs, isLinked(sentence.atMs)), h('span', {}, `${sentence.text}.`))));
}

function summary(outage) {
  const what = outage.kind === 'SLOW' ? 'Slow writes' : 'No writes';
  return h('span', { class: `tag ${outage.kind === 'SLOW' ? 'role' : 'bad'}` },
    `${what} for ${duration(outage.durationMs)}${isOver(outage) ? '' : ', ongoing'}`);
}

function happened(outage) {
  return h('details', { 'data-key': 'events' },
    h('summary', {}, `All ${plural(outage.events.length, 'event', 'events')} in order`),
    h('ol', { class: 'events' }, outage.events.map((event, i) => h('li', { 'data-key': String(i) },
      h('span', { class: 'when' }, clock(event.timeMs)),
      h('span', { class: `tag ${eventWords(event).kind}` }, event.nodeId),
      h('span', { class: 'what' }, eventWords(event).text,
        event.cause && h('span', { class: 'cause muted' }, event.cause))))));
}

export class Outages {
  constructor(page) {
    this.page = page;
    /** Newest first. */
    this.all = [];
    this.askedAt = -Infinity;
    this.hasNews = false;
    this.key = null;
    this.drawn = [];
    this.report = byId('outages-report');
    this.mark = rove(this.report, '.story button');
    byId('outages-save').addEventListener('click', () => saveReport(this.shown, this.report));
    byId('outages-print').addEventListener('click', () => {
      this.report.querySelectorAll('details').forEach((details) => { details.open = true; });
      print();
    });
  }

  /** The outage that the URL names, or the newest. */
  get shown() {
    const { item } = route();
    return item ? this.all.find((outage) => encodeURIComponent(outage.id) === item) : this.all[0];
  }

  replace(outages) {
    this.all = outages;
    this.page.timeline.outages = outages;
    this.page.schedule();
  }

  /** Refreshes the reports if they may have changed. A report can grow until the old leader is back. */
  async follow({ outage: newest, events }) {
    const key = newest ? `${newest.id} ${newest.toMs}` : '';
    this.hasNews = this.hasNews || events?.length > 0 || Boolean(newest && !isOver(newest));
    const isDue = this.hasNews && performance.now() - this.askedAt > NEWS_MS;
    if (key === this.key && !isDue) {
      return;
    }
    Object.assign(this, { hasNews: false, key, askedAt: performance.now() });
    try {
      const { outages } = await get('outages');
      if (!this.page.bundle) {
        this.replace(outages);
      }
    } catch {
      this.hasNews = true;
    }
  }

  draw(frame) {
    const { page, all, shown, report } = this;
    byId('outages-none').hidden = all.length > 0;
    byId('outages').hidden = all.length === 0;
    // The member keeps frames around recent outages for longer than the time bar shows.
    const isLinked = (timeMs) => !page.bundle || page.isRecorded(timeMs);
    const drawn = [all, shown, report.clientWidth, zone(), page.travel.atMs];
    if (drawn.every((part, i) => part === this.drawn[i])) {
      return;
    }
    this.drawn = drawn;
    show(byId('outages-list'), all.map((outage) => h('li', { 'data-key': outage.id },
      h('a', { href: incidentHref(outage.id), 'aria-current': outage === shown && 'true' },
        h('b', {}, when(outage.fromMs)), ' ', summary(outage), h('span', { class: 'cause muted' }, outage.headline)))));
    byId('outages-save').disabled = !shown;
    byId('outages-print').disabled = !shown;
    show(report, shown ? [
      h('h3', {}, fullDate(shown.fromMs), ' ', summary(shown)), steps(shown, isLinked),
      lanes(shown, frame.members.map((member) => member.nodeId), Math.max(260, report.clientWidth)), legend(), happened(shown),
    ] : h('p', { class: 'empty muted' }, 'This incident is no longer recorded.'));
    this.mark();
  }
}
