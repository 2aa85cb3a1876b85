package io.vertxraft.console.impl.cluster;

import io.vertxraft.RaftStatus;

/** Measures how many commands a second the leader applies. Not thread-safe. */
final class WriteRate {
  private static final long WINDOW_MS_MIN = 1_000;

  /** An older sample dates from before a break in sampling. */
  private static final long WINDOW_MS_MAX = 15_000;

  private RaftStatus base;
  private Double rate;

  /**
   * Returns the latest rate, or null if it is unknown.
   *
   * @param leader the leader's report, or null if there is none
   */
  Double see(RaftStatus leader) {
    boolean continues =
        base != null
            && leader != null
            && leader.getTerm() == base.getTerm()
            && leader.getTimeMs() >= base.getTimeMs()
            && leader.getTimeMs() - base.getTimeMs() <= WINDOW_MS_MAX;
    if (!continues) {
      base = leader;
      rate = null;
    } else if (leader.getTimeMs() - base.getTimeMs() >= WINDOW_MS_MIN) {
      long commands = Math.max(0, leader.getCommandsApplied() - base.getCommandsApplied());
      rate = Math.round(10_000.0 * commands / (leader.getTimeMs() - base.getTimeMs())) / 10.0;
      base = leader;
    }
    return rate;
  }
}
