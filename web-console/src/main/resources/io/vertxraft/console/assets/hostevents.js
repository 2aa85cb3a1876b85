// The Incidents and Events tabs of a host's page.

import { byId, h, show, table } from './dom.js';
import { timestamp } from './eventlog.js';
import { count, duration } from './format.js';
import { Polled } from './polled.js';
import { when } from './time.js';

const REFRESH_MS = 2000;
const SHOWN_MAX = 200;

/** Each type's label and colour. */
const TYPES = {
  NODE_DOWN: ['Down', 'bad'], NODE_UP: ['Up', 'ok'], NODE_STOPPING: ['Stopping', 'note'], NODE_ADDED: ['Added', 'role'], NODE_REMOVED: ['Removed', 'role'],
  REPLICAS_NO_LEADER: ['No leader', 'bad'], REPLICAS_FAILED: ['Failed', 'bad'], REPLICAS_RECOVERED: ['Recovered', 'ok'],
  ALARM_RAISED: ['Alarm', 'bad'], ALARM_CLEARED: ['Cleared', 'ok'], OPERATION_STARTED: ['Operation', 'role'], OPERATION_ENDED: ['Operation', 'note'],
  OPERATION_PAUSED: ['Paused', 'bad'],
};

export function incidentsCard(outages) {
  return [
    h('h2', {}, 'Node outages'),
    outages.length === 0 ? h('p', { class: 'empty muted' }, 'No incidents. A report appears here when a node with replicas is down.')
      : table('Outages, ongoing ones first', [['Start'], ['Duration', 'number'], ['Summary', 'wrap']],
        outages.map((outage) => ({ key: outage.id, cells: [when(outage.fromMs), duration(outage.durationMs), outage.headline] }))),
  ];
}

function row({ sequence, timeMs, type, text }) {
  const [word, kind] = TYPES[type] ?? [type, 'note'];
  return h('li', { 'data-key': String(sequence) }, timestamp(timeMs, false), h('span', { class: `tag ${kind}` }, word), h('span', { class: 'what' }, text));
}

export class HostEvents {
  constructor(page) {
    this.events = new Polled(() => page.schedule());
    byId('host-events-search').addEventListener('input', () => page.schedule());
  }

  draw() {
    const { answer, problem } = this.events.poll('events', {}, REFRESH_MS);
    const search = byId('host-events-search').value.trim().toLowerCase();
    const all = answer?.events ?? [];
    const chosen = all.filter(({ text }) => text.toLowerCase().includes(search)).toReversed().slice(0, SHOWN_MAX);
    show(byId('host-events'),
      problem && h('p', { class: 'problem' }, problem),
      chosen.length > 0 && h('ol', { class: 'events', 'aria-label': 'Events, newest first' }, chosen.map(row)),
      answer && chosen.length === 0
        && h('p', { class: 'empty muted' }, all.length === 0 ? 'No events since the console started.' : 'No event matches the filter.'),
      answer && h('p', { class: 'source muted' },
        `${count(chosen.length)} of ${count(all.length)} events, as seen from ${answer.source}. The events of a group are on its page.`));
  }
}
