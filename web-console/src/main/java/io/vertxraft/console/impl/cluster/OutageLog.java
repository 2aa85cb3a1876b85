package io.vertxraft.console.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftNode;
import io.vertxraft.console.ClusterView;
import io.vertxraft.console.MemberReport;
import io.vertxraft.console.impl.outage.Outage;
import io.vertxraft.console.impl.outage.OutageReports;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.quorum.MemberVerdict;
import io.vertxraft.impl.text.Words;
import java.lang.System.Logger;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;

/**
 * Keeps the group's outage reports and rebuilds them when members report new events. The new leader
 * also logs each report once. Confined to the console's context.
 */
public final class OutageLog {
  private static final Logger LOG = Logs.of("io.vertxraft.console.RaftConsole.outages");

  /** How long after an outage members may still report on commands and on the old leader. */
  private static final long COMPLETE_MS = 5_000;

  /** How long a finished outage is included in frames. */
  private static final long NEWS_MS = 600_000;

  private final RaftNode node;
  private final EventRing ring;
  private final boolean logs;
  private final Function<Callable<List<Outage>>, Future<List<Outage>>> worker;
  private final long beganMs = System.currentTimeMillis();
  private List<Outage> reports = List.of();
  private String told = "";
  private Future<List<Outage>> building = Future.succeededFuture(reports);
  private long loggedMs = beganMs;

  /** The frame for the analysis that waits for the current one; null if none waits. */
  private ClusterFrame next;

  /**
   * Creates a log without reports.
   *
   * @param ring receives the events that the reports are built from
   * @param worker runs the analysis. The member may share the console's event loop, where a pause
   *     would cause an election, and thus the next analysis
   */
  public OutageLog(
      RaftNode node,
      EventRing ring,
      boolean logs,
      Function<Callable<List<Outage>>, Future<List<Outage>>> worker) {
    this.worker = worker;
    this.node = node;
    this.ring = ring;
    this.logs = logs;
  }

  /** Rebuilds the reports if the frame has new events or an outage is ongoing. */
  void see(ClusterFrame frame) {
    String news = news(frame.view());
    boolean lasts = isLeaderless(frame) || (!reports.isEmpty() && reports.get(0).isOngoing());
    if (building.isComplete() && (lasts || !news.equals(told))) {
      told = news;
      refresh(frame);
    }
    log(frame);
  }

  /** A node outside the group has no leader either, but that is no outage. */
  private static boolean isLeaderless(ClusterFrame frame) {
    return switch (frame.overview().verdict().state()) {
      case ELECTING, QUORUM_LOST, UNKNOWN -> frame.explanation().leaderId() == null;
      case HEALTHY, DEGRADED, REMOVED, WAITING -> false;
    };
  }

  /** Returns a key that changes when any member has a new event. */
  private static String news(ClusterView view) {
    StringBuilder news = new StringBuilder();
    for (MemberReport member : view.members()) {
      JsonArray events =
          member.status() == null ? new JsonArray() : member.status().getRecentEvents();
      if (!events.isEmpty()) {
        news.append(events.getJsonObject(events.size() - 1).getLong("number", 0L)).append(' ');
      }
    }
    return news.toString();
  }

  /**
   * Rebuilds and returns the reports, newest first. Calls during an analysis share the next one.
   */
  public Future<List<Outage>> refresh(ClusterFrame frame) {
    boolean isQueued = next != null;
    next = frame;
    if (!isQueued) {
      building =
          building
              .compose(earlier -> build())
              .onSuccess(built -> reports = built)
              .transform(done -> Future.succeededFuture(reports));
    }
    return building;
  }

  private Future<List<Outage>> build() {
    ClusterFrame frame = next;
    next = null;
    List<String> members = frame.view().voters();
    boolean leaderless = isLeaderless(frame);
    List<String> absent =
        frame.overview().verdict().members().stream()
            .filter(member -> member.condition().isAbsent())
            .map(MemberVerdict::nodeId)
            .toList();
    Function<List<RaftEvent>, List<Outage>> analysis =
        events ->
            OutageReports.of(
                events, members, node.nodeId(), System.currentTimeMillis(), leaderless, absent);
    return node.history()
        .onSuccess(events -> ring.recall(events, beganMs))
        .compose(events -> worker.apply(() -> analysis.apply(events)).onFailure(OutageLog::warn));
  }

  private static void warn(Throwable failure) {
    LOG.log(Logger.Level.WARNING, "the outage reports could not be built", failure);
  }

  /** Returns the cached reports, newest first. */
  public List<Outage> reports() {
    return reports;
  }

  /** Returns a summary of the latest outage, or null if there was none recently. */
  JsonObject newest(long nowMs) {
    if (reports.isEmpty()) {
      return null;
    }
    Outage newest = reports.get(0);
    boolean isNews = newest.isOngoing() || nowMs - newest.toMs() <= NEWS_MS;
    return isNews ? summary(newest, nowMs) : null;
  }

  /** Returns the report without its sentences, events and text. */
  public static JsonObject summary(Outage outage, long nowMs) {
    JsonObject json = outage.toJson(outage.isOngoing() ? nowMs : outage.toMs());
    json.remove("sentences");
    json.remove("events");
    json.remove("text");
    return json;
  }

  private void log(ClusterFrame frame) {
    long nowMs = frame.view().timeMs();
    for (int i = reports.size() - 1; logs && i >= 0; i--) {
      Outage outage = reports.get(i);
      boolean isDue =
          !outage.isOngoing() && outage.toMs() > loggedMs && nowMs - outage.toMs() >= COMPLETE_MS;
      if (isDue) {
        loggedMs = outage.toMs();
        if (node.nodeId().equals(outage.newLeaderId())) {
          LOG.log(
              Logger.Level.INFO,
              () ->
                  format(
                      "group '%s' on node '%s': %s",
                      frame.groupId(), node.nodeId(), Words.plain(outage.text())));
        }
      }
    }
  }
}
