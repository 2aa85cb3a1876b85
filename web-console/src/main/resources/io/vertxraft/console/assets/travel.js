// The selected time. The URL stores it as `at`; without one the page is live.

import { Polled } from './polled.js';
import { replaceRoute, route } from './route.js';

export class Travel {
  /**
   * @param timeline the available timestamps
   * @param frameAt returns what is recorded about a timestamp
   * @param changed called when the selection changes
   */
  constructor(timeline, frameAt, changed) {
    this.timeline = timeline;
    this.moment = new Polled(() => this.load(), (path, { at }) => frameAt(at));
    this.changed = changed;
    /** The moment looked at, null for live. */
    this.atMs = null;
    this.frame = null;
    this.problem = null;
    /** Whether the selected time is no longer recorded, and the outage at that time. */
    this.isMissing = false;
    this.outageId = null;
    /** The time of the event or incident that the selected frame must include, or null. */
    this.sinceMs = null;
  }

  get isLive() {
    return this.atMs === null;
  }

  /** The current position on the time bar. */
  get positionMs() {
    return this.atMs ?? this.timeline.lastMs;
  }

  start() {
    addEventListener('hashchange', () => this.readAddress());
    this.readAddress();
  }

  readAddress() {
    const { atMs } = route();
    if (atMs === null) {
      this.live();
    } else if (atMs !== this.atMs) {
      this.go(atMs);
    }
  }

  /** Returns to live mode or, in a bundle, to its last frame. */
  live() {
    if (this.timeline.isComplete) {
      this.go(this.timeline.lastMs);
    } else if (!this.isLive) {
      this.atMs = null;
      this.sinceMs = null;
      this.moment.clear();
      this.frame = null;
      this.problem = null;
      this.isMissing = false;
      replaceRoute({ atMs: null });
      this.changed();
    }
  }

  /**
   * Shows the newest frame at or before a time, or the next one if that frame is older than `sinceMs`. Requests made
   * during a fetch are coalesced into the last one.
   */
  go(timeMs, sinceMs = null) {
    this.atMs = this.timeline.floor(timeMs) ?? timeMs;
    this.sinceMs = sinceMs;
    if (this.atMs < sinceMs) {
      this.atMs = this.timeline.floorAfter(sinceMs);
    }
    replaceRoute({ atMs: this.atMs });
    const { key, answer, problem } = this.moment;
    if (key === null || answer || problem) {
      this.moment.clear();
      this.load();
    }
    this.changed();
  }

  load() {
    const { answer, problem } = this.moment.poll('history', { at: this.atMs }, Infinity);
    this.problem = problem;
    if (answer?.frame?.timeMs < this.sinceMs && answer.nextMs > this.atMs) {
      this.go(answer.nextMs, this.sinceMs);
    } else if (answer) {
      const { frame, outageId = null } = answer;
      Object.assign(this, { frame, outageId, isMissing: frame === null });
      if (frame === null && outageId) {
        replaceRoute({ tab: 'incidents', item: encodeURIComponent(outageId) });
      }
    }
    this.changed();
  }

  /** Shows the first frame that includes something that happened at a time. */
  goAfter(timeMs) {
    this.go(timeMs, timeMs);
  }

  /** Only the member knows the frames that it keeps around older outages. */
  step(steps) {
    const { answer } = this.moment;
    const isOlder = !this.isLive && this.atMs <= this.timeline.firstMs;
    const next = this.timeline.step(this.positionMs, steps) ?? (isOlder ? answer?.[steps > 0 ? 'nextMs' : 'previousMs'] : null);
    if (next) {
      this.go(next);
    } else if (steps > 0 && (answer || !isOlder)) {
      this.live();
    }
  }

  stepEvent(direction) {
    const mark = this.timeline.eventFrom(this.positionMs, direction);
    if (mark !== null) {
      this.goAfter(mark);
    }
  }

  first() {
    if (this.timeline.firstMs !== null) {
      this.go(this.timeline.firstMs);
    }
  }

  trouble() {
    const incident = this.timeline.troubleBefore(this.sinceMs ?? this.positionMs) ?? this.timeline.troubleBefore(Infinity);
    if (incident !== null) {
      this.go(incident.insideMs, incident.fromMs);
    }
  }
}
