// The header: the group's name, the tabs, the user, the serving member, the time zone and the connection.

import { appTabs } from './apptables.js';
import { byId, h, show, webAddress } from './dom.js';
import { href } from './route.js';
import { LOCAL_ZONE, setZone, zone } from './time.js';

const PILLS = { live: 'Connected', connecting: 'Connecting', paused: 'Paused', lost: 'Disconnected', bundle: 'Bundle' };

/** The tabs that this console has. */
export function tabsOf({ endpoints, tables }) {
  const tab = (title) => ({ id: title.toLowerCase(), title, tables: null });
  return [
    ...['Overview', 'Metrics', 'Replication', 'Incidents', 'Events'].map(tab),
    ...endpoints.includes('log') ? [tab('Log')] : [],
    ...endpoints.includes('rows') ? [tab('Rows')] : [],
    ...appTabs(tables),
    tab('Admin'),
  ];
}

/** Fills the time zone list. The long list of other zones is added on first use. */
export function offerZones(changed) {
  const select = byId('zone');
  const option = (id) => h('option', { value: id, selected: id === zone() }, id.replaceAll('_', ' '));
  const first = [...new Set(['UTC', LOCAL_ZONE, zone()])];
  select.append(...first.map(option));
  select.addEventListener('focus', () => select.append(h('optgroup', { label: 'Other zones' },
    Intl.supportedValuesOf('timeZone').filter((id) => !first.includes(id)).map(option))), { once: true });
  select.addEventListener('change', () => {
    setZone(select.value);
    changed();
  });
}

export function drawLink(state) {
  byId('link').className = `pill ${state}`;
  show(byId('link'), h('span', {}, PILLS[state]));
}

export function drawUser(access) {
  byId('user').hidden = !access?.authentication;
  show(byId('user'), access?.authentication && [
    h('span', { class: 'hidden-text' }, 'Signed in as '), h('b', { title: access.user }, access.user), h('span', { class: 'tag' }, access.role)]);
}

/** The items of the "via" menu. They lead to the same tab of another member's console. */
export function viaMenu(page) {
  return page.newest.nodes.map((node) => node.nodeId).sort().map((nodeId) => {
    const url = page.consoleOf(nodeId);
    return nodeId === page.newest.seenFrom ? { label: `${nodeId} (this console)` }
      : { label: url ? nodeId : `${nodeId} (no console address known)`, url: url && url + href({ atMs: null }) };
  });
}

export function drawHeader(page, tabs, current) {
  const { frame, capabilities, travel } = page;
  const groups = webAddress(capabilities.groups?.href);
  byId('groups-link').hidden = !groups;
  byId('groups-link').setAttribute('href', groups ?? '');
  drawUser(capabilities.access);
  if (frame === null) {
    return;
  }
  const status = frame.members.find((member) => member.status)?.status;
  const group = status ? `${status.clusterId} / ${status.groupId}` : 'Raft console';
  show(byId('group'), document.createTextNode(group));
  document.title = `${page.isCut ? PILLS.lost : frame.banner.title} · ${group} · Raft console`;
  byId('via').hidden = page.bundle !== null;
  show(byId('via'), h('span', {}, `via ${frame.seenFrom}`));
  drawTabs(tabs, current, { incidents: page.outages.all.length }, travel.isMissing ? null : travel.atMs);
}

/** @param counts the numbers beside some tabs, by id */
export function drawTabs(tabs, current, counts, atMs) {
  show(byId('tabs'), tabs.map(({ id, title }) => h('a', { 'data-key': id, href: href({ tab: id, atMs }), 'aria-current': id === current && 'page' },
    title, counts[id] > 0 && h('span', { class: 'count' }, counts[id]))));
}

/** Scrolls the current tab into view. Not scrollIntoView, which would also move the starting point of the Tab key. */
export function revealTab() {
  byId('tabs').scrollLeft = (byId('tabs').querySelector('[aria-current]')?.offsetLeft ?? 0) - byId('tabs').clientWidth / 2;
}

/** Opens a tab by its position, from 1. */
export function openTab(number) {
  const link = byId('tabs').children[number - 1];
  link?.focus();
  link?.click();
}
