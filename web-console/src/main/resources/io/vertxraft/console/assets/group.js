// The page of one group. It receives frames from the stream or a bundle, and draws the selected one on the current tab.

import { ActionDialog } from './actions.js';
import { Admin } from './admin.js';
import { get } from './api.js';
import { AppTables } from './apptables.js';
import { bannerOf, changeStrip, consoleLinks, kindOf, verdictBanner, warningStrips } from './banner.js';
import { openBundle } from './bundle.js';
import { byId, h, show, webAddress } from './dom.js';
import { EventLog } from './eventlog.js';
import { ago, duration } from './format.js';
import { drawHeader, drawLink, offerZones, openTab, revealTab, tabsOf, viaMenu } from './header.js';
import { Keys } from './keys.js';
import { upgraded } from './legacy.js';
import { LogView } from './logview.js';
import { memberReport } from './members.js';
import { Menu } from './menu.js';
import { Metrics } from './metrics.js';
import { setNames } from './names.js';
import { nodeMenu } from './nodemenu.js';
import { clearNotices, notify } from './notices.js';
import { Outages } from './outages.js';
import { Overview } from './overview.js';
import { Recording } from './recording.js';
import { Replication } from './replication.js';
import { replaceRoute, route } from './route.js';
import { Rows } from './rows.js';
import { Runbook } from './runbook.js';
import { seriesOfFrames } from './series.js';
import { delegate, dismissOnBackdrop, files } from './shell.js';
import { Stream } from './stream.js';
import { moment, when } from './time.js';
import { TimeBar } from './timebar.js';
import { Timeline } from './timeline.js';
import { Tour, tourActions } from './tour.js';
import { Travel } from './travel.js';
import { StopCheck } from './whatif.js';

/** Without a frame for this long, the page is marked as stale. */
const CUT_MS = 2500;
/** How often the capabilities are fetched again: to diagnose a lost connection, and to follow changes of access. */
const DIAGNOSE_MS = 3000;
const ACCESS_MS = 30000;
const NOTHING = { actions: [], endpoints: [], tables: [], memberConsoles: {}, access: null, groups: null, history: null };

const button = (act, label) => h('button', { class: 'button', type: 'button', 'data-key': act, 'data-act': act }, label);

export class GroupPage {
  constructor() {
    this.capabilities = NOTHING;
    this.newest = null;
    this.receivedAt = 0;
    this.epoch = null;
    this.bundle = null;
    this.stream = null;
    this.linkState = 'connecting';
    /** Why the member does not respond, or null. */
    this.failure = null;
    this.askedAt = 0;
    this.openMember = null;
    this.tabId = null;
    this.announced = null;
    this.isScheduled = false;
    this.isHidden = false;
    this.timeline = new Timeline();
    this.recording = new Recording(this.timeline, () => this.schedule());
    this.travel = new Travel(this.timeline, (timeMs) => this.recording.frameAt(timeMs), () => this.schedule());
    this.bar = new TimeBar(this.travel);
    this.tour = new Tour(byId('tour'), this.travel, (section) => this.highlight(section));
    this.menu = new Menu();
    this.actions = new ActionDialog(this);
    this.stopCheck = new StopCheck(this);
    this.outages = new Outages(this);
    this.views = {
      overview: new Overview(this), metrics: new Metrics(this), replication: new Replication(), incidents: this.outages,
      events: new EventLog(this), log: new LogView(this), admin: new Admin(this), runbook: new Runbook(), tables: new AppTables(this),
      rows: new Rows(this),
    };
    this.keys = new Keys(this.shortcuts());
    delegate(this.handlers());
    dismissOnBackdrop();
    files(byId('file'), (file) => this.openFile(file));
    offerZones(() => this.schedule());
    addEventListener('hashchange', () => this.schedule());
    addEventListener('resize', () => this.schedule());
    setInterval(() => this.tick(), 500);
  }

  /** The frame to draw: the selected one, or the newest. */
  get frame() {
    return this.newest && (this.travel.frame ?? this.newest);
  }

  get isCut() {
    return !this.bundle && this.linkState !== 'live' && this.newest !== null && performance.now() - this.receivedAt > CUT_MS;
  }

