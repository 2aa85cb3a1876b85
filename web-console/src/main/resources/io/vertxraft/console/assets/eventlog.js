// The event list, newest first, with a filter and search.

import { byId, h, show } from './dom.js';
import { count, duration, plural } from './format.js';
import { rove } from './rove.js';
import { bindFilters } from './route.js';
import { clock, zone } from './time.js';

const SHOWN_MAX = 200;
/** Half the default election timeout. A shorter pause causes no election. */
const LONG_PAUSE_MS = 500;

/** Each type's label, colour and filter category. */
const TYPES = {
  STARTED: ['Started', 'note', 'members'],
  READY: ['Ready', 'ok', 'members'],
  STOPPED: ['Stopped', 'note', 'members'],
  MEMBERSHIP_CHANGED: ['Members', 'role', 'members'],
  MEMBERSHIP_WAITS: ['Members', 'note', 'members'],
  MEMBER_REMOVED: ['Removed', 'role', 'members'],
  READ_ONLY_CHANGED: ['Mode', 'role', 'members'],
  ROWS_CHANGED: ['Rows', 'role', 'members'],
  ROLE_CHANGED: ['Role', 'role', 'leader'],
  LEADER_CHANGED: ['Leader', 'lead', 'leader'],
  LEADER_READY: ['Leader', 'ok', 'leader'],
  TRANSFER_ENDED: ['Transfer', 'role', 'leader'],
  VOTED: ['Vote', 'role', 'leader'],
  PAUSED: ['Pause', 'bad', 'trouble'],
  STAGE_SLOW: ['Slow', 'bad', 'trouble'],
  STAGE_NORMAL: ['Normal', 'ok', 'trouble'],
  COMMANDS_DELAYED: ['Writes', 'role', 'trouble'],
  DAMAGE_FOUND: ['Corrupt', 'bad', 'trouble'],
  DAMAGE_HEALED: ['Repaired', 'ok', 'trouble'],
  ROOM_CHANGED: ['Disk', 'role', 'trouble'],
  FAULT: ['Fault', 'bad', 'trouble'],
  ALARM_RAISED: ['Alarm', 'bad', 'trouble'],
  ALARM_CLEARED: ['Cleared', 'ok', 'trouble'],
  FOLLOWER_CHANGED: ['Follower', 'note', 'data'],
  SNAPSHOT_SAVED: ['Snapshot', 'ok', 'data'],
  SNAPSHOT_FAILED: ['Snapshot', 'bad', 'trouble'],
  SNAPSHOT_DOWNLOADING: ['Snapshot', 'role', 'data'],
  SNAPSHOT_INSTALLED: ['Snapshot', 'ok', 'data'],
  LOG_COMPACTED: ['Log', 'note', 'data'],
};

const ROLES = {
  LEADER: (event) => `${event.nodeId} won the election of term ${event.term}`,
  FOLLOWER: (event) => `${event.nodeId} became a follower in term ${event.term}`,
  CANDIDATE: (event) => `${event.nodeId} requested votes in term ${event.term}`,
  PRE_CANDIDATE: (event) => `${event.nodeId} started a pre-vote for term ${event.term + 1}`,
};

const STAGES = { NODE: 'The queue', LOG: 'The disk', STATE_MACHINE: 'The state machine' };

const PAUSE_REASONS = {
  COLLECTOR: 'garbage collection',
  CPU: 'CPU starvation',
  STOPPED: 'suspended by a signal, a debugger or the hypervisor',
  EVENT_LOOP: 'blocked event loop',
  SLEPT: 'system sleep',
  UNKNOWN: 'unknown cause',
};

function paused({ nodeId, durationMs, details }) {
  if (details?.count > 1) {
    return `${nodeId} was paused ${count(details.count)} times, for ${duration(durationMs)} in total`;
  }
  return `${nodeId} was paused${durationMs > 0 ? ` for ${duration(durationMs)}` : ''}`;
}

