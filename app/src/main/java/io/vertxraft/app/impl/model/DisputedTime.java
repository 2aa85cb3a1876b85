package io.vertxraft.app.impl.model;

import io.vertxraft.RaftAlarm;

/** Ends a handler that reads the time of day while no quorum of the voters agrees on it. */
final class DisputedTime extends IllegalStateException {
  private static final long serialVersionUID = 1;

  DisputedTime() {
    super(
        "the time of day is unknown, because the clocks of no quorum agree within 30 s (alarm "
            + RaftAlarm.CLOCK_SKEW
            + "): synchronize the members' clocks, or start a missing voter");
  }
}
