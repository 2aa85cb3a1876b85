// The Metrics tab.

import { charts, layout, LEFT } from './charts.js';
import { byId, h, show } from './dom.js';
import { duration } from './format.js';
import { Polled } from './polled.js';
import { href, route } from './route.js';
import { when, zone, zoneName } from './time.js';
import { writePath } from './writepath.js';

const RANGES = { '5m': ['5 min', 2000], '1h': ['1 h', 15000], '24h': ['24 h', 60000] };
const WIDTH_DEFAULT = 300;

export class Metrics {
  constructor(page) {
    this.page = page;
    this.series = new Polled(() => page.schedule());
    this.body = byId('charts');
    this.hoverMs = null;
    this.laidOut = null;
    this.zone = null;
    this.drawn = null;
    this.body.addEventListener('pointermove', (event) => this.hover(event));
    this.body.addEventListener('pointerleave', () => this.hover(null));
    this.body.addEventListener('click', () => this.hoverMs !== null && page.isRecorded(this.hoverMs) && page.travel.go(this.hoverMs));
  }

  hover(event) {
    const box = event?.target.closest('.chart > svg')?.getBoundingClientRect();
    const share = box ? (event.clientX - box.left - LEFT) / (box.width - LEFT) : -1;
    const { fromMs, toMs } = this.laidOut?.data ?? {};
    this.hoverMs = share >= 0 ? Math.round(fromMs + share * (toMs - fromMs)) : null;
    this.page.schedule();
  }

  draw(frame) {
    const { bundle } = this.page;
    const ranges = Object.keys(RANGES).filter((name) => !bundle || bundle.series[name]);
    const range = ranges.find((name) => name === route().range) ?? ranges[0];
    show(byId('ranges'), ranges.map((name) => h('a', { href: href({ range: name }), 'aria-current': name === range && 'true' }, RANGES[name][0])));
    show(byId('writes-body'), writePath(frame));
    const { answer, problem } = bundle ? { answer: bundle.series[range], problem: null } : this.series.poll('series', { range }, RANGES[range][1]);
    if (answer) {
      this.drawCharts(answer);
    }
    const timeMs = this.hoverMs ?? this.page.travel.atMs;
    byId('charts-about').textContent = problem ? `The charts cannot be loaded: ${problem}` : !answer ? 'Loading'
      : timeMs !== null ? `Values at ${when(timeMs)}`
        : `Peak per ${duration(answer.stepMs)}; times in ${zoneName(answer.toMs)}. Dotted lines mark leader changes.`;
  }

  drawCharts(data) {
    const { travel, timeline } = this.page;
    const width = Math.floor(this.body.querySelector('.chart > svg')?.clientWidth ?? 0);
    if (width === 0) {
      // The first drawing provides the width.
      this.page.schedule();
    }
    if (this.laidOut?.data !== data || this.laidOut.width !== width || this.zone !== zone()) {
      Object.assign(this, { laidOut: layout(data, width || WIDTH_DEFAULT), zone: zone(), drawn: null });
    }
    const key = `${this.hoverMs} ${travel.atMs}`;
    if (key !== this.drawn) {
      this.drawn = key;
      const changes = timeline.events.filter((event) => event.type === 'LEADER_READY').map((event) => [event.timeMs, 'event-mark']);
      show(this.body, charts(this.laidOut, [...changes, [travel.atMs, 'moment-mark'], [this.hoverMs, 'hover-mark']],
        this.hoverMs ?? travel.atMs ?? data.toMs));
    }
  }
}