  /** Whether the page shows the present, so that the user can act on it. */
  get isCurrent() {
    return !this.bundle && this.travel.isLive && !this.isCut;
  }

  handlers() {
    const { travel, views, menu } = this;
    return {
      ...views.rows.handlers(),
      skip: () => byId('main').focus(),
      live: () => travel.live(),
      back: () => travel.step(-1),
      on: () => travel.step(1),
      trouble: () => travel.trouble(),
      go: ({ dataset }) => travel.goAfter(Number(dataset.at)),
      member: ({ dataset }) => this.openReport(dataset.member),
      via: (source) => menu.toggle(source, viaMenu(this)),
      'node-menu': (source) => menu.toggle(source, nodeMenu(this, this.frame.nodes.find((node) => node.nodeId === source.dataset.member))),
      'row-menu': (source) => {
        const { actions, values } = JSON.parse(source.dataset.row);
        menu.toggle(source, actions.map((name) => this.actions.item(name, values) ?? { label: `${name} (not permitted)` }));
      },
      'table-turn': ({ dataset }) => views.tables.named(dataset.table).turn(dataset.to === 'Next'),
      'assume-down': ({ dataset }) => views.admin.whatIf.toggle(dataset.member),
      action: ({ dataset }) => this.actions.open(dataset.action, JSON.parse(dataset.fixed ?? '{}')),
      help: () => this.keys.help(),
      open: () => byId('file').click(),
      reload: () => location.reload(),
      'close-bundle': () => location.replace(location.pathname + location.search),
      close: (source) => source.closest('dialog').close(),
      tour: () => this.tour.start(tourActions(this.capabilities.actions)),
      'tour-run': () => this.tour.run(),
      'tour-next': () => this.tour.next(),
      'tour-end': () => this.tour.end(),
    };
  }

  shortcuts() {
    const { travel } = this;
    return {
      ArrowLeft: () => travel.step(-1),
      ArrowRight: () => travel.step(1),
      'Shift+ArrowLeft': () => travel.stepEvent(-1),
      'Shift+ArrowRight': () => travel.stepEvent(1),
      Home: () => travel.first(),
      End: () => travel.live(),
      l: () => travel.live(),
      t: () => travel.trouble(),
      m: () => this.frame && this.openReport(this.frame.leaderId ?? this.frame.seenFrom),
      s: () => this.capabilities.endpoints.includes('diagnostics.zip') && h('a', { href: 'api/v1/diagnostics.zip', download: true }).click(),
      o: () => byId('file').click(),
      tab: openTab,
    };
  }

  /** Starts the page with the console's capabilities. */
  start(capabilities) {
    this.capabilities = { ...NOTHING, ...capabilities };
    this.askedAt = performance.now();
    // Set this before reading the URL, which may name a frame that only the server has.
    this.recording.hasServer = true;
    this.travel.start();
    this.stream = new Stream('api/v1/stream', (...frame) => this.received(...frame), (state) => this.linked(state));
    this.stream.start();
  }

  /** Shows why the member has not responded yet. */
  unreachable(failure) {
    this.failure = failure;
    if (!this.bundle) {
      this.linked('lost');
    }
  }

  /** Leaves the page to the group list. */
  hide() {
    this.isHidden = true;
    this.keys.stop();
    document.body.classList.remove('waiting');
    byId('banner').hidden = true;
  }

  linked(state) {
    this.linkState = state;
    this.schedule();
  }

  received(sent, isSnapshot, epoch) {
    if (this.bundle) {
      return;
    }
    if (isSnapshot && this.epoch !== epoch) {
      this.timeline.forgetEvents();
      this.epoch = epoch;
    }
    const frame = upgraded(sent);
    Object.assign(this, { newest: frame, receivedAt: performance.now(), failure: null });
    this.recording.add(frame);
    if (isSnapshot) {
      this.recording.load(this.capabilities.history?.ms || this.timeline.keepMs);
    }
    this.tour.saw(frame);
    this.outages.follow(frame);
    this.schedule();
  }

  tick() {
    if (this.stream === null || this.bundle || document.hidden) {
      return;
    }
    if (this.linkState !== 'live') {
      this.schedule();
    }
    if (performance.now() - this.askedAt > (this.linkState === 'live' ? ACCESS_MS : DIAGNOSE_MS)) {
      this.askCapabilities();
    }
  }

