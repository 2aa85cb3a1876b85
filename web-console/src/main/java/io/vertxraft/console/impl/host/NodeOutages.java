package io.vertxraft.console.impl.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupState;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.impl.text.Words;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps one report for each time that a node was down, however many groups it held. Confined to the
 * console's context.
 */
public final class NodeOutages {
  public static final int REPORTS_MAX = 200;

  /** Newest first. */
  private final Deque<Report> reports = new ArrayDeque<>();

  private final Map<String, Report> ongoing = new HashMap<>();

  private static final class Report {
    private final NodeInfo node;
    private final long fromMs;
    private Long toMs;
    private boolean hasReturned;

    /** The most local replicas that had no leader in one sample. */
    private int leaderlessMax;

    Report(NodeInfo node, long fromMs) {
      this.node = node;
      this.fromMs = fromMs;
    }
  }

  /** Takes a sample. A node that has never answered has no outage. */
  public void see(HostStatus status, long nowMs) {
    Map<String, NodeInfo> nodes = new HashMap<>();
    for (NodeInfo node : status.nodes()) {
      nodes.put(node.nodeId(), node);
      if (!node.up() && node.contactAgeMs() >= 0 && !ongoing.containsKey(node.nodeId())) {
        begin(new Report(node, nowMs - node.contactAgeMs()));
      }
    }
    for (Report report : List.copyOf(ongoing.values())) {
      report.leaderlessMax =
          Math.max(report.leaderlessMax, status.replicas().get(GroupState.NO_LEADER));
      NodeInfo node = nodes.get(report.node.nodeId());
      if (node == null || node.up()) {
        report.toMs = nowMs;
        report.hasReturned = node != null;
        ongoing.remove(report.node.nodeId());
      }
    }
  }

  private void begin(Report report) {
    ongoing.put(report.node.nodeId(), report);
    reports.addFirst(report);
    if (reports.size() > REPORTS_MAX) {
      reports.removeLast();
    }
  }

  /** Returns the ongoing outages and then the others, each newest first. */
  public JsonArray toJson(String seenFrom, int limit, long nowMs) {
    JsonArray all = new JsonArray();
    reports.stream()
        .sorted(Comparator.comparing(report -> report.toMs != null))
        .limit(limit)
        .forEach(report -> all.add(toJson(report, seenFrom, nowMs)));
    return all;
  }

  private static JsonObject toJson(Report report, String seenFrom, long nowMs) {
    NodeInfo node = report.node;
    long durationMs = (report.toMs == null ? nowMs : report.toMs) - report.fromMs;
    String headline =
        format(
            "%s %s down for %s%s. It had %s and led %s.",
            node.nodeId(),
            report.toMs == null ? "has been" : "was",
            Words.duration(durationMs),
            report.toMs == null || report.hasReturned ? "" : " and then left the cluster",
            Words.count(node.replicas(), "replica", "replicas"),
            Words.count(node.leaders(), "group", "groups"));
    if (report.leaderlessMax > 0) {
      headline +=
          format(
              " Up to %s on %s had no leader.",
              Words.count(report.leaderlessMax, "replica", "replicas"), seenFrom);
    }
    return new JsonObject()
        .put("id", "node-" + node.nodeId() + "-" + report.fromMs)
        .put("culprit", node.nodeId())
        .put("fromMs", report.fromMs)
        .put("toMs", report.toMs)
        .put("durationMs", durationMs)
        .put("replicas", node.replicas())
        .put("leaders", node.leaders())
        .put("leaderlessMax", report.leaderlessMax)
        .put("headline", headline);
  }
}