const of = (event, word) => (event.peerId ? ` ${word} ${event.peerId}` : '');

const WORDS = {
  STARTED: (event) => `${event.nodeId} started`,
  READY: (event) => `${event.nodeId} recovered its state and is ready`,
  STOPPED: (event) => `${event.nodeId} was closed`,
  MEMBERSHIP_CHANGED: (event) => `The membership changed${event.peerId ? `: ${event.peerId}` : ''}`,
  MEMBERSHIP_WAITS: (event) => `The membership change on ${event.nodeId} is waiting`,
  MEMBER_REMOVED: (event) => `${event.nodeId} was removed from the group`,
  READ_ONLY_CHANGED: (event) => `Read-only mode was turned ${event.details?.readOnly ? 'on' : 'off'} through ${event.nodeId}`,
  ROWS_CHANGED: (event) => `An operator changed rows through ${event.nodeId}`,
  ROLE_CHANGED: (event) => (ROLES[event.role] ?? ROLES.FOLLOWER)(event),
  LEADER_CHANGED: (event) => (!event.leaderId ? `${event.nodeId} lost its leader`
    : event.leaderId === event.nodeId ? `${event.nodeId} leads term ${event.term}`
      : `${event.nodeId} learned that ${event.leaderId} leads term ${event.term}`),
  LEADER_READY: (event) => `${event.nodeId} became ready as leader of term ${event.term}`,
  TRANSFER_ENDED: (event) => `${event.nodeId} could not transfer leadership${of(event, 'to')} and remains the leader`,
  VOTED: (event) => `${event.nodeId} voted for ${event.peerId === event.nodeId ? 'itself' : event.peerId} in term ${event.term}`,
  PAUSED: (event) => paused(event),
  STAGE_SLOW: (event) => `${STAGES[event.details?.stage] ?? 'A stage'} of ${event.nodeId} became slow`,
  STAGE_NORMAL: (event) => `${STAGES[event.details?.stage] ?? 'A stage'} of ${event.nodeId} is back to normal speed`,
  COMMANDS_DELAYED: (event) => `Writes through ${event.nodeId} had to wait for a leader`,
  DAMAGE_FOUND: (event) => `${event.peerId ?? event.nodeId} lost entries`,
  DAMAGE_HEALED: (event) => `${event.peerId ?? event.nodeId} has all its entries again`,
  ROOM_CHANGED: (event) => `The free disk space of ${event.nodeId} changed`,
  FAULT: (event) => `${event.nodeId} has a fault`,
  ALARM_RAISED: (event) => `${event.nodeId} raised an alarm${of(event, 'about')}`,
  ALARM_CLEARED: (event) => `${event.nodeId}'s alarm${of(event, 'about')} cleared`,
  FOLLOWER_CHANGED: (event) => `${event.nodeId} changed the replication mode of ${event.peerId ?? 'a follower'}`,
  SNAPSHOT_SAVED: (event) => `${event.nodeId} saved a snapshot`,
  SNAPSHOT_FAILED: (event) => `${event.nodeId} failed to save, download or read a snapshot`,
  SNAPSHOT_DOWNLOADING: (event) => `${event.nodeId} started downloading a snapshot${of(event, 'from')}`,
  SNAPSHOT_INSTALLED: (event) => `${event.nodeId} installed a snapshot${of(event, 'of')}`,
  LOG_COMPACTED: (event) => `${event.nodeId} compacted its log`,
};

function words(event) {
  return WORDS[event.type]?.(event) ?? `${event.nodeId}: ${event.type}`;
}

/** Whether an event reports only short pauses. */
export function isShortPause(event) {
  return event.type === 'PAUSED' && (event.details?.longestMs ?? event.durationMs) < LONG_PAUSE_MS;
}

function colour(event) {
  return isShortPause(event) ? 'note' : TYPES[event.type]?.[1] ?? 'note';
}

/** The text below the description. The cause of a pause would repeat its duration. */
function detail(event) {
  return (event.type === 'PAUSED' && PAUSE_REASONS[event.details?.reason]) || event.cause;
}

