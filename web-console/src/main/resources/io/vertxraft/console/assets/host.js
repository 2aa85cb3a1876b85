// The page of a host: the cluster's health above all tabs, and its nodes and groups on the first.

import { bannerOf, kindOf, verdictOf, warningStrips } from './banner.js';
import { byId, h, show, webAddress } from './dom.js';
import { count } from './format.js';
import { drawLink, drawTabs, drawUser, openTab, revealTab } from './header.js';
import { HostAdmin } from './hostadmin.js';
import { HostEvents, incidentsCard } from './hostevents.js';
import { HostFigures } from './hostfigures.js';
import { HostGroups } from './hostgroups.js';
import { mapCard } from './hostmap.js';
import { HostMetrics } from './hostmetrics.js';
import { nodeItems, nodesCard } from './hostnodes.js';
import { isOpen, operationsCard, operationStrips } from './hostoperations.js';
import { hostRunbook } from './hostrunbook.js';
import { Polled } from './polled.js';
import { route } from './route.js';
import { roveRows } from './rove.js';
import { delegate } from './shell.js';
import { StopCheck } from './whatif.js';

const REFRESH_MS = 2000;
const OUTAGES_MAX = 50;
const TABS = ['Overview', 'Metrics', 'Incidents', 'Events', 'Operations', 'Admin'].map((title) => ({ id: title.toLowerCase(), title }));

function upgradeNote({ finalizationsPending }) {
  return finalizationsPending > 0 && h('p', { class: 'meta' }, `Groups whose upgrade awaits finalization: ${count(finalizationsPending)}`);
}

export class HostPage {
  /** @param shell the page that owns the menu and the action dialog */
  constructor(shell, capabilities) {
    this.shell = shell;
    this.capabilities = capabilities;
    this.actions = shell.actions;
    this.actions.page = this;
    this.nodes = new Polled(() => this.schedule());
    this.outages = new Polled(() => this.schedule());
    this.stopCheck = new StopCheck(this);
    this.tabId = null;
    this.isScheduled = false;
    this.groups = new HostGroups(this);
    this.figures = new HostFigures(this);
    this.views = {
      overview: { draw: () => this.drawOverview() },
      metrics: new HostMetrics(this),
      incidents: { draw: () => show(byId('host-outages'), incidentsCard(this.outages)) },
      events: new HostEvents(this),
      operations: { draw: () => show(byId('host-operation-list'), operationsCard(this)) },
      admin: new HostAdmin(this),
    };
    this.markNodes = roveRows(byId('host-nodes'));
    delegate({
      'host-node-menu': (source) => shell.menu.toggle(source, nodeItems(this, source.dataset.node)),
      'host-group-menu': (source) => shell.menu.toggle(source, this.groups.items(source.dataset.group)),
      'host-share': ({ dataset }) => this.groups.showShare(dataset.node, dataset.state),
      'host-state': ({ dataset }) => this.groups.showState(dataset.state),
      'host-list': () => byId('host-groups').scrollIntoView(),
    });
    shell.keys.onlyTabs(openTab);
    document.body.classList.add('cluster');
    show(byId('group'), document.createTextNode(`${capabilities.clusterId} via ${capabilities.nodeId}`));
    drawUser(capabilities.access);
    byId('host').hidden = false;
    byId('host-banner').hidden = false;
    addEventListener('hashchange', () => this.schedule());
    addEventListener('resize', () => this.schedule());
    byId('zone').addEventListener('change', () => this.schedule());
  }

  /** The latest response of `nodes`, or null. */
  get newest() {
    return this.nodes.answer;
  }

  get problem() {
    return this.nodes.problem;
  }

  /** Whether the page shows the present, so that the user can act on it. */
  get isCurrent() {
    return this.newest !== null && this.problem === null;
  }

  acted() {
    this.views.admin.audit.expire();
    this.read();
  }

  /** The URL of another node's console, ending in a slash, or null. */
  consoleOf(nodeId) {
    const node = this.newest?.nodes.find((known) => known.nodeId === nodeId);
    const url = node?.up && nodeId !== this.capabilities.nodeId ? webAddress(node.consoleUrl) : null;
    return url && (url.endsWith('/') ? url : `${url}/`);
  }

  /** Fetches the state of the cluster now. */
  read() {
    [this.nodes, this.outages, this.groups.polled].forEach((polled) => polled.expire());
    this.draw();
  }

  get tab() {
    return TABS.find(({ id }) => id === route().tab) ?? TABS[0];
  }

  schedule() {
    if (!this.isScheduled) {
      this.isScheduled = true;
      requestAnimationFrame(() => {
        this.isScheduled = false;
        this.draw();
      });
    }
  }

  draw() {
    this.nodes.poll('nodes', {}, REFRESH_MS);
    this.outages.poll('outages', { limit: OUTAGES_MAX }, REFRESH_MS);
    if ((this.newest ?? this.problem) === null) {
      return;
    }
    this.drawBanner();
    this.stopCheck.draw();
    const { newest, tab } = this;
    drawTabs(TABS, tab.id, { incidents: this.outages.answer?.outages.length, operations: newest?.operations.filter(isOpen).length }, null);
    TABS.forEach(({ id }) => { byId(`host-view-${id}`).hidden = id !== tab.id || newest === null; });
    if (tab.id !== this.tabId) {
      this.shell.menu.close();
      revealTab();
      this.tabId = tab.id;
    }
    if (newest !== null) {
      const runbook = this.isCurrent ? hostRunbook(newest) : null;
      byId('host-runbook').hidden = runbook === null;
      show(byId('host-runbook'), runbook);
      show(byId('host-operations'), tab.id !== 'operations' && operationStrips(this));
      this.views[tab.id].draw();
    }
  }

  drawOverview() {
    show(byId('host-figures'), this.figures.tiles(this.newest));
    show(byId('host-map'), mapCard(this));
    show(byId('host-nodes'), nodesCard(this));
    this.markNodes();
    this.groups.draw();
  }

  drawBanner() {
    const { newest, problem, capabilities } = this;
    const [title, kind] = problem === null ? [newest.banner.title, kindOf(newest.banner.severity)] : ['Disconnected', 'lost'];
    drawLink(problem === null ? 'live' : 'lost');
    document.body.classList.toggle('cut', problem !== null);
    document.title = `${title} · ${capabilities.clusterId} · Raft console`;
    if (byId('announce').textContent !== title) {
      byId('announce').textContent = title;
    }
    byId('host-banner').className = `banner ${kind}`;
    show(byId('host-banner'), problem !== null ? bannerOf(kind, title, problem)
      : verdictOf(newest.banner, upgradeNote(newest), newest.availability.readOnly > 0 && this.actions.button('read-only:off')));
    const own = (newest?.access ?? capabilities.access)?.warnings ?? [];
    show(byId('warnings'), warningStrips([...own, ...(newest?.alarms ?? []).filter(({ repeats }) => !repeats).map(({ text }) => text)], newest?.warnings ?? []));
  }
}
