// The known history: frame timestamps, health spans and events.

/** Frames of one health, leader and term further apart than this do not join. */
const GAP_MS = 10000;
/** The page keeps this many events, or as many as the member if that is more. */
const EVENTS_KEPT = 1000;
/** By this time into an outage the members have noticed it, and its frames are still among those kept for longer. */
const NOTICED_MS = 5000;

/** Index of the last element that is not above the value, -1 if all are. */
export function floorIndex(sorted, value) {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sorted[middle] <= value) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low - 1;
}

const termOf = (frame) =>
  Math.max(0, ...frame.members.map((member) => member.status?.term ?? 0));

function spanOf(frame) {
  return {
    fromMs: frame.timeMs, toMs: frame.timeMs, health: frame.health, leaderId: frame.leaderId ?? null,
    term: termOf(frame), headline: frame.banner.headline,
  };
}

function joins(last, span) {
  return last && last.health === span.health && (last.leaderId ?? null) === (span.leaderId ?? null)
    && last.term === span.term && span.fromMs - last.toMs <= GAP_MS;
}

function append(spans, span) {
  const last = spans.at(-1);
  if (joins(last, span)) {
    last.toMs = Math.max(last.toMs, span.toMs);
  } else {
    spans.push({ ...span });
  }
}

export class Timeline {
  constructor() {
    /** Times of all known frames, ascending. */
    this.moments = [];
    this.spans = [];
    /** Oldest first. Peers' events and stored ones arrive late, so this is not the order of their sequence numbers. */
    this.events = [];
    /** Reports of outages, newest first: their times are exact, also where no frame was recorded. */
    this.outages = [];
    this.keepMs = 300000;
    /** The member's limit. */
    this.eventsMax = EVENTS_KEPT;
  }

  get firstMs() {
    return this.moments[0] ?? null;
  }

  /** Whether nothing will be added: the frames are those of a file. */
  get isComplete() {
    return this.keepMs === Infinity;
  }

  get lastMs() {
    return this.moments.at(-1) ?? null;
  }

  /** Adds the frame that came last. */
  add(frame) {
    if (this.lastMs !== null && frame.timeMs <= this.lastMs) {
      return;
    }
    this.moments.push(frame.timeMs);
    append(this.spans, spanOf(frame));
    this.addEvents(frame.events ?? []);
    this.trim();
  }

  /**
   * Merges the server's history. Earlier and later frames are kept, because they may have come from a member that is
   * now down.
   */
  load(overview) {
    const { firstMs, lastMs, moments = [], spans = [], events = [], eventsMax = EVENTS_KEPT } = overview;
    this.eventsMax = eventsMax;
    if (Number.isFinite(firstMs) && Number.isFinite(lastMs)) {
      const own = this.spans;
      const known = this.moments;
      this.moments = [
        ...known.filter((timeMs) => timeMs < firstMs), ...moments, ...known.filter((timeMs) => timeMs > lastMs)];
      this.spans = [];
      own.filter((span) => span.fromMs < firstMs)
        .forEach((span) => append(this.spans, { ...span, toMs: Math.min(span.toMs, firstMs) }));
      spans.forEach((span) => append(this.spans, span));
      own.filter((span) => span.toMs > lastMs)
        .forEach((span) => append(this.spans, { ...span, fromMs: Math.max(span.fromMs, lastMs) }));
    }
    this.addEvents(events);
    this.trim();
  }

  /** Replaces everything by frames that are all here. */
  replace(frames, events) {
    Object.assign(this, { moments: [], spans: [], events: [], keepMs: Infinity, eventsMax: Infinity });
    frames.forEach((frame) => {
      this.moments.push(frame.timeMs);
      append(this.spans, spanOf(frame));
    });
    this.addEvents(events);
  }

  addEvents(events) {
    const known = new Set(this.events.map((event) => event.sequence));
    const added = events.filter((event) => !known.has(event.sequence));
    if (added.length > 0) {
      this.events = [...this.events, ...added]
        .sort((a, b) => a.timeMs - b.timeMs || a.sequence - b.sequence).slice(-Math.max(EVENTS_KEPT, this.eventsMax));
    }
  }

  /** Discards the events after a console restart, which resets the sequence numbers. */
  forgetEvents() {
    this.events = [];
  }

  trim() {
    const oldest = this.lastMs - this.keepMs;
    const gone = floorIndex(this.moments, oldest - 1) + 1;
    if (gone > 0) {
      this.moments.splice(0, gone);
      this.spans = this.spans.filter((span) => span.toMs >= oldest);
    }
  }

  /** The newest moment at or before a time, or null. */
  floor(timeMs) {
    return this.moments[floorIndex(this.moments, timeMs)] ?? null;
  }

  /** The moment some steps further, or null beyond the ends and from a time before the first. */
  step(timeMs, steps) {
    return timeMs < this.firstMs ? null : this.moments[floorIndex(this.moments, timeMs) + steps] ?? null;
  }

  /** The nearest time of an event before or after, or null. */
  eventFrom(timeMs, direction) {
    const marks = this.events.map((event) => event.timeMs)
      .filter((mark) => mark >= this.firstMs && mark <= this.lastMs);
    return direction < 0
      ? marks.filter((mark) => this.floorAfter(mark) < timeMs).at(-1) ?? null
      : marks.find((mark) => mark > timeMs) ?? null;
  }

  /** The first moment at or after a time: the one that shows what happened then. */
  floorAfter(timeMs) {
    const at = floorIndex(this.moments, timeMs);
    return this.moments[at] === timeMs ? timeMs : this.moments[at + 1] ?? this.lastMs;
  }

  /** The latest outage that began before a time, or null: its start, and a time inside it. */
  troubleBefore(timeMs) {
    const latest = this.outages.find(({ fromMs }) => fromMs < timeMs);
    return latest ? { fromMs: latest.fromMs, insideMs: latest.fromMs + Math.min(NOTICED_MS, Math.max(0, latest.durationMs - 1)) } : null;
  }

  spanAt(timeMs) {
    return this.spans.findLast((span) => span.fromMs <= timeMs) ?? null;
  }

  /** What had happened by then, newest first. */
  eventsUntil(timeMs) {
    return this.events.filter((event) => event.timeMs <= timeMs).reverse();
  }
}
