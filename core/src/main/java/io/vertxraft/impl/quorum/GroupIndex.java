package io.vertxraft.impl.quorum;

import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Keeps groups in cohorts that have the same state, members and verdict. The number of cohorts
 * depends on the nodes and not on the groups, so counting and paging skip the idle groups. Not
 * thread-safe.
 */
public final class GroupIndex {
  private record Shape(
      GroupState state,
      String leaderId,
      List<String> voters,
      List<String> learners,
      GroupInfo.Quorum quorum) {
    static Shape of(GroupInfo group) {
      return new Shape(
          group.state(), group.leaderId(), group.voters(), group.learners(), group.quorum());
    }
  }

  private final Map<String, GroupInfo> byId = new TreeMap<>();
  private final Map<Shape, NavigableMap<String, GroupInfo>> cohorts = new LinkedHashMap<>();

  /** The groups whose commit index has changed in this period, and in the previous one. */
  private Set<String> busy = new HashSet<>();

  private Set<String> busyBefore = new HashSet<>();

  /** Adds or replaces a group, or removes it if {@code group} is null. */
  public void set(String groupId, GroupInfo group) {
    GroupInfo old = group == null ? byId.remove(groupId) : byId.put(groupId, group);
    if (old != null) {
      cohorts.compute(
          Shape.of(old),
          (shape, cohort) -> {
            cohort.remove(groupId);
            return cohort.isEmpty() ? null : cohort;
          });
    }
    if (group == null) {
      busy.remove(groupId);
      return;
    }
    cohorts.computeIfAbsent(Shape.of(group), shape -> new TreeMap<>()).put(groupId, group);
    if (old != null && old.commitIndex() != group.commitIndex()) {
      busy.add(groupId);
    }
  }

  /** Starts a new period, and forgets which groups were busy before the last one. */
  public void age() {
    busyBefore = busy;
    busy = new HashSet<>();
  }

  /** Returns all groups, ordered by id. */
  public Collection<GroupInfo> all() {
    return Collections.unmodifiableCollection(byId.values());
  }

  /** Returns the cohorts, each by id. None is empty, and the caller must not change them. */
  public Collection<NavigableMap<String, GroupInfo>> cohorts() {
    return cohorts.values();
  }

  /** Returns an immutable summary. */
  public GroupOverview overview(List<String> unreachable) {
    return new GroupOverview(
        cohorts.values().stream()
            .sorted(Comparator.comparing(NavigableMap::firstKey))
            .map(
                cohort ->
                    new GroupOverview.Cohort(
                        cohort.values().stream().limit(GroupOverview.NAMED_MAX).toList(),
                        cohort.size()))
            .toList(),
        Stream.concat(busyBefore.stream(), busy.stream())
            .sorted()
            .distinct()
            .map(byId::get)
            .filter(Objects::nonNull)
            .toList(),
        unreachable);
  }
}
