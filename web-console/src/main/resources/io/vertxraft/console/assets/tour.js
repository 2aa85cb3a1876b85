// A five-step tour of the demo: see the leader, kill it, cut a link one way, scrub back, and read the report.

import { act, Refused } from './api.js';
import { h, show } from './dom.js';
import { duration } from './format.js';
import { links } from './graph.js';

const membersOf = (action) => (action?.parameters ?? []).filter((parameter) => parameter.type === 'member');

/** The demo's own actions that the tour needs: kill one member, restart, cut from one to another, heal; or null. */
export function tourActions(actions) {
  const demo = (name, members) => actions.find((action) => action.kind === 'demo'
    && action.name.startsWith(name) && members.includes(membersOf(action).length));
  const found = {
    kill: demo('kill', [1]), restart: demo('restart', [0, 1]), cut: demo('cut', [2]), heal: demo('heal', [0]),
    transfer: actions.find((action) => action.kind === 'raft' && action.name === 'transfer'),
  };
  return Object.values(found).every(Boolean) ? found : null;
}

/** The button label during an election. */
const NOT_NOW = 'Waiting for a leader';

function cutButton({ leader, follower, seenFrom }) {
  if (!leader || !follower) {
    return NOT_NOW;
  }
  return leader === seenFrom ? `Transfer to ${follower}` : `Cut ${leader} → ${follower}`;
}

const STEPS = [
  {
    title: 'See the leader',
    section: 'topology',
    text: (tour) => (!tour.leader ? 'There is no leader at the moment. An election takes a second or two.'
      : `${tour.leader} leads: the filled hexagon. It replicates every write to the followers, along the arrows. The key `
      + 'figures show how long it has led, and the fault tolerance of the group.'),
    isDone: (tour) => Boolean(tour.leader),
  },
  {
    title: 'Kill it',
    section: 'banner',
    text: (tour) => (tour.killed === null
      ? `Crash ${tour.leader ?? 'the leader'}. The followers detect the failure and elect a new leader.`
      : tour.successor === null
        ? `${tour.killed} is down. The followers start an election once they detect it.`
        : `${tour.successor} took over: writes were unavailable for ${duration(tour.gapMs)}. The time bar at the bottom shows `
          + 'the gap.'),
    button: (tour) => tour.killed === null && (tour.leader ? `Kill ${tour.leader}` : NOT_NOW),
    run: (tour) => tour.kill(),
    isDone: (tour) => tour.successor !== null,
  },
  {
    title: 'Cut a link one way',
    section: 'topology',
    text: (tour) => (tour.cut === null
      ? tour.leader !== null && tour.leader === tour.seenFrom
        ? `This page is served by ${tour.leader}, the leader itself. A third member shows a cut best, so transfer leadership first.`
        : 'Restart the crashed member, then cut one direction only, from the leader to a follower. This creates a '
          + 'one-way network partition.'
      : tour.isCutSeen
        ? `The arrow from ${tour.cut.from} to ${tour.cut.to} is broken, and the reverse direction still works.`
        : `Messages from ${tour.cut.from} to ${tour.cut.to} are now dropped. The graph shows it in a few seconds.`),
    button: (tour) => tour.cut === null && cutButton(tour),
    run: (tour) => (tour.leader === tour.seenFrom ? tour.transfer() : tour.cutOneWay()),
    isDone: (tour) => tour.isCutSeen,
  },
  {
    title: 'Scrub back',
    section: 'timebar',
    text: (tour) => (tour.isPast
      ? 'This is the status at that time. The arrow keys step through the frames. The URL identifies this frame, so you can '
        + 'send it to a colleague.'
      : 'The console records its history. Drag the slider at the bottom, press ←, or jump to the leader crash.'),
    button: (tour) => !tour.isPast && 'Back to the kill',
    run: (tour) => tour.back(),
    isDone: (tour) => tour.isPast,
  },
  {
    title: 'Read the report',
    section: (tour) => (tour.outage ? 'outages' : 'alerts'),
    text: (tour) => (tour.outage
      ? 'The outage report shows which member detected the failure, which took over with whose votes, and why. Each timestamp '
        + 'opens the status at that time. The last button restores the demo.'
      : 'The alerts list each problem with its evidence, source and age. The events show the sequence of '
        + 'causes. The last button restores the demo.'),
    button: () => 'Restore the demo and go live',
    run: (tour) => tour.restore(),
    isDone: () => true,
  },
];

/** An action was refused or failed. */
class NotDone extends Error {}

export class Tour {
  /**
   * @param panel the element to draw in
   * @param travel the selected time
   * @param highlight called with the section of the current step, or null
   */
  constructor(panel, travel, highlight) {
    this.panel = panel;
    this.travel = travel;
    this.highlight = highlight;
    this.step = null;
    this.problem = null;
    this.isRunning = false;
    this.killedMs = 0;
    /** @type {(() => void) | null} */
    this.onFrame = null;
  }

  start(actions) {
    this.actions = actions;
    Object.assign(this, {
      step: 0, killed: null, killedMs: 0, restartedMs: null, successor: null, successorMs: 0, outage: null, cut: null, isCutSeen: false, problem: null });
    this.panel.hidden = false;
    document.documentElement.classList.add('touring');
    this.highlight(STEPS[0].section);
    this.draw();
    this.panel.querySelector('h2').focus();
  }

  end() {
    this.step = null;
    this.panel.hidden = true;
    document.documentElement.classList.remove('touring');
    this.highlight(null);
  }

