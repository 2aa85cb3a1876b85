package io.vertxraft.metrics;

import io.vertxraft.GroupInfo;
import io.vertxraft.impl.quorum.GroupOverview;
import io.vertxraft.impl.quorum.QuorumSummary;

/**
 * The verdict on the groups that a host leads.
 *
 * @param readOnly the number of those in read-only mode
 * @param faultTolerance the lowest number of voters that may fail; NaN if it leads none
 */
record LedGroups(int readOnly, double faultTolerance) {
  static final LedGroups NONE = new LedGroups(0, Double.NaN);

  static LedGroups of(GroupOverview groups, String nodeId) {
    int readOnly = 0;
    double lowest = Double.NaN;
    for (GroupOverview.Cohort cohort : groups.cohorts()) {
      GroupInfo group = cohort.sample();
      if (nodeId.equals(group.leaderId())) {
        readOnly += group.quorum().readOnly() ? cohort.size() : 0;
        if (!group.voters().isEmpty()) {
          int spare = QuorumSummary.of(group).tally().spare();
          lowest = Double.isNaN(lowest) ? spare : Math.min(lowest, spare);
        }
      }
    }
    return new LedGroups(readOnly, lowest);
  }
}
