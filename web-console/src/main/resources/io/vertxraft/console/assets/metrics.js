// The Metrics tab.

import { charts, layout, LEFT, SECTIONS } from './charts.js';
import { groupContainers } from './containers.js';
import { byId, h, show } from './dom.js';
import { duration } from './format.js';
import { Polled } from './polled.js';
import { href, route } from './route.js';
import { when, zone, zoneName } from './time.js';
import { writePath } from './writepath.js';

const RANGES = { '5m': ['5 min', 2000], '1h': ['1 h', 15000], '24h': ['24 h', 60000] };
const WIDTH_DEFAULT = 300;

/** The charts of a page, with their choice of range. */
export class ChartPanel {
  /** @param prefix of the ids of its elements */
  constructor(page, prefix, sections) {
    this.page = page;
    this.prefix = prefix;
    this.sections = sections;
    this.series = new Polled(() => page.schedule());
    this.body = byId(`${prefix}charts`);
    this.hoverMs = null;
    this.laidOut = null;
    this.zone = null;
    this.drawn = null;
    this.body.addEventListener('pointermove', (event) => this.hover(event));
    this.body.addEventListener('pointerleave', () => this.hover(null));
  }

  hover(event) {
    const box = event?.target.closest('.chart > svg')?.getBoundingClientRect();
    const share = box ? (event.clientX - box.left - LEFT) / (box.width - LEFT) : -1;
    const { fromMs, toMs } = this.laidOut?.data ?? {};
    this.hoverMs = share >= 0 ? Math.round(fromMs + share * (toMs - fromMs)) : null;
    this.page.schedule();
  }

  /**
   * @param marks the times of the dotted lines, and `meaning` what they mark
   * @param saved the series of a bundle, or null to fetch them
   * @param atMs the selected time, or null
   */
  draw({ marks, meaning, saved = null, atMs = null }) {
    const ranges = Object.keys(RANGES).filter((name) => !saved || saved[name]);
    const range = ranges.find((name) => name === route().filters.range) ?? ranges[0];
    show(byId(`${this.prefix}ranges`), ranges.map((name) => h('a', { href: href({ filters: { range: name } }), 'aria-current': name === range && 'true' }, RANGES[name][0])));
    const { answer, problem } = saved ? { answer: saved[range], problem: null } : this.series.poll('series', { range }, RANGES[range][1]);
    if (answer) {
      this.drawCharts(answer, marks, atMs);
    }
    const timeMs = this.hoverMs ?? atMs;
    byId(`${this.prefix}charts-about`).textContent = problem ? `The charts cannot be loaded: ${problem}` : !answer ? 'Loading'
      : timeMs !== null ? `Values at ${when(timeMs)}`
        : `Peak per ${duration(answer.stepMs)}; times in ${zoneName(answer.toMs)}. Dotted lines mark ${meaning}.`;
  }

  drawCharts(data, marks, atMs) {
    const width = Math.floor(this.body.querySelector('.chart > svg')?.clientWidth ?? 0);
    if (width === 0) {
      // The first drawing provides the width.
      this.page.schedule();
    }
    if (this.laidOut?.data !== data || this.laidOut.width !== width || this.zone !== zone()) {
      Object.assign(this, { laidOut: layout(data, width || WIDTH_DEFAULT, this.sections), zone: zone(), drawn: null });
    }
    const key = `${this.hoverMs} ${atMs}`;
    if (key !== this.drawn) {
      this.drawn = key;
      show(this.body, charts(this.laidOut, [...marks.map((timeMs) => [timeMs, 'event-mark']), [atMs, 'moment-mark'], [this.hoverMs, 'hover-mark']],
        this.hoverMs ?? atMs ?? data.toMs));
    }
  }
}

export class Metrics {
  constructor(page) {
    this.page = page;
    const panel = new ChartPanel(page, '', SECTIONS);
    panel.body.addEventListener('click', () => panel.hoverMs !== null && page.isRecorded(panel.hoverMs) && page.travel.go(panel.hoverMs));
    this.panel = panel;
  }

  draw(frame) {
    const { bundle, timeline, travel } = this.page;
    const containers = groupContainers(frame);
    byId('containers').hidden = !containers;
    show(byId('containers-body'), containers);
    show(byId('writes-body'), writePath(frame));
    const marks = timeline.events.filter((event) => event.type === 'LEADER_READY').map((event) => event.timeMs);
    this.panel.draw({ marks, meaning: 'leader changes', saved: bundle?.series, atMs: travel.atMs });
  }
}