/** An event's colour and description. */
export function eventWords(event) {
  return { kind: colour(event), text: words(event) };
}

/** A timestamp, which opens the status at that time if `isLinked`. */
export function timestamp(timeMs, isLinked) {
  return isLinked
    ? h('button', { class: 'link when', type: 'button', 'data-act': 'go', 'data-at': timeMs, title: 'Show the status at that time' }, clock(timeMs))
    : h('span', { class: 'when' }, clock(timeMs));
}

export function eventRow(event, isLinked) {
  const word = TYPES[event.type]?.[0] ?? event.type;
  return h('li', { 'data-key': String(event.sequence) },
    timestamp(event.timeMs, isLinked),
    h('span', { class: `tag ${colour(event)}` }, word),
    h('span', { class: 'what' }, words(event), detail(event) && h('span', { class: 'cause muted' }, detail(event))));
}

/** Whether an event matches the filter: a category, 'all', or 'main' for everything except 'data'. */
export function isOfKind(event, kind) {
  const own = TYPES[event.type]?.[2] ?? 'trouble';
  return kind === 'all' || (kind === 'main' ? own !== 'data' : own === kind);
}

/**
 * The newest of the events that match a filter, or why there are none.
 *
 * @param matching newest first
 * @param total the number of events that were searched
 * @param source ends the line below the list, such as "of n1"
 */
export function eventList(matching, total, row, source) {
  const cut = matching.length > SHOWN_MAX ? ` The newest ${SHOWN_MAX} are shown.` : '';
  return [
    matching.length === 0
      ? h('p', { class: 'empty muted' }, total === 0 ? 'No events since the console started.' : 'No event matches the filter.')
      : h('ol', { class: 'events', 'aria-label': 'Events, newest first' }, matching.slice(0, SHOWN_MAX).map(row)),
    h('p', { class: 'source muted' }, `${count(matching.length)} of ${plural(total, 'event', 'events')} ${source}.${cut}`),
  ];
}

export class EventLog {
  constructor(page) {
    this.page = page;
    this.drawn = null;
    this.mark = rove(byId('events-body'), 'button.when');
    this.filters = bindFilters({ kind: byId('events-kind'), search: byId('events-search') }, () => page.schedule());
  }

  draw(frame) {
    const { recording, timeline, travel } = this.page;
    const { kind = 'main', search: typed = '' } = this.filters();
    const search = typed.trim().toLowerCase();
    const gap = recording.gap();
    const events = timeline.eventsUntil(travel.isLive ? Infinity : frame.timeMs);
    const isLinked = (event) => this.page.isRecorded(event.timeMs);
    // The list is long and rarely changes.
    const key = [frame.seenFrom, events.length, events[0]?.sequence, events.at(-1)?.sequence,
      events.filter(isLinked).length, kind, zone(), search, gap].join(' ');
    if (key === this.drawn) {
      return;
    }
    this.drawn = key;
    const found = events.filter((event) => `${words(event)} ${detail(event) ?? ''} ${event.cause ?? ''}`.toLowerCase().includes(search));
    const chosen = found.filter((event) => isOfKind(event, kind));
    const others = search === '' ? 0 : found.length - chosen.length;
    const whose = new Set(events.map((event) => event.nodeId)).size > 1 ? 'all members' : frame.seenFrom;
    const limit = timeline.events.length < timeline.eventsMax ? '' : `. Older events are not searched (eventsMax=${timeline.eventsMax})`;
    show(byId('events-body'),
      gap && h('p', { class: 'problem', 'data-key': 'gap' }, `Older events are not loaded yet: ${gap}.`),
      others > 0 && h('p', { class: 'strip', 'data-key': 'others' }, `Select “All” to see ${plural(others, 'match', 'matches')} of other kinds.`),
      eventList(chosen, events.length, (event) => eventRow(event, isLinked(event)), `of ${whose}${limit}`));
    this.mark();
  }
}
