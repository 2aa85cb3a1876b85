package io.vertxraft.console.impl.outage;

/** The cause of blocked or slow writes. */
public enum OutageCause {
  /** The member's process crashed or was killed. */
  ENDED,
  /** The member was closed. */
  CLOSED,
  /** The member's storage or state machine failed. */
  FAILED,
  /** The member's process was paused; the report gives the reason if it is known. */
  PAUSED,
  /** The member's disk was slow. */
  DISK,
  /** The member's state machine was slow. */
  STATE_MACHINE,
  /** The member was running but partitioned from the others. */
  CUT_OFF,
  /** The events do not reveal the cause. */
  UNKNOWN,
  /** No node of the group was running. */
  ALL_DOWN
}
