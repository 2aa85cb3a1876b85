package io.vertxraft.console.impl.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainReport;
import io.vertxraft.GroupPage;
import io.vertxraft.GroupState;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftStatus;
import io.vertxraft.console.ClusterHealth;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The nodes of a cluster and the counts of its groups at one moment.
 *
 * @param statuses the local host's status, then those of the peers that answered
 * @param groups any page of the unfiltered listing
 * @param consoles the configured URLs of the nodes' consoles
 */
public record HostPicture(
    String clusterId, List<HostStatus> statuses, GroupPage groups, Map<String, String> consoles) {
  private static final int STEPS_MAX = 10;
  private static final int NAMES_MAX = 5;

  HostStatus own() {
    return statuses.get(0);
  }

  private Optional<HostStatus> statusOf(String nodeId) {
    return statuses.stream().filter(status -> status.nodeId().equals(nodeId)).findFirst();
  }

  /** Returns the URL of a node's console, or null. A configured one takes precedence. */
  public String consoleOf(String nodeId) {
    // The URL becomes a link, so other schemes, such as javascript, are dropped.
    String advertised =
        statusOf(nodeId)
            .map(status -> status.attributes().get(RaftStatus.CONSOLE_URL))
            .filter(url -> url.startsWith("http://") || url.startsWith("https://"))
            .orElse(null);
    return consoles.getOrDefault(nodeId, advertised);
  }

  private List<String> down() {
    return own().nodes().stream().filter(node -> !node.up()).map(NodeInfo::nodeId).toList();
  }

  /** Returns the nodes that are up and have not listed their groups, such as plain nodes. */
  private List<String> unlisted() {
    return own().nodes().stream()
        .filter(node -> node.up() && groups.unreachable().contains(node.nodeId()))
        .map(NodeInfo::nodeId)
        .toList();
  }

  /** Returns the health of the worst group; at best degraded while a node does not answer. */
  public ClusterHealth health() {
    boolean isComplete = down().isEmpty() && unlisted().isEmpty() && !lacksRegistry();
    return Stream.concat(
            Stream.of(isComplete ? ClusterHealth.HEALTHY : ClusterHealth.DEGRADED),
            groups.counts().entrySet().stream()
                .filter(count -> count.getValue() > 0)
                .map(count -> GroupRows.health(count.getKey())))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  private boolean lacksRegistry() {
    return statuses.stream()
        .flatMap(status -> status.alarms().stream())
        .anyMatch(alarm -> RaftAlarm.REGISTRY_UNAVAILABLE.equals(alarm.getCode()));
  }

  private String headline() {
    List<String> problems = new ArrayList<>();
    name(problems, down(), " is down", " are down");
    name(problems, unlisted(), " does not answer as a host", " do not answer as hosts");
    count(problems, GroupState.FAILED, "has a failed replica", "have a failed replica");
    count(problems, GroupState.NO_LEADER, "has no leader", "have no leader");
    count(problems, GroupState.DEGRADED, "is degraded", "are degraded");
    count(problems, GroupState.STOPPED, "is stopped", "are stopped");
    if (lacksRegistry()) {
      problems.add("the registry is unavailable");
    }
    String condition =
        problems.isEmpty()
            ? format(
                "%s on %s",
                Words.count(GroupRows.total(groups), "group", "groups"),
                Words.count(own().nodes().size(), "node", "nodes"))
            : String.join("; ", problems);
    int pending = finalizationsPending();
    return pending == 0
        ? condition
        : format(
            "%s; the upgrade of %s awaits finalization",
            condition, Words.count(pending, "group", "groups"));
  }

  private int finalizationsPending() {
    return statuses.stream().mapToInt(HostStatus::finalizationsPending).sum();
  }

  private static void name(List<String> problems, List<String> nodes, String one, String many) {
    if (!nodes.isEmpty()) {
      problems.add(
          (nodes.size() > NAMES_MAX ? nodes.size() + " nodes" : Words.list(nodes))
              + (nodes.size() == 1 ? one : many));
    }
  }

  private void count(List<String> problems, GroupState state, String one, String many) {
    int count = groups.counts().get(state);
    if (count > 0) {
      problems.add(Words.count(count, "group " + one, "groups " + many));
    }
  }

  /** Returns the body of the {@code health} endpoint. */
  public JsonObject healthJson() {
    return new JsonObject()
        .put("health", health().name())
        .put("headline", headline())
        .put("clusterId", clusterId)
        .put("seenFrom", own().nodeId())
        .mergeIn(GroupRows.counts(groups));
  }

  /** Returns the body of the {@code nodes} endpoint. */
  public JsonObject toJson() {
    JsonArray nodes = new JsonArray();
    own().nodes().forEach(node -> nodes.add(row(node)));
    JsonArray operations = new JsonArray();
    for (HostStatus status : statuses) {
      status.operations().forEach(one -> operations.add(brief(one).put("runsOn", status.nodeId())));
    }
    JsonArray alarms = new JsonArray();
    own().alarms().forEach(alarm -> alarms.add(alarm.toJson().put("nodeId", own().nodeId())));
    // Alarms about peers would be repeated by every node.
    for (HostStatus status : statuses.subList(1, statuses.size())) {
      for (RaftAlarm alarm : status.alarms()) {
        if (alarm.getPeerId() == null) {
          String text = status.nodeId() + ": " + alarm.getText();
          alarms.add(alarm.toJson().put("nodeId", status.nodeId()).put("text", text));
        }
      }
    }
    return healthJson()
        .put("finalizationsPending", finalizationsPending())
        .put("nodes", nodes)
        .put("operations", operations)
        .put("alarms", alarms);
  }

  /** Prefers a node's own figures to those that its last ping carried. */
  private JsonObject row(NodeInfo node) {
    Optional<HostStatus> status = statusOf(node.nodeId());
    NodeInfo self =
        status.stream()
            .flatMap(reported -> reported.nodes().stream())
            .filter(listed -> listed.nodeId().equals(node.nodeId()))
            .findFirst()
            .orElse(node);
    return node.toJson()
        .put("replicas", self.replicas())
        .put("leaders", self.leaders())
        .put("draining", node.draining() || self.draining())
        .put("decommissioning", node.decommissioning() || self.decommissioning())
        .put("consoleUrl", consoleOf(node.nodeId()))
        .put("budget", status.map(reported -> reported.budget().toJson()).orElse(null));
  }

  /** Returns a report with only its first steps. */
  private static JsonObject brief(DrainReport report) {
    List<JsonObject> steps =
        report.steps().stream().limit(STEPS_MAX).map(DrainReport.Step::toJson).toList();
    return report.toJson().put("steps", new JsonArray(steps));
  }
}
