package io.vertxraft.examples.benchmark.timeline;

/** A place that a command passes on a member. */
public enum Point {
  /** The application calls {@code apply}. */
  CALLED,
  /** The leader hands the entry to the transport. */
  SENT,
  /** The follower's context receives the entry. */
  RECEIVED,
  /** The member submits the entry to its storage. */
  SUBMITTED,
  /** The storage's thread reports the entry as durable. */
  DURABLE,
  /** The member's context receives that report. */
  PERSISTED,
  /** The follower hands its acknowledgement to the transport. */
  REPLIED,
  /** The leader receives the first acknowledgement. */
  ACKNOWLEDGED,
  /** The leader has the acknowledgements of both followers. */
  ACKNOWLEDGED_BY_BOTH,
  /** The state machine is called. */
  APPLYING,
  /** The application's future completes. */
  COMPLETED
}