  /** EventSource does not expose the cause of a failure, but an ordinary request does. */
  async askCapabilities() {
    this.askedAt = performance.now();
    try {
      const capabilities = await get('capabilities');
      this.capabilities = this.bundle ? NOTHING : { ...NOTHING, ...capabilities };
      this.failure = null;
    } catch (problem) {
      this.failure = problem;
      if (problem.status === 401 && !this.bundle) {
        // Further requests would make the browser ask for credentials again and again.
        this.stream?.stop();
        Object.assign(this, { stream: null, linkState: 'lost', receivedAt: -Infinity });
      }
    }
    this.schedule();
  }

  async openFile(file) {
    try {
      const saved = await openBundle(file);
      const frames = saved.frames.map(upgraded);
      const bundle = { ...saved, frames, series: saved.series ?? { '5m': seriesOfFrames(frames) } };
      this.stream?.stop();
      Object.assign(this, { bundle, capabilities: NOTHING, newest: bundle.frames.at(-1) });
      this.recording.open(bundle);
      this.outages.replace(bundle.outages);
      clearNotices();
      this.tour.end();
      this.linked('bundle');
      replaceRoute({ tab: 'overview' });
      this.travel.go(this.timeline.lastMs);
    } catch (problem) {
      notify('critical', `${file.name} cannot be opened: ${problem instanceof TypeError ? 'its content is malformed' : problem.message}`);
    }
  }

  /** Refreshes what an action may have changed. */
  acted() {
    this.views.admin.expire();
    this.views.tables.expire();
    this.schedule();
  }

  /** Whether the time bar covers a time. */
  isRecorded(timeMs) {
    const { firstMs, lastMs } = this.timeline;
    return firstMs !== null && timeMs >= firstMs && timeMs <= lastMs;
  }

  /** The URL of a member's console, or null. Addresses in a bundle are not offered, because its origin is unknown. */
  consoleOf(nodeId) {
    const advertised = this.newest?.nodes.find((node) => node.nodeId === nodeId)?.consoleUrl;
    const { memberConsoles } = this.capabilities;
    return this.bundle ? null : webAddress(advertised ?? (Object.hasOwn(memberConsoles, nodeId) ? memberConsoles[nodeId] : null));
  }

  otherConsoles() {
    return this.newest.nodes.map(({ nodeId }) => ({ nodeId, url: this.consoleOf(nodeId) }))
      .filter(({ nodeId, url }) => url && nodeId !== this.newest.seenFrom);
  }

  openReport(nodeId) {
    this.openMember = nodeId;
    this.drawReport();
    if (!byId('member').open) {
      byId('member').showModal();
    }
  }

  /** Marks the section that the tour describes, and opens its tab. */
  highlight(id) {
    document.querySelectorAll('[data-toured]').forEach((section) => section.removeAttribute('data-toured'));
    if (id !== null) {
      replaceRoute({ tab: byId(id).closest('main > .view')?.id.replace('view-', '') ?? 'overview' });
      this.draw();
      byId(id).setAttribute('data-toured', '');
      byId(id).scrollIntoView({ block: 'nearest' });
    }
  }

  schedule() {
    if (!this.isScheduled) {
      this.isScheduled = true;
      requestAnimationFrame(() => {
        this.isScheduled = false;
        if (!this.isHidden) {
          this.draw();
        }
      });
    }
  }

  /** The source and time of a frame that is not live. */
  meta(frame) {
    if (this.bundle) {
      const { manifest, name } = this.bundle;
      const reason = manifest.reason ? `, ${manifest.reason}` : '';
      return `${name}: seen from ${frame.seenFrom} at ${moment(frame.timeMs)}; saved ${when(manifest.createdAtMs)}${reason}`;
    }
    const { isLive, problem } = this.travel;
    const behindMs = Math.max(0, this.newest.timeMs - frame.timeMs);
    return isLive ? null : `Status at ${moment(frame.timeMs)}, ${ago(behindMs)}, seen from ${frame.seenFrom}${problem ? `; ${problem}` : ''}`;
  }

