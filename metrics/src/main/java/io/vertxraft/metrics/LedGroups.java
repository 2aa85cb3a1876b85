package io.vertxraft.metrics;

import io.vertx.core.Future;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.RaftHost;
import io.vertxraft.impl.quorum.QuorumSummary;
import java.util.HashSet;
import java.util.Set;

/**
 * The verdict on the groups that a host leads, from its own replicas.
 *
 * @param readOnly the number of those in read-only mode
 * @param faultTolerance the lowest number of voters that may fail; NaN if it leads none
 */
record LedGroups(int readOnly, double faultTolerance) {
  static final LedGroups NONE = new LedGroups(0, Double.NaN);

  static Future<LedGroups> of(RaftHost host, String nodeId) {
    return NONE.plus(
        host, new GroupFilter().setLocal(true).setLeaderId(nodeId).setLimit(GroupFilter.LIMIT_MAX));
  }

  private Future<LedGroups> plus(RaftHost host, GroupFilter filter) {
    return host.listGroups(filter)
        .compose(
            page -> {
              Set<GroupInfo.Quorum> judged = new HashSet<>();
              int count = readOnly;
              double lowest = faultTolerance;
              for (GroupInfo group : page.groups()) {
                count += group.quorum().readOnly() ? 1 : 0;
                if (!group.voters().isEmpty() && judged.add(group.quorum())) {
                  int spare = QuorumSummary.of(group).tally().spare();
                  lowest = Double.isNaN(lowest) ? spare : Math.min(lowest, spare);
                }
              }
              LedGroups sum = new LedGroups(count, lowest);
              return page.next() == null
                  ? Future.succeededFuture(sum)
                  : sum.plus(host, new GroupFilter(filter).setAfter(page.next()));
            });
  }
}
