// The list of a process's groups, unhealthy ones first. It is fetched one page at a time.

import { sign } from './banner.js';
import { h, show, table } from './dom.js';
import { ago, count, pagePlace, plural } from './format.js';
import { Polled } from './polled.js';
import { bindFilters } from './route.js';

const PAGE = 50;
const REFRESH_MS = 2000;
const COLUMNS = [
  ['Group'], ['Health'], ['Summary', 'wrap'], ['Local role'], ['Leader'], ['Term', 'number'], ['Commit', 'number'], ['Not applied', 'number'],
];

const HEALTH = { HEALTHY: ['Healthy', 'ok'], DEGRADED: ['Degraded', 'warning'], NO_LEADER: ['No leader', 'critical'] };

function row(group) {
  const [word, kind] = HEALTH[group.health] ?? [group.health, 'warning'];
  return {
    key: group.groupId,
    cells: [
      h('a', { href: relative(group.href) }, group.groupId),
      h('span', { class: `status ${kind}` }, sign(kind, 14), group.banner?.title ?? word),
      group.banner?.cause ?? group.headline,
      group.state === 'RUNNING' ? group.role?.toLowerCase().replaceAll('_', '-') : group.state?.toLowerCase(),
      group.leaderId ?? 'none',
      count(group.term),
      count(group.commitIndex),
      count(Math.max(0, group.commitIndex - group.appliedIndex)),
    ],
  };
}

/** Accepts only relative paths. */
function relative(href) {
  return /^[\w%~!$&'()*+,;=@.-]+(\/[\w%~!$&'()*+,;=@.-]*)*$/.test(href ?? '') ? href : null;
}

export class Groups {
  /** @param elements section, search, sort, counts, body, previous, next, place */
  constructor(elements, link) {
    this.elements = elements;
    this.link = link;
    this.offset = 0;
    /** Stays visible while the next page loads. */
    this.answer = null;
    this.polled = new Polled(() => requestAnimationFrame(() => this.read()));
    const { search, sort, previous, next } = elements;
    this.filters = bindFilters({ search, sort }, () => this.turn(0));
    previous.addEventListener('click', () => this.turn(Math.max(0, this.offset - PAGE)));
    next.addEventListener('click', () => this.turn(this.offset + PAGE));
    addEventListener('hashchange', () => this.turn(0));
  }

  turn(offset) {
    this.offset = offset;
    this.read();
  }

  /** Draws the list, and fetches it if that is due. */
  read() {
    const { search, sort } = this.elements;
    this.filters();
    const { answer, problem } = this.polled.poll('groups', { search: search.value.trim(), sort: sort.value, offset: this.offset, limit: PAGE }, REFRESH_MS);
    if (answer?.groups.length === 0 && this.offset > 0) {
      // The list has shrunk.
      this.turn(Math.max(0, Math.ceil(Math.min(answer.matching, this.offset) / PAGE) - 1) * PAGE);
    } else if (answer || problem) {
      this.answer = answer ?? this.answer;
      this.link(problem ? 'lost' : 'live');
      this.draw(problem);
    }
  }

  draw(problem) {
    const { body, counts, place, previous, next, section } = this.elements;
    section.classList.toggle('cut', problem !== null);
    const { answer } = this;
    if (!answer) {
      show(body, h('p', { class: 'problem' }, problem));
      return;
    }
    place.textContent = pagePlace(answer.offset, answer.groups.length, answer.matching);
    previous.disabled = answer.offset === 0;
    next.disabled = answer.offset + answer.groups.length >= answer.matching;
    show(counts, Object.entries(HEALTH).map(([health, [word, kind]]) =>
      h('li', { class: `status ${kind}`, 'data-key': health }, sign(kind, 14), `${count(answer.counts[health] ?? 0)} ${word.toLowerCase()}`)));
    show(body,
      problem && h('p', { class: 'problem' }, problem),
      answer.groups.length === 0 ? this.nothing() : table('Group list', COLUMNS, answer.groups.map(row)),
      h('p', { class: 'source muted' }, `${plural(answer.total, 'group', 'groups')}, sampled ${ago(answer.ageMs)}.`));
  }

  nothing() {
    const { search } = this.elements;
    return h('p', { class: 'empty muted' }, search.value.trim()
      ? `No group's name, leader or headline contains “${search.value.trim()}”.`
      : 'No group runs in this process yet.');
  }
}