  /** A banner about the page itself, as [title, headline, lines, buttons]; null if there is a frame to judge by. */
  ownBanner(frame) {
    const { travel, failure, newest } = this;
    const why = failure && h('p', { class: 'next' }, `Reason: ${failure.message}.`);
    if (failure?.status === 401 && !this.bundle) {
      return ['Signed out', 'Your credentials are not accepted any more. Reload the page to sign in.', null, button('reload', 'Reload')];
    }
    if (frame === null) {
      return this.linkState === 'lost' || failure
        ? ['Disconnected', 'The member does not respond. Reconnecting.', why, button('open', 'Open bundle')]
        : ['Connecting', 'Waiting for the first report.', null, null];
    }
    if (travel.isMissing) {
      return ['No longer recorded', `The status at ${when(travel.atMs)} is not in the history of ${newest.seenFrom}.`,
        travel.outageId && h('p', { class: 'next' }, 'The report of the incident at that time is below.'), button('live', 'Show the latest')];
    }
    return this.isCut && travel.isLive ? [
      'Disconnected',
      [h('b', {}, `No connection to ${newest.seenFrom} for ${duration(performance.now() - this.receivedAt)}.`),
        ` The page shows the status at ${when(newest.timeMs)}. Reconnecting.`],
      [why, consoleLinks(this.otherConsoles())], null] : null;
  }

  drawStrips(frame) {
    const own = this.ownBanner(frame);
    const place = byId('banner');
    place.className = `banner ${own ? 'lost' : kindOf(frame.banner.severity)}`;
    show(place, own ? bannerOf('lost', own[0], own[1], own[2], own[3])
      : verdictBanner(frame, this.meta(frame), this.otherConsoles(), this.bundle && button('close-bundle', 'Close bundle')));
    // Screen readers announce a change of state, not each new age in the text.
    const key = own?.[0] ?? `${frame.banner.state} ${frame.leaderId} ${this.travel.isLive}`;
    if (key !== this.announced) {
      this.announced = key;
      byId('announce').textContent = own?.[0] ?? `${this.travel.isLive ? '' : 'History: '}${frame.banner.title}. ${frame.banner.cause}`;
    }
    const change = !own && frame.change;
    byId('change').hidden = !change;
    show(byId('change'), change && changeStrip(change, this.actions.button('cancel-members', 'Cancel')));
    show(byId('warnings'), warningStrips(this.capabilities.access?.warnings ?? [], this.newest?.warnings ?? []));
    byId('tour-offer').hidden = route().tab !== 'overview' || tourActions(this.capabilities.actions) === null;
  }

  drawReport() {
    byId('member-title').textContent = this.openMember;
    show(byId('member-body'), memberReport(this.frame, this.openMember, this.consoleOf(this.openMember)));
  }

  drawTab(frame, tab) {
    const name = tab.tables ? 'tables' : tab.id;
    for (const other of Object.keys(this.views)) {
      byId(`view-${other}`).hidden = other !== name || (this.travel.isMissing && name !== 'incidents');
    }
    if (tab.id !== this.tabId) {
      this.tabId = tab.id;
      this.menu.close();
      this.views[name].enter?.();
      revealTab();
    }
    if (!byId(`view-${name}`).hidden) {
      this.views[name].draw(frame, tab);
    }
  }

  draw() {
    const { frame, travel } = this;
    const tabs = tabsOf(this.capabilities);
    const wanted = route().tab;
    const tab = [...tabs, { id: 'runbook', tables: null }].find(({ id }) => id === wanted) ?? tabs[0];
    setNames(frame?.members ?? []);
    const classes = { waiting: frame === null, cut: this.isCut, past: !travel.isLive, offline: this.bundle !== null };
    Object.entries(classes).forEach(([name, isOn]) => document.body.classList.toggle(name, isOn));
    drawLink(this.isCut ? 'lost' : this.linkState);
    drawHeader(this, tabs, tab.id);
    this.drawStrips(frame);
    this.bar.draw();
    if (frame !== null) {
      this.drawTab(frame, tab);
      this.stopCheck.draw();
      if (byId('member').open) {
        this.drawReport();
      }
    }
  }
}
