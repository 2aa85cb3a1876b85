// The groups of a host's cluster, worst first. The server filters them, and only one page is fetched and drawn.

import { get } from './api.js';
import { sign } from './banner.js';
import { byId, h, show, table } from './dom.js';
import { count } from './format.js';
import { menuButton } from './menu.js';
import { roveRows } from './rove.js';

const PAGE = 50;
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
    this.state = '';
    /** The cursors of the pages before and including the shown one. */
    this.cursors = [null];
    this.answer = null;
    this.problem = null;
    this.requests = 0;
    this.isTurning = false;
    this.timer = 0;
    this.mark = roveRows(byId('host-body'));
    byId('host-search').value = new URLSearchParams(location.search).get('search') ?? '';
    byId('host-search').addEventListener('input', () => {
      clearTimeout(this.timer);
      this.timer = setTimeout(() => this.turn([null]), TYPING_MS);
    });
    byId('host-node').addEventListener('change', () => this.turn([null]));
    byId('host-sort').addEventListener('change', () => this.turn([null]));
    byId('host-previous').addEventListener('click', () => this.isTurning || this.turn(this.cursors.slice(0, -1)));
    byId('host-next').addEventListener('click', () => this.isTurning || this.turn([...this.cursors, this.answer.next]));
  }

  showState(state) {
    this.state = state === this.state ? '' : state;
    this.turn([null]);
  }

  /** Lists the groups of a node that are in a state. */
  showShare(nodeId, state) {
    byId('host-search').value = '';
    byId('host-node').value = nodeId;
    this.state = state;
    this.turn([null]);
    byId('host-groups').scrollIntoView();
  }

  async turn(cursors) {
    this.cursors = cursors;
    this.isTurning = true;
    await this.read();
    this.draw();
  }

  /** Fetches the page. A failure is kept for drawing, and the answer to an outdated request is ignored. */
  async read() {
    const number = this.requests += 1;
    const first = (this.cursors.length - 1) * PAGE;
    const result = await get('groups', {
      search: byId('host-search').value.trim(), node: byId('host-node').value, sort: byId('host-sort').value,
      ...TRAITS[this.state] ?? { state: this.state }, after: this.cursors.at(-1), limit: PAGE,
    }).then((answer) => ({ answer: { ...answer, first }, problem: null }), (problem) => ({ problem: problem.message }));
    if (number === this.requests) {
      Object.assign(this, result, { isTurning: false });
    }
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
      : h('span', { title: `Its page is on the consoles of ${membersOf(group).join(', ')}.` }, group.groupId);
  }

  row(group, canAct) {
    const { groupId } = group;
    const [word] = STATES[group.state];
    const kind = kindOfGroup(group);
    return {
      key: groupId,
      cells: [
        this.name(group), h('span', { class: `status ${kind}` }, sign(kind, 14), word), group.leaderId ?? 'none',
        [...group.voters, ...group.learners.map((id) => `${id} (learner)`)].join(', '), count(group.term), count(group.commitIndex),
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
    show(byId('host-node'), h('option', { value: '' }, 'Any'),
      (newest?.nodes ?? []).map(({ nodeId }) => h('option', { value: nodeId, 'data-key': nodeId }, nodeId)));
  }

  drawPager({ first, groups, matching, next }) {
    const [back, on] = [byId('host-previous'), byId('host-next')];
    const focused = document.activeElement;
    const place = groups.length === 0 ? 'None' : `${count(first + 1)} to ${count(first + groups.length)} of ${count(matching)}`;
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
    const { answer, problem, page } = this;
    const canAct = page.capabilities.actions.length > 0;
    show(byId('host-create'), page.actions.button('create-group'));
    show(byId('host-body'),
      problem && h('p', { class: 'problem' }, problem),
      answer?.unreachable.length > 0
        && h('p', { class: 'source muted', 'data-key': 'unreachable' }, `No answer from ${answer.unreachable.join(', ')}: groups without a replica elsewhere are missing.`),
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
