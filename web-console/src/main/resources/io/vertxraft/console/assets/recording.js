// The frames available to the page: received from the stream, recorded by the member, or read from a bundle.

import { get } from './api.js';
import { upgraded } from './legacy.js';
import { Polled } from './polled.js';

/** Frames are kept in the page, so that the history remains available if the member goes down. */
const FRAMES_MAX = 600;

export class Recording {
  /** @param changed called when the member's history has arrived, or has failed to */
  constructor(timeline, changed) {
    this.timeline = timeline;
    this.history = new Polled(() => {
      this.merge();
      changed();
    });
    this.frames = new Map();
    /** Whether the member records frames too. */
    this.hasServer = false;
  }

  add(frame) {
    this.timeline.add(frame);
    this.frames.set(frame.timeMs, frame);
    if (this.frames.size > FRAMES_MAX) {
      this.frames.delete(this.frames.keys().next().value);
    }
  }

  /** Loads the history that the member recorded before the page was opened, or while it was hidden. */
  load(keepMs) {
    this.timeline.keepMs = keepMs;
    this.history.clear();
    this.merge();
  }

  merge() {
    const { answer } = this.history.poll('history', {}, Infinity);
    if (answer) {
      this.timeline.load(answer);
    }
  }

  /** Why the timeline lacks some of what the member has recorded, or null. */
  gap() {
    return this.hasServer && !this.history.answer ? this.history.problem ?? 'the request is pending' : null;
  }

  /**
   * The frame of a time, which is null if it is no longer recorded. The member adds the id of the outage at that time,
   * and the times of the neighbouring frames.
   */
  async frameAt(timeMs) {
    if (this.frames.has(timeMs) || !this.hasServer) {
      return { frame: this.frames.get(timeMs) ?? null };
    }
    try {
      const answer = await get('history', { at: timeMs });
      return { ...answer, frame: answer.recorded === false ? null : upgraded(answer.frame) };
    } catch (problem) {
      if (problem.status === 404) {
        return { frame: null, outageId: problem.body.outageId };
      }
      throw problem;
    }
  }

  /** Replaces everything by a bundle. */
  open(bundle) {
    this.hasServer = false;
    this.history.clear();
    this.timeline.replace(bundle.frames, bundle.events);
    this.frames = new Map(bundle.frames.map((frame) => [frame.timeMs, frame]));
  }
}
