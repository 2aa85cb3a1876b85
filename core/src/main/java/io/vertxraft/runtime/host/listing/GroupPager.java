package io.vertxraft.runtime.host.listing;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupPage;
import io.vertxraft.GroupState;
import io.vertxraft.impl.host.Fragility;
import io.vertxraft.impl.host.Placement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Filters and orders groups, and cuts out one page. */
final class GroupPager {
  private final GroupFilter filter;
  private final Placement placement;

  /** The last group of the previous page: its state's rank, which is 0 by id, and its id. */
  private final int afterRank;

  private final String afterId;

  /** Throws {@link IllegalArgumentException} if the filter's cursor does not fit its order. */
  GroupPager(GroupFilter filter, Placement placement) {
    this.filter = filter;
    this.placement = placement;
    String after = filter.getAfter() == null ? "" : filter.getAfter();
    int colon = after.indexOf(':');
    if (!after.isEmpty() && filter.isWorstFirst() != colon > 0) {
      throw new IllegalArgumentException(
          format("after is '%s': pass the next value of a page in the same order", after));
    }
    this.afterRank = colon > 0 ? GroupState.parse(after.substring(0, colon)).ordinal() : 0;
    this.afterId = after.substring(colon + 1);
  }

  /** Returns the page. Only a search for a part of the id visits every group. */
  GroupPage page(Collection<NavigableMap<String, GroupInfo>> cohorts, List<String> unreachable) {
    Map<GroupState, Integer> counts = new EnumMap<>(GroupState.class);
    List<GroupInfo> rest = new ArrayList<>();
    int total = 0;
    for (NavigableMap<String, GroupInfo> cohort : cohorts) {
      GroupInfo sample = cohort.firstEntry().getValue();
      if (!matches(sample)) {
        continue;
      }
      NavigableMap<String, GroupInfo> found = withId(cohort);
      counts.merge(sample.state(), found.size(), Integer::sum);
      if (filter.getStates().isEmpty() || filter.getStates().contains(sample.state())) {
        total += found.size();
        if (rank(sample) >= afterRank) {
          // A stream would count the whole tail first.
          Iterator<GroupInfo> later =
              found.tailMap(rank(sample) == afterRank ? afterId : "", false).values().iterator();
          for (int i = 0; i <= filter.getLimit() && later.hasNext(); i++) {
            rest.add(later.next());
          }
        }
      }
    }
    rest.sort(Comparator.comparingInt(this::rank).thenComparing(GroupInfo::groupId));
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

  private NavigableMap<String, GroupInfo> withId(NavigableMap<String, GroupInfo> cohort) {
    String id = filter.getGroupId();
    String part = filter.getIdContains();
    if (id == null && part == null) {
      return cohort;
    }
    NavigableMap<String, GroupInfo> found =
        new TreeMap<>(id == null ? cohort : cohort.subMap(id, true, id, true));
    found.keySet().removeIf(each -> part != null && !each.contains(part));
    return found;
  }

  /** Applies the conditions on which all groups of a cohort agree. */
  private boolean matches(GroupInfo group) {
    return (filter.getLeaderId() == null || filter.getLeaderId().equals(group.leaderId()))
        && (!filter.isReadOnly() || group.quorum().readOnly())
        && (!filter.isFragile() || Fragility.of(group, placement) != null)
        && (filter.getNodeId() == null || ReplicaRow.hasMember(group, filter.getNodeId()));
  }
}