  get isPast() {
    return !this.travel.isLive;
  }

  /** The duration of the outage after the kill. */
  get gapMs() {
    return this.outage?.durationMs ?? this.successorMs - this.killedMs;
  }

  /** Updates the tour from a live frame. */
  saw(frame) {
    if (this.step === null) {
      return;
    }
    this.leader = frame.leaderId ?? null;
    this.nowMs = frame.timeMs;
    /** The responding members. The killed one counts only with a report from after its restart. */
    this.members = frame.members.filter((member) => member.fresh && (member.nodeId !== this.killed
      || (this.restartedMs !== null && frame.timeMs - member.ageMs > this.restartedMs))).map((member) => member.nodeId);
    this.seenFrom = frame.seenFrom;
    // Neither end of the cut may serve this page, or it would not receive the other end's report.
    this.follower = frame.members.map((member) => member.nodeId)
      .filter((nodeId) => nodeId !== this.leader && nodeId !== this.seenFrom).at(-1) ?? null;
    if (this.killed !== null && this.successor === null && this.leader !== null && this.leader !== this.killed) {
      this.successor = this.leader;
      this.successorMs = frame.timeMs;
    }
    // The outage report is exact to the millisecond, unlike the sampled frames.
    if (this.outage === null && this.killed !== null && frame.outage?.leaderId === this.killed && frame.outage.toMs > this.killedMs) {
      this.outage = frame.outage;
    }
    if (this.cut !== null && !this.isCutSeen) {
      const all = links(frame).flat();
      const state = (from, to) => all.find((link) => link.from === from && link.to === to)?.state;
      this.isCutSeen = state(this.cut.from, this.cut.to) === 'silent' && state(this.cut.to, this.cut.from) === 'ok';
    }
    this.draw();
    this.onFrame?.();
  }

  async kill() {
    const killed = this.leader;
    // If the killed member serves this page, no response arrives.
    Object.assign(this, { killed, killedMs: this.nowMs });
    try {
      await this.do(this.actions.kill, { [membersOf(this.actions.kill)[0].name]: killed });
    } catch (problem) {
      const isAnswer = problem instanceof NotDone || (problem instanceof Refused && problem.status > 0 && problem.status < 500);
      if (isAnswer) {
        this.killed = null;
        throw problem;
      }
    }
  }

  async cutOneWay() {
    const [from, to] = membersOf(this.actions.cut);
    const cut = { from: this.leader, to: this.follower };
    await this.restart();
    await this.do(this.actions.cut, { [from.name]: cut.from, [to.name]: cut.to });
    this.cut = cut;
  }

  async transfer() {
    await this.restart();
    // Wait until the target has restarted.
    while (!this.members.includes(this.follower)) {
      await new Promise((seen) => { this.onFrame = () => seen(null); });
    }
    await this.do(this.actions.transfer, { [membersOf(this.actions.transfer)[0].name]: this.follower });
  }

  async back() {
    const { timeline } = this.travel;
    const spans = timeline.spans.filter((span) => span.toMs >= this.killedMs && span.fromMs <= this.successorMs);
    const gone = spans.find((span) => span.health === 'NO_LEADER') ?? spans.find((span) => span.health !== 'HEALTHY');
    this.travel.go(gone?.fromMs ?? timeline.floorAfter(this.killedMs));
  }

  async restore() {
    if (this.cut !== null) {
      await this.do(this.actions.heal, {});
    }
    await this.restart();
    this.travel.live();
    this.end();
  }

  /** Restarts the killed member, once. */
  async restart() {
    const [which] = membersOf(this.actions.restart);
    if (this.killed !== null && this.restartedMs === null) {
      await this.do(this.actions.restart, which ? { [which.name]: this.killed } : {});
      this.restartedMs = this.nowMs;
    }
  }

  async do(action, parameters) {
    const answer = await act(action.name, parameters);
    if (answer.outcome !== 'DONE') {
      throw new NotDone(answer.error ?? answer.text);
    }
  }

  async run() {
    this.isRunning = true;
    this.problem = null;
    this.draw();
    try {
      await STEPS[this.step].run(this);
    } catch (problem) {
      this.problem = problem.message;
    }
    this.isRunning = false;
    this.draw();
  }

  next() {
    this.step += 1;
    this.problem = null;
    const { section } = STEPS[this.step];
    this.highlight(typeof section === 'function' ? section(this) : section);
    this.draw();
  }

  draw() {
    if (this.step === null) {
      return;
    }
    const step = STEPS[this.step];
    const button = step.button?.(this);
    const isLast = this.step === STEPS.length - 1;
    show(this.panel,
      h('p', { class: 'muted' }, `Tour, step ${this.step + 1} of ${STEPS.length}`),
      h('h2', { tabindex: -1 }, step.title),
      h('p', { class: 'tour-text', 'aria-live': 'polite' }, step.text(this)),
      this.problem && h('p', { class: 'problem' }, this.problem),
      h('p', { class: 'tour-buttons' },
        button && h('button', {
          class: 'button primary', type: 'button', 'data-key': 'run', 'data-act': 'tour-run',
          disabled: this.isRunning || button === NOT_NOW }, button),
        !isLast && h('button', {
          class: button ? 'button' : 'button primary', type: 'button', 'data-key': 'next', 'data-act': 'tour-next',
          disabled: !step.isDone(this) }, 'Next'),
        h('button', { class: 'quiet', type: 'button', 'data-key': 'end', 'data-act': 'tour-end' }, 'End the tour')));
  }
}
