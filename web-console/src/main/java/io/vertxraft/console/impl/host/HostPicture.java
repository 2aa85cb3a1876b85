package io.vertxraft.console.impl.host;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainReport;
import io.vertxraft.GroupPage;
import io.vertxraft.GroupState;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.ProcessStatus;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftStatus;
import io.vertxraft.RegistryStatus;
import io.vertxraft.console.ClusterHealth;
import io.vertxraft.console.impl.text.AdvertisedWarnings;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The nodes of a cluster and the counts of its groups at one moment.
 *
 * @param statuses the local host's status, then those of the peers that answered
 * @param groups the counts of all groups
 * @param totals the verdicts on all groups
 * @param map the groups of each node
 * @param layout how the replicas are spread
 * @param figures the rates and the latency of the cluster
 * @param consoles the configured URLs of the nodes' consoles
 */
public record HostPicture(
    String clusterId,
    List<HostStatus> statuses,
    GroupPage groups,
    GroupTotals totals,
    ClusterMap map,
    NodeLayout layout,
    JsonObject figures,
    Map<String, String> consoles) {
  private static final int STEPS_MAX = 10;

  /** The alarms whose condition the banner states for the whole cluster. */
  private static final Set<String> IN_BANNER =
      Set.of(RaftAlarm.PEER_UNREACHABLE, RaftAlarm.NO_LEADER, RaftAlarm.REPLICATION_GAP);

  /** The alarms that several nodes raise for one cause. */
  private static final Set<String> OF_CLUSTER =
      Set.of(RaftAlarm.REGISTRY_UNAVAILABLE, RaftAlarm.DUPLICATE_GROUP);

  /** Returns what the best informed replica of the registry knows; no voters if none answers. */
  static RegistryStatus registryIn(List<HostStatus> statuses) {
    return statuses.stream()
        .filter(status -> status.registry() != null)
        .max(
            Comparator.comparing(
                    (HostStatus status) -> status.nodeId().equals(status.registry().leaderId()))
                .thenComparing(status -> status.registry().leaderId() != null)
                .thenComparing(status -> status.registry().voters().size()))
        .map(HostStatus::registry)
        .orElseGet(() -> new RegistryStatus(List.of(), null, List.of()));
  }

  RegistryStatus registry() {
    return registryIn(statuses);
  }

  /** Returns the number of groups that should exist. */
  int groupCount() {
    return GroupRows.total(groups) + totals.lost().count() + totals.missingShards();
  }

  List<DrainReport> operations() {
    return statuses.stream().flatMap(status -> status.operations().stream()).toList();
  }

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

  /** Returns the health of the worst group; at best degraded while a node does not answer. */
  public ClusterHealth health() {
    return new ClusterBanner(this).health();
  }

  int finalizationsPending() {
    return statuses.stream().mapToInt(HostStatus::finalizationsPending).sum();
  }

  /** Returns the body of the {@code health} endpoint. */
  public JsonObject healthJson() {
    ClusterBanner banner = new ClusterBanner(this);
    return new JsonObject()
        .put("health", banner.health().name())
        .put("headline", banner.headline())
        .put("banner", banner.toJson())
        .put("availability", banner.availability())
        .put("registry", registry().toJson())
        .put("clusterId", clusterId)
        .put("seenFrom", own().nodeId())
        .mergeIn(GroupRows.counts(withLost()));
  }

  /** Returns the counts as the group list has them, where a lost group has no leader. */
  private GroupPage withLost() {
    Map<GroupState, Integer> counts = new EnumMap<>(groups.counts());
    counts.merge(GroupState.NO_LEADER, totals.lost().count(), Integer::sum);
    return new GroupPage(List.of(), null, 0, counts, groups.unreachable());
  }

  /** Returns the body of the {@code nodes} endpoint. */
  public JsonObject toJson(RaftHost host) {
    JsonArray nodes = new JsonArray();
    own()
        .nodes()
        .forEach(
            node ->
                nodes.add(
                    row(node)
                        .put(
                            "groups",
                            map.toJson(
                                node.nodeId(), group -> GroupRows.row(group, host, layout)))));
    JsonArray operations = new JsonArray();
    for (HostStatus status : statuses) {
      status.operations().forEach(one -> operations.add(brief(one).put("runsOn", status.nodeId())));
    }
    JsonArray alarms = new JsonArray();
    own().alarms().forEach(alarm -> alarms.add(alarm.toJson().put("nodeId", own().nodeId())));
    // Every node would repeat an alarm about a peer that is down.
    Set<String> up =
        own().nodes().stream()
            .filter(NodeInfo::up)
            .map(NodeInfo::nodeId)
            .collect(Collectors.toSet());
    for (HostStatus status : statuses.subList(1, statuses.size())) {
      for (RaftAlarm alarm : status.alarms()) {
        boolean isOfLink =
            RaftAlarm.PEER_UNREACHABLE.equals(alarm.getCode()) && up.contains(alarm.getPeerId());
        if (alarm.getPeerId() == null || isOfLink) {
          String text = status.nodeId() + ": " + alarm.getText();
          alarms.add(alarm.toJson().put("nodeId", status.nodeId()).put("text", text));
        }
      }
    }
    Set<String> said = new HashSet<>(IN_BANNER);
    for (Object each : alarms) {
      JsonObject alarm = (JsonObject) each;
      String code = alarm.getString("code");
      boolean isOfLink =
          alarm.getString("peerId") != null && up.contains(alarm.getString("peerId"));
      alarm.put(
          "repeats",
          OF_CLUSTER.contains(code) ? !said.add(code) : said.contains(code) && !isOfLink);
    }
    AdvertisedWarnings warnings = new AdvertisedWarnings();
    statuses.forEach(warnings::add);
    return healthJson()
        .put("warnings", warnings.toJson())
        .put("summary", figures)
        .put("fragile", layout.fragileGroups())
        .put("finalizationsPending", finalizationsPending())
        .put("nodes", nodes)
        .put("operations", operations)
        .put("alarms", alarms);
  }

  /**
   * Returns the number of groups that still have a node that is down as a member. Its last ping
   * counts instead if it may hold groups that the listing lacks.
   */
  int replicasOnDown(NodeInfo node) {
    int listed = layout.replicas(node.nodeId());
    boolean isComplete = totals.lost().count() == 0 && registry().leaderId() != null;
    return isComplete ? listed : Math.max(listed, node.replicas());
  }

  /** Returns a node's own figures, or else those that its last ping carried. */
  private NodeInfo ownView(NodeInfo node) {
    return statusOf(node.nodeId()).stream()
        .flatMap(reported -> reported.nodes().stream())
        .filter(listed -> listed.nodeId().equals(node.nodeId()))
        .findFirst()
        .orElse(node);
  }

  /** Returns how many groups a node leads, or led when it was last heard. */
  int leaders(NodeInfo node) {
    return ownView(node).leaders();
  }

  private JsonObject row(NodeInfo node) {
    Optional<HostStatus> status = statusOf(node.nodeId());
    NodeInfo self = ownView(node);
    return node.toJson()
        .put("replicas", node.up() ? self.replicas() : replicasOnDown(node))
        .put("leaders", node.up() ? self.leaders() : 0)
        .put("draining", node.draining() || self.draining())
        .put("drained", (node.draining() || self.draining()) && self.leaders() == 0)
        .put("decommissioning", node.decommissioning() || self.decommissioning())
        .put("consoleUrl", consoleOf(node.nodeId()))
        .put("zone", status.map(HostStatus::zone).orElse(node.zone()))
        .put("process", status.map(HostStatus::process).map(ProcessStatus::toJson).orElse(null))
        .put("budget", status.map(reported -> reported.budget().toJson()).orElse(null));
  }

  /** Returns a report with only its first steps. */
  private static JsonObject brief(DrainReport report) {
    List<JsonObject> steps =
        report.steps().stream().limit(STEPS_MAX).map(DrainReport.Step::toJson).toList();
    return report
        .toJson()
        .put("steps", new JsonArray(steps))
        .put("pauseReason", Operations.pauseReason(report))
        .put("shortfall", Operations.shortfall(report));
  }
}
