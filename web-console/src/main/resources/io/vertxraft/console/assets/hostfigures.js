// The key figures of a host's page, with their trends.

import { h } from './dom.js';
import { latencyTile, note, sparkline, tile } from './figures.js';
import { count } from './format.js';
import { Polled } from './polled.js';
import { href } from './route.js';

const NAMES = 'writesPerSecond,readsPerSecond,failuresPerSecond,commitP99Ms,unavailableGroups';
const REFRESH_MS = 2000;

export class HostFigures {
  constructor(page) {
    this.series = new Polled(() => page.schedule());
  }

  tiles({ nodes, total, states, summary, timeMs, availability: { unavailable, unknown, faultTolerance } }) {
    const data = this.series.poll('series', { names: NAMES }, REFRESH_MS).answer;
    const untilMs = data?.toMs ?? timeMs;
    const metrics = href({ tab: 'metrics' });
    const groups = tile('groups', href({}), 'Groups', count(total), note(`${count(states.QUIESCENT)} quiescent`));
    groups.firstChild.dataset.act = 'host-list';
    return [
      tile('nodes', href({ tab: 'incidents' }), 'Nodes up', `${count(nodes.filter((node) => node.up).length)} of ${count(nodes.length)}`,
        Number.isFinite(faultTolerance) && note(`Fault tolerance: ${faultTolerance}`)),
      groups,
      tile('unavailable', metrics, 'Unavailable groups',
        [count(unavailable), unknown > 0 && h('small', {}, ` + ${count(unknown)} unknown`)], sparkline(data, 'unavailableGroups', untilMs, 1)),
      tile('writes', metrics, 'Writes/s', count(summary.writesPerSecond), sparkline(data, 'writesPerSecond', untilMs, 10)),
      tile('reads', metrics, 'Reads/s', count(summary.readsPerSecond), sparkline(data, 'readsPerSecond', untilMs, 10)),
      tile('failures', metrics, 'Failed calls/s', count(summary.failuresPerSecond), sparkline(data, 'failuresPerSecond', untilMs, 10)),
      latencyTile(summary, data, untilMs),
    ];
  }
}
