package io.vertxraft.impl.quorum;

import io.vertx.core.Future;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupPage;
import io.vertxraft.GroupState;
import io.vertxraft.RaftHost;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A summary of a host's listing whose size does not grow with idle groups.
 *
 * @param cohorts all groups, ordered by the first id of each cohort
 * @param busy at least the groups that have recently committed entries
 * @param unreachable the nodes whose replicas are missing
 */
public record GroupOverview(List<Cohort> cohorts, List<GroupInfo> busy, List<String> unreachable) {
  static final int NAMED_MAX = 10;

  /**
   * Groups that have the same state, members and verdict.
   *
   * @param first the first few by id
   */
  public record Cohort(List<GroupInfo> first, int size) {
    /** Returns a group that stands for all of them. */
    public GroupInfo sample() {
      return first.get(0);
    }
  }

  /**
   * The registered groups of which no node that answers holds a replica.
   *
   * @param first the first ids; a host of an earlier release names only five
   * @param silent the other nodes, which may hold them
   */
  public record Lost(List<String> first, int count, Set<String> silent) {
    public static final Lost NONE = new Lost(List.of(), 0, Set.of());

    /** Returns the named groups as rows of a listing, by id. */
    public NavigableMap<String, GroupInfo> rows() {
      String detail =
          silent.isEmpty()
              ? "no node holds a replica"
              : "no replica on a node that answers; no answer from "
                  + String.join(", ", new TreeSet<>(silent));
      NavigableMap<String, GroupInfo> rows = new TreeMap<>();
      for (String id : first) {
        rows.put(
            id, new GroupInfo(id, GroupState.NO_LEADER, null, 0, List.of(), List.of(), 0, detail));
      }
      return rows;
    }

    /**
     * Returns these groups, or none if the registry's leader reaches other nodes than a listing.
     */
    public Lost in(List<String> unreachable) {
      return silent.equals(Set.copyOf(unreachable)) ? this : NONE;
    }
  }

  /** A host that keeps a {@link GroupIndex}. */
  public interface Source {
    /** Summarizes the local replicas, or the groups of all nodes. */
    Future<GroupOverview> overview(boolean isLocal);

    /** Finds the lost groups; none while the registry has no leader. */
    Future<Lost> lostGroups();

    /** Lists a page as {@link RaftHost#listGroups} does, but including the lost groups. */
    Future<GroupPage> listWithLost(GroupFilter filter);
  }

  /** Lists a page of a host's cluster that includes the lost groups. */
  public static Future<GroupPage> listWithLost(RaftHost host, GroupFilter filter) {
    return host instanceof Source source ? source.listWithLost(filter) : host.listGroups(filter);
  }

  /** Finds the groups that this summary of a host's cluster lacks. */
  public Future<Lost> lost(RaftHost host) {
    return host instanceof Source source
        ? source.lostGroups().map(lost -> lost.in(unreachable))
        : Future.succeededFuture(Lost.NONE);
  }

  /** Summarizes a host's groups now. An application's own implementation is listed in full. */
  public static Future<GroupOverview> of(RaftHost host, boolean isLocal) {
    return host instanceof Source source
        ? source.overview(isLocal)
        : list(
            host,
            new GroupFilter().setLocal(isLocal).setLimit(GroupFilter.LIMIT_MAX),
            new GroupIndex(),
            new TreeSet<>());
  }

  private static Future<GroupOverview> list(
      RaftHost host, GroupFilter filter, GroupIndex index, Set<String> unreachable) {
    return host.listGroups(filter)
        .compose(
            page -> {
              page.groups().forEach(group -> index.set(group.groupId(), group));
              unreachable.addAll(page.unreachable());
              return page.next() != null
                  ? list(host, new GroupFilter(filter).setAfter(page.next()), index, unreachable)
                  : Future.succeededFuture(
                      new GroupOverview(
                          index.overview(List.of()).cohorts(),
                          List.copyOf(index.all()),
                          List.copyOf(unreachable)));
            });
  }

  /** Returns the number of groups in each state that has any. */
  public Map<GroupState, Integer> counts() {
    Map<GroupState, Integer> counts = new EnumMap<>(GroupState.class);
    cohorts.forEach(cohort -> counts.merge(cohort.sample().state(), cohort.size(), Integer::sum));
    return counts;
  }
}
