// The groups of a host's cluster, worst first. The server filters them, and only one page is fetched and drawn.

import { sign } from './banner.js';
import { byId, h, show, table } from './dom.js';
import { count, pagePlace } from './format.js';
import { menuButton } from './menu.js';
import { Polled } from './polled.js';
import { bindFilters, replaceRoute, route } from './route.js';
import { roveRows } from './rove.js';

const PAGE = 50;
const REFRESH_MS = 2000;
const TYPING_MS = 250;
const COLUMNS = [['Group'], ['State'], ['Leader'], ['Replicas', 'wrap'], ['Term', 'number'], ['Commit', 'number'], ['Summary', 'wrap']];

export const STATES = {
  FAILED: ['Failed', 'critical'], NO_LEADER: ['No leader', 'critical'], DEGRADED: ['Degraded', 'warning'], STOPPED: ['Stopped', 'warning'],
  MOVING: ['Moving', 'ok'], ACTIVE: ['Active', 'ok'], QUIESCENT: ['Quiescent', 'ok'],
};

/** The query of each filter that stands among the states, although it applies to groups in any state. */
const TRAITS = { READ_ONLY: { readOnly: true }, FRAGILE: { fragile: true } };

/** The class of a group's sign. A fragile group is not green. */
export function kindOfGroup({ state, fragile }) {
  return fragile && STATES[state][1] === 'ok' ? 'warning' : STATES[state][1];
}

const membersOf = (group) => [...group.voters, ...group.learners];

export class HostGroups {
  constructor(page) {
    this.page = page;
    this.polled = new Polled(() => page.schedule());
    /** The filters for which the cursors are valid, as JSON. */
    this.query = null;
    /** The cursors of the pages before and including the shown one. */
    this.cursors = [null];
    /** Stays visible while the next page loads. */
    this.answer = null;
    this.timer = 0;
    this.mark = roveRows(byId('host-body'));
    this.filters = bindFilters({ search: byId('host-search'), node: byId('host-node'), sort: byId('host-sort') }, () => {
      clearTimeout(this.timer);
      this.timer = setTimeout(() => page.schedule(), TYPING_MS);
    });
    byId('host-previous').addEventListener('click', () => this.turn(this.cursors.slice(0, -1)));
    byId('host-next').addEventListener('click', () => this.turn([...this.cursors, this.answer.next]));
  }

  get state() {
    const { state } = route().filters;
    return Object.hasOwn({ ...STATES, ...TRAITS }, state) ? state : '';
  }

  showState(state) {
    replaceRoute({ filters: { state: state !== this.state && state } });
    this.draw();
  }

  /** Lists the groups of a node that are in a state. */
  showShare(node, state) {
    replaceRoute({ filters: { search: null, node, state } });
    this.draw();
    byId('host-groups').scrollIntoView();
  }

  /** Turns the page, unless the shown one is about to be replaced. */
  turn(cursors) {
    if (this.polled.answer) {
      this.cursors = cursors;
      this.draw();
    }
  }

  /** Fetches the page, or an earlier one if the list has shrunk. */
  poll() {
    this.filters();
    const query = {
      search: byId('host-search').value.trim(), node: byId('host-node').value, sort: byId('host-sort').value,
      ...TRAITS[this.state] ?? { state: this.state },
    };
    if (JSON.stringify(query) !== this.query) {
      Object.assign(this, { query: JSON.stringify(query), cursors: [null] });
    }
    const { answer } = this.polled.poll('groups', { ...query, after: this.cursors.at(-1), limit: PAGE }, REFRESH_MS);
    if (answer) {
      // A cursor has no position. The groups before it may have gone, so count from the end if that is known.
      const before = answer.matching - answer.groups.length;
      const first = answer.next === null ? before : Math.min((this.cursors.length - 1) * PAGE, before - 1);
      if (this.cursors.length > 1 && (answer.groups.length === 0 || first === 0)) {
        this.cursors.pop();
        return this.poll();
      }
      this.answer = { ...answer, first };
    }
    return this.polled;
  }

  /** The group's page on a node that has a replica, preferably the leader. */
  remoteLink(group) {
    const nodeId = [group.leaderId, ...membersOf(group)].find((id) => this.page.consoleOf(id));
    return nodeId && { nodeId, url: `${this.page.consoleOf(nodeId)}groups/${encodeURIComponent(group.groupId)}/` };
  }

