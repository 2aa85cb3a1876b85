// The frames available to the page: received from the stream, recorded by the member, or read from a bundle.

import { get } from './api.js';
import { upgraded } from './legacy.js';

/** Frames are kept in the page, so that the history remains available if the member goes down. */
const FRAMES_MAX = 600;

export class Recording {
  constructor(timeline) {
    this.timeline = timeline;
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
  async load(keepMs) {
    this.timeline.keepMs = keepMs;
    const overview = await get('history');
    // Meanwhile a bundle may have been opened.
    if (this.hasServer) {
      this.timeline.load(overview);
    }
  }

  /** The frame of a time, which is null if it is no longer recorded, and the id of the outage at that time. */
  async frameAt(timeMs) {
    if (this.frames.has(timeMs) || !this.hasServer) {
      return { frame: this.frames.get(timeMs) ?? null, outageId: null };
    }
    try {
      const { frame, recorded, outageId } = await get('history', { at: timeMs });
      return { frame: recorded === false ? null : upgraded(frame), outageId };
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
    this.timeline.replace(bundle.frames, bundle.events);
    this.frames = new Map(bundle.frames.map((frame) => [frame.timeMs, frame]));
  }
}
