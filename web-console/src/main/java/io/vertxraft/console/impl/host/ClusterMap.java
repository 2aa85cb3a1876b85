package io.vertxraft.console.impl.host;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import io.vertxraft.impl.quorum.GroupOverview;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** The groups of each node by state and load, in a size that depends only on the node count. */
public final class ClusterMap {
  /** How many troubled groups, and how many of the busiest, are named for a node. */
  private static final int NAMED_MAX = 3;

  /** Degraded groups are not named, because one failed node degrades thousands alike. */
  private static final Set<GroupState> TROUBLED =
      EnumSet.of(GroupState.FAILED, GroupState.NO_LEADER, GroupState.STOPPED, GroupState.MOVING);

  private static final class Share {
    final Map<GroupState, Integer> states = new EnumMap<>(GroupState.class);
    final List<GroupInfo> troubled = new ArrayList<>();
    final List<GroupInfo> busiest = new ArrayList<>();
    double rate;
  }

  private final Map<String, Share> shares = new TreeMap<>();
  private final Map<String, Double> rates;

  /**
   * Distributes the groups. The load of a group counts for its leader.
   *
   * @param rates the entries per second of the groups that have any, or null if unknown
   */
  ClusterMap(GroupOverview groups, Map<String, Double> rates) {
    this.rates = rates;
    Comparator<GroupInfo> worst = Comparator.comparing(GroupInfo::state);
    Comparator<GroupInfo> busiest = Comparator.comparingDouble(this::rateOf).reversed();
    for (GroupOverview.Cohort cohort : groups.cohorts()) {
      GroupInfo group = cohort.sample();
      for (List<String> members : List.of(group.voters(), group.learners())) {
        for (String nodeId : members) {
          Share share = shareOf(nodeId);
          share.states.merge(group.state(), cohort.size(), Integer::sum);
          if (TROUBLED.contains(group.state())) {
            cohort.first().forEach(each -> rank(share.troubled, each, worst));
          }
        }
      }
    }
    for (GroupInfo group : groups.busy()) {
      if (rateOf(group) > 0) {
        Share share = shareOf(group.leaderId());
        share.rate += rateOf(group);
        rank(share.busiest, group, busiest);
      }
    }
  }

  private Share shareOf(String nodeId) {
    return shares.computeIfAbsent(nodeId, id -> new Share());
  }

  private double rateOf(GroupInfo group) {
    return rates == null ? 0 : rates.getOrDefault(group.groupId(), 0.0);
  }

  private static void rank(List<GroupInfo> top, GroupInfo group, Comparator<GroupInfo> order) {
    top.add(group);
    top.sort(order);
    if (top.size() > NAMED_MAX) {
      top.remove(NAMED_MAX);
    }
  }

  private Double shown(double rate) {
    return rates == null ? null : Math.round(rate * 10) / 10.0;
  }

  /** Describes the groups of a node; {@code row} describes a named one. */
  JsonObject toJson(String nodeId, Function<GroupInfo, JsonObject> row) {
    Share share = shares.getOrDefault(nodeId, new Share());
    JsonObject states = new JsonObject();
    share.states.forEach((state, count) -> states.put(state.name(), count));
    List<GroupInfo> named = new ArrayList<>(share.troubled);
    share.busiest.stream().filter(group -> !share.troubled.contains(group)).forEach(named::add);
    JsonArray rows = new JsonArray();
    named.forEach(
        group -> rows.add(row.apply(group).put("entriesPerSecond", shown(rateOf(group)))));
    return JsonObject.of("states", states, "notable", rows)
        .put("entriesPerSecond", shown(share.rate));
  }
}