  name(group) {
    if (group.href) {
      return h('a', { href: `groups/${encodeURIComponent(group.groupId)}/` }, group.groupId);
    }
    const remote = this.remoteLink(group);
    return remote ? h('a', { href: remote.url }, group.groupId, h('small', { class: 'muted' }, ` on ${remote.nodeId}`))
      : h('span', { title: membersOf(group).length > 0 && `Its page is on the consoles of ${membersOf(group).join(', ')}.` }, group.groupId);
  }

  row(group, canAct) {
    const { groupId } = group;
    const [word] = STATES[group.state];
    const kind = kindOfGroup(group);
    return {
      key: groupId,
      cells: [
        this.name(group), h('span', { class: `status ${kind}` }, sign(kind, 14), word), group.leaderId ?? 'none',
        [...group.voters, ...group.learners.map((id) => `${id} (learner)`)].join(', ') || 'unknown',
        ...[group.term, group.commitIndex].map((number) => count(group.term > 0 ? number : null)),
        group.headline,
        ...canAct ? [menuButton(`Actions for group ${groupId}`, { 'data-act': 'host-group-menu', 'data-group': groupId })] : [],
      ],
    };
  }

  /** The menu of a row. Stopping and starting concern the replica of the node that serves the page. */
  items(groupId) {
    const { actions, capabilities: { nodeId }, newest } = this.page;
    const group = this.answer.groups.find((known) => known.groupId === groupId);
    const members = membersOf(group);
    const others = (newest?.nodes ?? []).map((node) => node.nodeId).filter((id) => !group.voters.includes(id));
    const local = (name, verb) => members.includes(nodeId) && actions.item(name, { group: groupId, node: nodeId }, `${verb} replica on ${nodeId}`);
    return [
      actions.item('move-replica', { group: groupId }, null, { from: members, to: others }),
      group.href && local('stop-replica', 'Stop'),
      (!group.href || group.state === 'FAILED') && local('start-replica', 'Start'),
      actions.item('set-replica-count', { group: groupId }),
      actions.item('destroy-group', { group: groupId }),
    ];
  }

  drawFilters({ states, total }) {
    const button = (state, ...content) => h('button', {
      class: 'button', type: 'button', 'data-key': state || 'all', 'data-act': 'host-state', 'data-state': state,
      'aria-pressed': String(state === this.state) }, content);
    const trait = (state, word, groups, icon) => (groups > 0 || this.state === state) && button(state, icon, `${word} ${count(groups)}`);
    const { newest } = this.page;
    show(byId('host-states'), button('', `All ${count(total)}`), Object.entries(STATES).map(([state, [word, kind]]) =>
      button(state, states[state] > 0 && sign(kind, 14), `${word} ${count(states[state])}`)),
    trait('FRAGILE', 'Fragile', newest?.fragile ?? 0, sign('warning', 14)), trait('READ_ONLY', 'Read-only', newest?.availability.readOnly ?? 0));
  }

  drawPager({ first, groups, matching, next }) {
    const [back, on] = [byId('host-previous'), byId('host-next')];
    const focused = document.activeElement;
    const place = pagePlace(first, groups.length, matching);
    if (byId('host-place').textContent !== place) {
      byId('host-place').textContent = place;
    }
    back.disabled = this.cursors.length === 1;
    on.disabled = next === null;
    // A disabled button would drop the focus.
    if ((focused === back || focused === on) && focused.matches(':disabled')) {
      (focused === back ? on : back).focus();
    }
  }

  draw() {
    const { page } = this;
    show(byId('host-node'), h('option', { value: '' }, 'Any'),
      page.newest.nodes.map(({ nodeId }) => h('option', { value: nodeId, 'data-key': nodeId }, nodeId)));
    const { problem } = this.poll();
    const { answer } = this;
    const canAct = page.capabilities.actions.length > 0;
    show(byId('host-create'), page.actions.button('create-group'));
    show(byId('host-body'),
      problem && h('p', { class: 'problem' }, problem),
      answer?.unreachable.length > 0
        && h('p', { class: 'source muted', 'data-key': 'unreachable' }, `No answer from ${answer.unreachable.join(', ')}: groups without a replica elsewhere may be missing.`),
      answer?.groups.length === 0 && h('p', { class: 'empty muted' }, 'No groups to show.'),
      answer?.groups.length > 0 && table('Group list', canAct ? [...COLUMNS, ['Actions', 'row-menu']] : COLUMNS,
        answer.groups.map((group) => this.row(group, canAct))));
    if (answer) {
      this.drawFilters(answer);
      this.drawPager(answer);
      this.mark();
    }
  }
}
