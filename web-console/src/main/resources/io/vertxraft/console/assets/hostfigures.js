// The key figures of a host's page. Their trends begin when the page is opened.

import { h } from './dom.js';
import { note, sparkline, tile } from './figures.js';
import { count } from './format.js';

const SAMPLES_MAX = 150;

export class HostFigures {
  /** @param stepMs the usual time between two samples */
  constructor(stepMs) {
    this.stepMs = stepMs;
    this.samples = [];
  }

  add({ timeMs, entriesPerSecond, availability }) {
    if (timeMs !== this.samples.at(-1)?.timeMs) {
      this.samples = [...this.samples, { timeMs, entries: entriesPerSecond, unavailable: availability.unavailable }].slice(-SAMPLES_MAX);
    }
  }

  trend(name, least) {
    const times = this.samples.map(({ timeMs }) => timeMs);
    const series = [{ name, max: this.samples.map((sample) => sample[name]) }];
    return sparkline({ times, stepMs: this.stepMs, series }, name, times.at(-1) + this.stepMs, least);
  }

  tiles({ nodes, total, states, entriesPerSecond, availability: { unavailable, unknown, faultTolerance } }) {
    return [
      tile('nodes', '#host-nodes', 'Nodes up', `${count(nodes.filter((node) => node.up).length)} of ${count(nodes.length)}`,
        Number.isFinite(faultTolerance) && note(`Fault tolerance: ${faultTolerance}`)),
      tile('groups', '#host-groups', 'Groups', count(total), note(`${count(states.QUIESCENT)} quiescent`)),
      tile('unavailable', '#host-groups', 'Unavailable groups',
        [count(unavailable), unknown > 0 && h('small', {}, ` + ${count(unknown)} unknown`)], this.trend('unavailable', 1)),
      tile('entries', '#host-map', 'Committed entries/s', count(entriesPerSecond), this.trend('entries', 10)),
    ];
  }
}
