// The time bar at the bottom of the page: past health, events, and the selected time.

import { byId, s, show } from './dom.js';
import { eventWords } from './eventlog.js';
import { moment, when } from './time.js';

const HEIGHT = 30;
const BASE = 26;
/** Half the slider's thumb: a range does not reach the edges of its box. */
const INSET = 8;
const SPAN_LEAST_MS = 30000;
const MARKS_MAX = 200;

/**
 * Worse is higher and darker, so that colour is not alone.
 * @type {Record<string, [kind: string, height: number]>}
 */
const BANDS = { HEALTHY: ['ok', 5], DEGRADED: ['warn', 10], NO_LEADER: ['bad', 16] };

export class TimeBar {
  constructor(travel) {
    const elements = { track: byId('track'), slider: byId('slider'), live: byId('live'), told: byId('told') };
    this.travel = travel;
    this.elements = elements;
    this.isHeld = false;
    const { slider } = elements;
    slider.addEventListener('input', () => this.slid());
    slider.addEventListener('keydown', (event) => this.keyed(event));
    slider.addEventListener('pointerdown', () => { this.isHeld = true; });
    addEventListener('pointerup', () => { this.isHeld = false; });
    addEventListener('pointercancel', () => { this.isHeld = false; });
  }

  get timeline() {
    return this.travel.timeline;
  }

  range() {
    const toMs = this.timeline.lastMs ?? 0;
    const firstMs = this.timeline.firstMs ?? 0;
    return { fromMs: this.timeline.isComplete ? firstMs : Math.min(firstMs, toMs - SPAN_LEAST_MS), toMs };
  }

  slid() {
    const { slider } = this.elements;
    if (Number(slider.value) >= Number(slider.max) && !this.timeline.isComplete) {
      this.travel.live();
    } else {
      this.travel.go(Math.max(this.timeline.firstMs, Number(slider.value)));
    }
  }

  /** A range's own keys would move by a millisecond. */
  keyed(event) {
    const steps = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1, PageDown: -20, PageUp: 20 };
    const step = steps[event.key];
    if (step && !event.shiftKey) {
      this.travel.step(step);
    } else if (event.key === 'Home') {
      this.travel.first();
    } else if (event.key === 'End') {
      this.travel.live();
    } else {
      return;
    }
    event.preventDefault();
    event.stopPropagation();
  }

  draw() {
    const { track, slider, live, told } = this.elements;
    const { fromMs, toMs } = this.range();
    const width = Math.max(60, track.parentElement.clientWidth);
    const isKnown = this.timeline.lastMs !== null;
    slider.disabled = !isKnown;
    if (isKnown) {
      slider.min = fromMs;
      slider.max = toMs;
      if (!this.isHeld) {
        slider.value = this.travel.positionMs;
      }
      slider.setAttribute('aria-valuetext', this.words());
    }
    live.setAttribute('aria-pressed', String(this.travel.isLive));
    live.hidden = this.timeline.isComplete;
    show(told, document.createTextNode(this.told()));
    byId('trouble').disabled = this.timeline.troubleBefore(Infinity) === null;
    track.setAttribute('viewBox', `0 0 ${width} ${HEIGHT}`);
    track.setAttribute('width', width);
    show(track, this.band(fromMs, toMs, width), this.gaps(fromMs, toMs, width), this.marks(fromMs, toMs, width));
  }

  told() {
    if (this.timeline.lastMs === null) {
      return '–';
    }
    return this.travel.isLive ? when(this.timeline.lastMs) : moment(this.travel.atMs);
  }

  words() {
    const span = this.timeline.spanAt(this.travel.positionMs);
    return `${moment(this.travel.positionMs)}${this.travel.isLive ? ', live' : ''}: ${span?.headline ?? 'unknown'}`;
  }

  band(fromMs, toMs, width) {
    const x = this.scale(fromMs, toMs, width);
    return this.timeline.spans.map((span, i) => {
      const next = this.timeline.spans[i + 1];
      // Extend the earlier state to the next frame.
      const endMs = next && next.fromMs - span.toMs < 10000 ? next.fromMs : span.toMs;
      const [kind, height] = BANDS[span.health] ?? BANDS.DEGRADED;
      const start = x(Math.max(fromMs, span.fromMs));
      return s('rect', {
        class: `band ${kind}`, 'data-key': `b${span.fromMs}`, x: start.toFixed(1), y: BASE - height,
        width: Math.max(1, x(endMs) - start).toFixed(1), height });
    });
  }

  /** Outages, also those that were over before the next frame. */
  gaps(fromMs, toMs, width) {
    const x = this.scale(fromMs, toMs, width);
    return this.timeline.outages.filter((outage) => outage.fromMs + outage.durationMs >= fromMs && outage.fromMs <= toMs)
      .map((outage) => {
        const [kind, height] = outage.kind === 'SLOW' ? BANDS.DEGRADED : BANDS.NO_LEADER;
        const start = x(Math.max(fromMs, outage.fromMs));
        const end = x(Math.min(toMs, outage.fromMs + outage.durationMs));
        return s('rect', {
          class: `band ${kind}`, 'data-key': `o${outage.id}`, x: start.toFixed(1), y: BASE - height,
          width: Math.max(2, end - start).toFixed(1), height }, s('title', {}, outage.headline));
      });
  }

  marks(fromMs, toMs, width) {
    const x = this.scale(fromMs, toMs, width);
    return this.timeline.events.filter((event) => event.timeMs >= fromMs && event.timeMs <= toMs)
      .slice(-MARKS_MAX)
      .map((event) => {
        const { kind, text } = eventWords(event);
        return s('rect', {
          class: `tick-mark ${kind}`, 'data-key': `e${event.sequence}`, x: (x(event.timeMs) - 1).toFixed(1),
          y: 1, width: 2, height: 7 }, s('title', {}, `${moment(event.timeMs)}: ${text}`));
      });
  }

  scale(fromMs, toMs, width) {
    const usable = width - 2 * INSET;
    return (timeMs) => INSET + ((timeMs - fromMs) / Math.max(1, toMs - fromMs)) * usable;
  }
}
