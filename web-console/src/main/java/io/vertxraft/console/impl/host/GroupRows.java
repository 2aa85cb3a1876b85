package io.vertxraft.console.impl.host;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupPage;
import io.vertxraft.GroupState;
import io.vertxraft.RaftHost;
import io.vertxraft.console.ClusterHealth;
import io.vertxraft.console.impl.explain.BannerText;
import io.vertxraft.impl.quorum.QuorumSummary;
import io.vertxraft.impl.text.Words;
import java.util.Arrays;

/** Converts a host's listing to the JSON of the group list. */
public final class GroupRows {
  private GroupRows() {}

  /** Returns the health that a state counts as. */
  private static ClusterHealth health(GroupState state) {
    return switch (state) {
      case NO_LEADER, STOPPED -> ClusterHealth.NO_LEADER;
      case FAILED, DEGRADED -> ClusterHealth.DEGRADED;
      case MOVING, ACTIVE, QUIESCENT -> ClusterHealth.HEALTHY;
    };
  }

  /** Returns the number of groups in all states. */
  static int total(GroupPage page) {
    return page.counts().values().stream().mapToInt(Integer::intValue).sum();
  }

  /** Returns the fields that count a listing's groups. */
  public static JsonObject counts(GroupPage page) {
    JsonObject byHealth = new JsonObject();
    Arrays.stream(ClusterHealth.values()).forEach(health -> byHealth.put(health.name(), 0));
    JsonObject byState = new JsonObject();
    page.counts()
        .forEach(
            (state, count) -> {
              String health = health(state).name();
              byHealth.put(health, byHealth.getInteger(health) + count);
              byState.put(state.name(), count);
            });
    return new JsonObject()
        .put("total", total(page))
        .put("counts", byHealth)
        .put("states", byState)
        .put("unreachable", new JsonArray(page.unreachable()));
  }

  /** Returns a row. It links to the group's page if the host runs a replica. */
  public static JsonObject row(GroupInfo group, RaftHost host, NodeLayout layout) {
    boolean isLocal = host.replica(group.groupId()) != null;
    JsonObject row = group.toJson();
    row.remove("detail");
    row.remove("quorum");
    QuorumSummary summary = QuorumSummary.of(group);
    String fragility = layout.fragility(group);
    String headline = headline(group, fragility);
    boolean isReadOnly = group.quorum().readOnly();
    return row.put("health", BannerText.healthOf(GroupTotals.stateOf(group, summary)).name())
        .put("headline", isReadOnly ? headline + "; read-only" : headline)
        .put("readOnly", isReadOnly)
        .put("fragile", fragility != null)
        .put("role", isLocal ? role(group, host.nodeId()) : null)
        .put("href", isLocal ? "groups/" + group.groupId() + "/" : null);
  }

  private static String role(GroupInfo group, String nodeId) {
    return nodeId.equals(group.leaderId()) ? "LEADER" : "FOLLOWER";
  }

  private static String headline(GroupInfo group, String fragility) {
    if (group.detail() == null && group.state().isHealthy() && fragility != null) {
      return "Available, but " + fragility;
    }
    String text = group.detail() == null ? headline(group.state()) : Words.plain(group.detail());
    return fragility == null ? text : text + "; the group " + fragility;
  }

  private static String headline(GroupState state) {
    return switch (state) {
      case FAILED -> "A replica has failed";
      case NO_LEADER -> "No leader";
      case DEGRADED -> "A member is down or stopped";
      case STOPPED -> "All replicas are stopped";
      case MOVING -> "A membership change is in progress";
      case ACTIVE -> "Healthy";
      case QUIESCENT -> "Healthy and idle";
    };
  }
}
