// The selected time. The URL stores it as `at`; without one the page is live.

import { replaceRoute, route } from './route.js';

export class Travel {
  /**
   * @param timeline the available timestamps
   * @param frameAt returns the frame and the outage id of a timestamp
   * @param changed called when the selection changes
   */
  constructor(timeline, frameAt, changed) {
    this.timeline = timeline;
    this.frameAt = frameAt;
    this.changed = changed;
    /** The moment looked at, null for live. */
    this.atMs = null;
    this.frame = null;
    this.problem = null;
    /** Whether the selected time is no longer recorded, and the outage at that time. */
    this.isMissing = false;
    this.outageId = null;
    this.isBusy = false;
    this.wantedMs = null;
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
      this.wantedMs = null;
      this.frame = null;
      this.problem = null;
      this.isMissing = false;
      replaceRoute({ atMs: null });
      this.changed();
    }
  }

  /** Shows the newest frame at or before a time. Requests made during a fetch are coalesced into the last one. */
  async go(timeMs) {
    const atMs = this.timeline.floor(timeMs) ?? timeMs;
    this.atMs = atMs;
    replaceRoute({ atMs });
    this.wantedMs = atMs;
    this.changed();
    if (this.isBusy) {
      return;
    }
    this.isBusy = true;
    while (this.wantedMs !== null) {
      const next = this.wantedMs;
      this.wantedMs = null;
      await this.fetch(next);
    }
    this.isBusy = false;
  }

  async fetch(timeMs) {
    try {
      const { frame, outageId } = await this.frameAt(timeMs);
      if (!this.isLive && this.wantedMs === null) {
        Object.assign(this, { frame, outageId, isMissing: frame === null, problem: null });
        if (frame === null && outageId) {
          replaceRoute({ tab: 'incidents', item: encodeURIComponent(outageId) });
        }
      }
    } catch (problem) {
      this.problem = problem.message;
    }
    this.changed();
  }

  /** Shows the first frame that includes something that happened at a time. */
  goAfter(timeMs) {
    return this.go(timeMs < this.timeline.firstMs ? timeMs : this.timeline.floorAfter(timeMs));
  }

  step(steps) {
    const next = this.timeline.step(this.positionMs, steps);
    if (next !== null) {
      this.go(next);
    } else if (steps > 0) {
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
    const fromMs = this.timeline.troubleBefore(this.positionMs)
      ?? this.timeline.troubleBefore(Infinity);
    if (fromMs !== null) {
      this.goAfter(fromMs);
    }
  }
}
