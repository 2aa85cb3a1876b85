package io.vertxraft.runtime.host.listing;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupPage;
import io.vertxraft.GroupState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Filters and orders groups, and cuts out one page. */
final class GroupPager {
  private final GroupFilter filter;

  /** The last group of the previous page: its state's rank, which is 0 by id, and its id. */
  private final int afterRank;

  private final String afterId;

  /** Throws {@link IllegalArgumentException} if the filter's cursor does not fit its order. */
  GroupPager(GroupFilter filter) {
    this.filter = filter;
    String after = filter.getAfter() == null ? "" : filter.getAfter();
    int colon = after.indexOf(':');
    if (!after.isEmpty() && filter.isWorstFirst() != colon > 0) {
      throw new IllegalArgumentException(
          format("after is '%s': pass the next value of a page in the same order", after));
    }
    this.afterRank = colon > 0 ? GroupState.parse(after.substring(0, colon)).ordinal() : 0;
    this.afterId = after.substring(colon + 1);
  }

  /** Returns the page of groups that are ordered by id. */
  GroupPage page(Collection<GroupInfo> groups, List<String> unreachable) {
    Map<GroupState, Integer> counts = new EnumMap<>(GroupState.class);
    List<GroupInfo> rest = new ArrayList<>();
    int total = 0;
    for (GroupInfo group : groups) {
      if (matches(group)) {
        counts.merge(group.state(), 1, Integer::sum);
        if (filter.getStates().isEmpty() || filter.getStates().contains(group.state())) {
          total++;
          if (rank(group) > afterRank
              || (rank(group) == afterRank && group.groupId().compareTo(afterId) > 0)) {
            rest.add(group);
          }
        }
      }
    }
    rest.sort(Comparator.comparingInt(this::rank));
    if (rest.size() <= filter.getLimit()) {
      return new GroupPage(rest, null, total, counts, unreachable);
    }
    GroupInfo last = rest.get(filter.getLimit() - 1);
    String next = filter.isWorstFirst() ? last.state() + ":" + last.groupId() : last.groupId();
    return new GroupPage(rest.subList(0, filter.getLimit()), next, total, counts, unreachable);
  }

  private int rank(GroupInfo group) {
    return filter.isWorstFirst() ? group.state().ordinal() : 0;
  }

  private boolean matches(GroupInfo group) {
    return (filter.getGroupId() == null || filter.getGroupId().equals(group.groupId()))
        && (filter.getIdContains() == null || group.groupId().contains(filter.getIdContains()))
        && (filter.getLeaderId() == null || filter.getLeaderId().equals(group.leaderId()))
        && (!filter.isReadOnly() || group.quorum().readOnly())
        && (filter.getNodeId() == null || ReplicaRow.hasMember(group, filter.getNodeId()));
  }
}
