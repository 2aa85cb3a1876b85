package io.vertxraft.console;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftStatus;
import io.vertxraft.console.impl.cluster.BundleContent;
import io.vertxraft.console.impl.cluster.ClusterFrame;
import io.vertxraft.console.impl.cluster.HistoryRing;
import io.vertxraft.console.impl.explain.Explainer;
import io.vertxraft.console.impl.explain.FollowerTracker;
import io.vertxraft.console.impl.outage.OutageReports;
import io.vertxraft.impl.files.FileModes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Creates a diagnostic bundle without a console, for example to record a failed test or simulation
 * run. The console can open the bundle offline.
 *
 * <pre>{@code
 * DiagnosticBundle bundle = new DiagnosticBundle("n1", "seed 17 lost a write");
 * bundle.frame(timeMs, statusesOfAllMembers); // any number of times, in time order
 * bundle.event(event);
 * bundle.writeTo(Path.of("target/failure.zip"));
 * }</pre>
 *
 * <p>Keeps the newest frames within {@link #FRAMES_BYTES_MAX} and the newest {@link #EVENTS_MAX}
 * events. Not thread-safe.
 */
public final class DiagnosticBundle {
  /** The maximum size of the compressed frames, 16 MiB; older frames are dropped. */
  public static final long FRAMES_BYTES_MAX = 16L * 1024 * 1024;

  /** The maximum number of events; older events are dropped. */
  public static final int EVENTS_MAX = 10_000;

  private static final long NONE = -1;

  private final String seenFrom;
  private final String reason;
  private final HistoryRing frames = new HistoryRing(Long.MAX_VALUE / 4, FRAMES_BYTES_MAX);
  private final Deque<RaftEvent> events = new ArrayDeque<>();
  private final Map<String, JsonObject> options = new LinkedHashMap<>();
  private final FollowerTracker tracker =
      new FollowerTracker(
          RaftConsoleOptions.DEFAULT_SILENT_AFTER_MS, RaftConsoleOptions.DEFAULT_LAG_ENTRIES_MAX);
  private ClusterFrame newest;
  private RaftStatus tracked;
  private long lastLedMs = NONE;
  private long eventsSeen;

  /**
   * Creates an empty bundle.
   *
   * @param seenFrom the member from whose perspective the group is shown
   * @param reason why the bundle was created
   */
  public DiagnosticBundle(String seenFrom, String reason) {
    this.seenFrom = seenFrom;
    this.reason = reason;
  }

  /**
   * Adds a frame built from status reports.
   *
   * @param timeMs wall-clock or simulated time in milliseconds; must not decrease
   * @param statuses the reports of all running members; other members named in them are shown as
   *     unreachable
   */
  public DiagnosticBundle frame(long timeMs, List<RaftStatus> statuses) {
    ClusterView view = view(timeMs, statuses);
    if (Explainer.explain(view).leaderId() != null) {
      lastLedMs = timeMs;
    } else if (lastLedMs != NONE) {
      view = view(timeMs, timeMs - lastLedMs, view.members(), view.followers());
    }
    return frame(view);
  }

  /** Adds a frame. */
  public DiagnosticBundle frame(ClusterView view) {
    newest = new ClusterFrame(view, Explainer.explain(view));
    frames.add(newest);
    return this;
  }

  /** Adds an event. Events must be added in chronological order. */
  public DiagnosticBundle event(RaftEvent event) {
    eventsSeen++;
    events.addLast(event);
    if (events.size() > EVENTS_MAX) {
      events.removeFirst();
    }
    return this;
  }

  /** Adds named settings. Values whose keys suggest a secret are redacted. */
  public DiagnosticBundle options(String name, JsonObject settings) {
    options.put(name, settings.copy());
    return this;
  }

  /**
   * Writes the bundle, replacing an existing file. A new one is readable only by its owner.
   *
   * @throws IllegalStateException if no frame was added
   */
  public void writeTo(Path file) throws IOException {
    BundleContent content = content();
    try (OutputStream out = FileModes.writePrivately(file)) {
      content.writeTo(out);
    }
  }

  /**
   * Returns the bundle as a zip file.
   *
   * @throws IllegalStateException if no frame was added
   */
  public Buffer toBuffer() {
    return Buffer.buffer(content().toBytes());
  }

  private BundleContent content() {
    if (newest == null) {
      throw new IllegalStateException(
          "the bundle has no frame: call frame(timeMs, statuses) at least once");
    }
    List<Supplier<String>> texts = new ArrayList<>();
    frames.between(Long.MIN_VALUE, Long.MAX_VALUE).forEach(moment -> texts.add(moment::frame));
    JsonObject settings = new JsonObject();
    options.forEach(settings::put);
    return new BundleContent(
        newest.view().timeMs(),
        reason,
        newest,
        texts,
        eventsJson(),
        outages(newest.view()),
        new JsonArray(),
        null,
        settings);
  }

  private JsonArray outages(ClusterView view) {
    JsonArray outages = new JsonArray();
    OutageReports.of(events, view.voters(), seenFrom, view.timeMs())
        .forEach(outage -> outages.add(outage.toJson(view.timeMs())));
    return outages;
  }

  private JsonObject eventsJson() {
    JsonArray array = new JsonArray();
    long sequence = eventsSeen - events.size();
    for (RaftEvent event : events) {
      array.add(event.toJson().put("sequence", ++sequence));
    }
    return new JsonObject()
        .put("epoch", "bundle")
        .put("source", seenFrom)
        .put("newest", eventsSeen)
        .put("events", array);
  }

  private ClusterView view(long timeMs, List<RaftStatus> statuses) {
    Map<String, MemberReport> reports = new LinkedHashMap<>();
    for (RaftStatus status : statuses) {
      status
          .getMembers()
          .forEach(
              m ->
                  reports.putIfAbsent(
                      m.getNodeId(),
                      new MemberReport(
                          m.getNodeId(), m.getHost(), m.getPort(), null, 0, "did not report")));
    }
    for (RaftStatus status : statuses) {
      MemberReport known = reports.get(status.getNodeId());
      String host = known == null ? "" : known.host();
      int port = known == null ? 0 : known.port();
      reports.put(
          status.getNodeId(), new MemberReport(status.getNodeId(), host, port, status, 0, null));
    }
    List<MemberReport> members =
        reports.values().stream().sorted(Comparator.comparing(MemberReport::nodeId)).toList();
    ClusterView plain = view(timeMs, 0, members, List.of());
    return plain
        .claimant()
        .map(leader -> view(timeMs, 0, members, judge(timeMs, leader, members)))
        .orElse(plain);
  }

  private List<FollowerReport> judge(long timeMs, MemberReport leader, List<MemberReport> members) {
    if (leader.status() != tracked) {
      tracked = leader.status();
      tracker.add(tracked, timeMs);
    }
    return tracker.judge(leader.status(), 0, FollowerTracker.failed(members));
  }

  private ClusterView view(
      long timeMs, long noLeaderForMs, List<MemberReport> members, List<FollowerReport> followers) {
    return new ClusterView(
        seenFrom,
        timeMs,
        RaftConsoleOptions.DEFAULT_SILENT_AFTER_MS,
        noLeaderForMs,
        members,
        followers);
  }
}
