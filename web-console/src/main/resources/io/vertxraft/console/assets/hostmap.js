// A picture of a cluster with one row per node: its groups by state, its load, and the groups that stand out.

import { sign } from './banner.js';
import { h, s } from './dom.js';
import { count } from './format.js';
import { kindOfGroup, STATES } from './hostgroups.js';
import { byZone, dutyOf } from './hostnodes.js';

const WIDTH = 1000;
/** One group among thousands stays visible. */
const WIDTH_LEAST = 12;

function bar(label, ...parts) {
  return s('svg', { class: 'map-bar', viewBox: `0 0 ${WIDTH} 1`, preserveAspectRatio: 'none', role: 'img', 'aria-label': label }, parts);
}

/** The node's groups, worst first. A click filters the list, as the controls above it do. */
function stateBar({ nodeId, groups: { states } }, mostGroups) {
  const present = Object.keys(STATES).filter((state) => states[state] > 0);
  const text = (state) => `${STATES[state][0]}: ${count(states[state])}`;
  const shared = WIDTH - WIDTH_LEAST * Object.keys(STATES).length;
  let end = 0;
  return bar(present.map(text).join(', ') || 'No groups', present.map((state) => {
    const x = end;
    end += WIDTH_LEAST + (shared * states[state]) / mostGroups;
    return s('rect', {
      class: `state-${state.toLowerCase()}`, x, width: end - x - 2, height: 1, 'data-key': state,
      'data-act': 'host-share', 'data-node': nodeId, 'data-state': state }, s('title', {}, text(state)));
  }));
}

function chip(page, group) {
  const [word] = STATES[group.state];
  const kind = kindOfGroup(group);
  const isBusy = ['ACTIVE', 'QUIESCENT', 'DEGRADED'].includes(group.state);
  return h('li', { 'data-key': group.groupId }, kind !== 'ok' && sign(kind, 14), page.groups.name(group),
    h('span', { class: 'muted' }, isBusy ? `${count(group.entriesPerSecond)}/s` : word.toLowerCase()));
}

const groupsOf = (node) => Object.values(node.groups.states).reduce((sum, groups) => sum + groups, 0);

function zoneHeading(zone, nodes) {
  const up = nodes.filter((node) => node.up).length;
  return h('h3', { class: up === 0 ? 'map-zone down' : 'map-zone', 'data-key': `zone ${zone}` },
    `${zone === null ? 'No zone' : `Zone ${zone}`}: ${up === 0 ? 'down' : `${up} of ${nodes.length} up`}`);
}

export function mapCard(page) {
  const { nodes } = page.newest;
  const mostGroups = Math.max(1, ...nodes.map(groupsOf));
  const mostEntries = Math.max(10, ...nodes.map((node) => node.groups.entriesPerSecond));
  const row = (node) => {
    const { entriesPerSecond, notable } = node.groups;
    const remark = node.up ? dutyOf(node) : 'down';
    return h('li', { class: node.up ? 'map-row' : 'map-row down', 'data-key': node.nodeId },
      h('b', {}, sign(node.up ? (remark ? 'warning' : 'ok') : 'critical', 14), node.nodeId, remark && ` (${remark})`), stateBar(node, mostGroups),
      h('span', { class: 'map-load' }, bar('Load', s('rect', { class: 'load', width: (WIDTH * entriesPerSecond) / mostEntries, height: 1 })),
        `${count(entriesPerSecond)} entries/s`),
      notable.length > 0 && h('ul', { class: 'map-groups' }, notable.map((group) => chip(page, group))));
  };
  return [
    h('div', { class: 'card-head' }, h('h2', {}, 'Groups by node'),
      h('ul', { class: 'map-legend muted' }, Object.entries(STATES).filter(([state]) => page.newest.states[state] > 0).map(([state, [word]]) =>
        h('li', { 'data-key': state }, h('i', { class: `state-${state.toLowerCase()}` }), word)))),
    byZone(nodes).map(([zone, ofZone]) => [
      nodes.some((node) => node.zone !== null) && zoneHeading(zone, ofZone),
      h('ul', { class: 'map', 'data-key': `nodes ${zone}` }, ofZone.map(row))]),
  ];
}
