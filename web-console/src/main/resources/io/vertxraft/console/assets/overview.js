// The Overview tab: key figures, nodes, alerts, recent events and the compact topology.

import { kindOf, sign } from './banner.js';
import { byId, h, show } from './dom.js';
import { eventRow, isOfKind, isShortPause } from './eventlog.js';
import { figures, SPARKLINES } from './figures.js';
import { ago } from './format.js';
import { compactGraph, LEGEND } from './graph.js';
import { nodeTable } from './nodes.js';
import { Polled } from './polled.js';
import { href } from './route.js';
import { rove } from './rove.js';

const SPARKLINES_MS = 2000;
/** The heights in overview.css of an event, and of the rest of its card. */
const EVENT_PX = 30;
const CARD_PX = 56;

function alertRow(alert) {
  const kind = kindOf(alert.severity);
  const line = [sign(kind, 16), h('span', { class: 'hidden-text' }, `${kind}: `), h('span', {}, alert.text)];
  const evidence = (alert.evidence ?? []).map(({ source, ageMs, fact }) => h('li', {}, h('b', {}, source), `, ${ago(ageMs)}: ${fact}`));
  // Figures change with each frame, and an open row must stay open.
  return h('li', { class: 'alert', 'data-key': alert.text.replace(/\b\d[\d.,]*( ?(ms|s|min|h|d)\b)?/g, '#') },
    evidence.length === 0 ? h('p', { class: 'alert-line' }, line)
      : h('details', {}, h('summary', { class: 'alert-line' }, line), h('ul', { class: 'evidence muted' }, evidence)));
}

/** Whether an event is the same as the one above it, from another reporter. */
function repeats(event, above) {
  return event.type === above?.type && event.peerId === above.peerId && event.nodeId !== above.nodeId
    && (event.type === 'MEMBERSHIP_CHANGED' ? event.cause === above.cause : event.type.startsWith('ALARM_') && Boolean(event.peerId));
}

export class Overview {
  constructor(page) {
    this.page = page;
    this.series = new Polled(() => page.schedule());
    this.markNodes = rove(byId('topology-body'), '.node');
    byId('topology-legend').textContent = LEGEND;
  }

  draw(frame) {
    const { bundle, outages } = this.page;
    const data = bundle ? bundle.series['5m'] : this.series.poll('series', { range: '5m', names: SPARKLINES }, SPARKLINES_MS).answer;
    show(byId('figures'), figures(frame, data, outages.all.find((outage) => outage.fromMs <= frame.timeMs)));
    show(byId('nodes'), nodeTable(frame));
    // Warnings have their own strip above the banner.
    const alerts = (frame.alerts ?? []).filter((alert) => !frame.warnings?.some((warning) => alert.text.includes(warning.text)));
    byId('alerts-title').textContent = alerts.length > 0 ? `Alerts (${alerts.length})` : 'Alerts';
    show(byId('alerts-body'), alerts.length > 0 ? h('ul', {}, alerts.map(alertRow))
      : h('p', { class: 'all-clear muted' }, sign('ok', 16), 'No active alerts'));
    this.drawEvents(frame);
    const place = byId('topology-body');
    show(place, place.clientWidth > 0 && compactGraph(frame, place.clientWidth, place.clientHeight));
    this.markNodes();
  }

  drawEvents(frame) {
    const { timeline, travel } = this.page;
    const rows = Math.floor((byId('recent').clientHeight - CARD_PX) / EVENT_PX);
    const events = timeline.eventsUntil(travel.isLive ? Infinity : frame.timeMs)
      .filter((event) => isOfKind(event, 'main') && !isShortPause(event))
      .sort((a, b) => b.timeMs - a.timeMs).filter((event, i, all) => !repeats(event, all[i - 1])).slice(0, rows);
    show(byId('recent'), rows > 0 && h('div', { class: 'card' },
      h('div', { class: 'card-head' }, h('h2', {}, 'Recent events'), h('a', { href: href({ tab: 'events' }) }, 'All events')),
      h('ol', { class: 'events' }, events.map((event) => eventRow(event, false)))));
  }
}
