// The page of a host: the cluster's health, its nodes and operations, and its groups.

import { auditCard } from './admin.js';
import { get } from './api.js';
import { bannerOf, kindOf, verdictOf, warningStrips } from './banner.js';
import { byId, h, show, table, webAddress } from './dom.js';
import { count, duration } from './format.js';
import { drawLink, drawUser } from './header.js';
import { HostFigures } from './hostfigures.js';
import { HostGroups } from './hostgroups.js';
import { mapCard } from './hostmap.js';
import { nodeItems, nodesCard, operationStrips } from './hostnodes.js';
import { hostRunbook } from './hostrunbook.js';
import { roveRows } from './rove.js';
import { delegate } from './shell.js';
import { when } from './time.js';

const REFRESH_MS = 2000;
const ROWS_MAX = 20;
const DANGEROUS = ['destroy-group', 'decommission', 'stop-replica'];

function outagesCard(outages) {
  return [h('h2', {}, 'Node outages'), table('Outages, ongoing ones first', [['Start'], ['Duration', 'number'], ['Summary', 'wrap']],
    outages.map((outage) => ({ key: outage.id, cells: [when(outage.fromMs), duration(outage.durationMs), outage.headline] })))];
}

const withGroup = (entry) => ({ ...entry, parameters: { group: entry.groupId ?? '', ...entry.parameters } });

function upgradeNote({ finalizationsPending }) {
  return finalizationsPending > 0 && h('p', { class: 'meta' }, `Groups whose upgrade awaits finalization: ${count(finalizationsPending)}`);
}

export class HostPage {
  /** @param shell the page that owns the menu, the action dialog and the notices */
  constructor(shell, capabilities) {
    this.shell = shell;
    this.capabilities = {
      ...capabilities, actions: capabilities.actions.map((action) => ({ ...action, isDanger: DANGEROUS.includes(action.name) })) };
    this.actions = shell.actions;
    this.actions.page = this;
    /** The latest response of `nodes`, or null. */
    this.newest = null;
    this.problem = null;
    this.outages = [];
    this.audit = null;
    this.isReading = false;
    this.groups = new HostGroups(this);
    this.figures = new HostFigures(REFRESH_MS);
    this.markNodes = roveRows(byId('host-nodes'));
    delegate({
      'host-node-menu': (source) => shell.menu.toggle(source, nodeItems(this, source.dataset.node)),
      'host-group-menu': (source) => shell.menu.toggle(source, this.groups.items(source.dataset.group)),
      'host-share': ({ dataset }) => this.groups.showShare(dataset.node, dataset.state),
      'host-state': ({ dataset }) => this.groups.showState(dataset.state),
    });
    document.body.classList.add('many');
    show(byId('group'), document.createTextNode(`${capabilities.clusterId} via ${capabilities.nodeId}`));
    drawUser(capabilities.access);
    byId('host').hidden = false;
    byId('host-banner').hidden = false;
    document.addEventListener('visibilitychange', () => this.read());
    setInterval(() => this.read(), REFRESH_MS);
  }

  /** Whether the page shows the present, so that the user can act on it. */
  get isCurrent() {
    return this.newest !== null && this.problem === null;
  }

  notify(kind, text) {
    this.shell.notify(kind, text);
  }

  acted() {
    this.read();
  }

  /** The URL of another node's console, ending in a slash, or null. */
  consoleOf(nodeId) {
    const node = this.newest?.nodes.find((known) => known.nodeId === nodeId);
    const url = node?.up && nodeId !== this.capabilities.nodeId ? webAddress(node.consoleUrl) : null;
    return url && (url.endsWith('/') ? url : `${url}/`);
  }

  async read() {
    if (document.hidden || this.isReading) {
      return;
    }
    this.isReading = true;
    try {
      const [nodes, { outages }, audit] = await Promise.all([
        get('nodes'), get('outages', { limit: ROWS_MAX }),
        this.capabilities.endpoints.includes('audit') ? get('audit', { since: Math.max(0, (this.audit?.newest ?? 0) - ROWS_MAX) }) : null,
        this.groups.read()]);
      Object.assign(this, { newest: nodes, outages, audit, problem: null });
      this.figures.add(nodes);
    } catch (problem) {
      this.problem = problem.message;
    }
    this.isReading = false;
    this.draw();
  }

  draw() {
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
    show(byId('warnings'), warningStrips([...own, ...(newest?.alarms ?? []).map(({ text }) => text)], newest?.warnings ?? []));
    if (newest !== null) {
      const runbook = hostRunbook(newest);
      byId('host-runbook').hidden = runbook === null;
      show(byId('host-runbook'), runbook);
      show(byId('host-figures'), this.figures.tiles(newest));
      show(byId('host-map'), mapCard(this));
      show(byId('host-operations'), operationStrips(this));
      show(byId('host-nodes'), nodesCard(this));
      this.markNodes();
    }
    this.groups.draw();
    byId('host-outages').hidden = this.outages.length === 0;
    show(byId('host-outages'), outagesCard(this.outages));
    byId('host-audit').hidden = this.audit === null;
    show(byId('host-audit'), auditCard(this.audit?.entries.slice(-ROWS_MAX).map(withGroup), null));
  }
}
