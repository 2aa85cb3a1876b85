// The Incidents and Events tabs of a host's page.

import { byId, h, show, table } from './dom.js';
import { eventList, timestamp } from './eventlog.js';
import { duration } from './format.js';
import { Polled } from './polled.js';
import { bindFilters } from './route.js';
import { when } from './time.js';

const REFRESH_MS = 2000;

/** Each type's label and colour. */
const TYPES = {
  NODE_DOWN: ['Down', 'bad'], NODE_UP: ['Up', 'ok'], NODE_STOPPING: ['Stopping', 'note'], NODE_ADDED: ['Added', 'role'], NODE_REMOVED: ['Removed', 'role'],
  REPLICAS_NO_LEADER: ['No leader', 'bad'], REPLICAS_FAILED: ['Failed', 'bad'], REPLICAS_RECOVERED: ['Recovered', 'ok'],
  ALARM_RAISED: ['Alarm', 'bad'], ALARM_CLEARED: ['Cleared', 'ok'], OPERATION_STARTED: ['Operation', 'role'], OPERATION_ENDED: ['Operation', 'note'],
  OPERATION_PAUSED: ['Paused', 'bad'],
};

export function incidentsCard({ answer, problem }) {
  const outages = answer?.outages;
  return [
    h('h2', {}, 'Node outages'),
    problem && h('p', { class: 'problem' }, problem),
    outages?.length === 0 && h('p', { class: 'empty muted' }, 'No incidents. A report appears here when a node with replicas is down or paused.'),
    outages?.length > 0
      && table('Outages, ongoing ones first', [['Start'], ['Duration', 'number'], ['Summary', 'wrap']],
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
    this.filters = bindFilters({ search: byId('host-events-search') }, () => page.schedule());
  }

  draw() {
    const { answer, problem } = this.events.poll('events', {}, REFRESH_MS);
    const search = (this.filters().search ?? '').trim().toLowerCase();
    show(byId('host-events'),
      problem && h('p', { class: 'problem' }, problem),
      answer && eventList(answer.events.filter(({ text }) => text.toLowerCase().includes(search)).reverse(), answer.events.length, row,
        `of the cluster, as seen from ${answer.source}`),
      answer && h('p', { class: 'source muted' }, 'The events of a group are on its page.'));
  }
}
