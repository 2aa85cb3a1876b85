package io.vertxraft.console.impl.cluster;

import io.vertx.core.json.JsonObject;
import io.vertxraft.FollowerStatus;
import io.vertxraft.ProcessStatus;
import io.vertxraft.RaftStage;
import io.vertxraft.RaftStatus;
import io.vertxraft.StageStatus;
import io.vertxraft.console.MemberReport;
import io.vertxraft.impl.quorum.MemberVerdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Extracts the charts' samples from frames. Not thread-safe. */
public final class SeriesRecorder {
  private static final List<String> KEY_FIGURES =
      List.of("writesPerSecond", "commitP50Ms", "commitP99Ms", "maxLagEntries", "term");

  /** Members measure their GC time once a second, so shorter intervals would exaggerate it. */
  private static final long GC_WINDOW_MS = 2_000;

  private record GcTime(long timeMs, long collectorMs) {}

  private final SeriesStore store = new SeriesStore();
  private final Map<String, GcTime> gcTimes = new HashMap<>();

  public SeriesStore store() {
    return store;
  }

  public void add(ClusterFrame frame) {
    long timeMs = frame.view().timeMs();
    Overview overview = frame.overview();
    JsonObject summary = frame.summary();
    KEY_FIGURES.forEach(name -> store.add(timeMs, name, null, summary.getNumber(name)));
    if (frame.view().members().stream().noneMatch(SeriesRecorder::isAwaited)) {
      store.add(timeMs, "votersUp", null, overview.verdict().tally().up());
    }
    overview
        .verdict()
        .leader()
        .ifPresent(leader -> store.add(timeMs, "inFlightBytes", null, inFlightBytes(leader)));
    gcTimes.keySet().removeIf(id -> overview.verdict().member(id).isEmpty());
    for (MemberVerdict member : overview.verdict().members()) {
      BiConsumer<String, Number> sink =
          (name, value) -> store.add(timeMs, name, member.nodeId(), value);
      sink.accept("lagEntries", overview.lag(member).orElse(null));
      sink.accept("roundTripMs", overview.roundTripMs(member).orElse(null));
      overview.current(member).ifPresent(status -> add(status, sink));
    }
  }

  /** Returns whether a member's first report is still due, so that it is neither up nor down. */
  private static boolean isAwaited(MemberReport member) {
    return member.status() == null && member.error() == null && member.unansweredMs() == 0;
  }

  private static long inFlightBytes(RaftStatus leader) {
    return leader.getProposalBytesInFlight()
        + leader.getFollowers().stream().mapToLong(FollowerStatus::getBytesInFlight).sum();
  }

  private void add(RaftStatus status, BiConsumer<String, Number> sink) {
    ProcessStatus process = status.getProcess();
    sink.accept("cpuPercent", process.getCpuPercent());
    sink.accept("heapUsedBytes", process.getHeapUsedBytes());
    sink.accept("gcPercent", gcPercent(status));
    sink.accept("pausedMs", process.getPausedMs());
    sink.accept("diskFreeBytes", process.getDiskFreeBytes());
    sink.accept("openFiles", process.getOpenFiles());
    sink.accept("syncP99Ms", p99Ms(status, RaftStage.LOG));
    sink.accept("applyP99Ms", p99Ms(status, RaftStage.STATE_MACHINE));
    sink.accept("applyBacklog", Math.max(0, status.getCommitIndex() - status.getAppliedIndex()));
    sink.accept("proposalsInFlight", status.getProposalsInFlight());
    sink.accept("readsInFlight", status.getReadsInFlight());
    sink.accept("queueDepth", status.getStages().stream().mapToLong(StageStatus::getDepth).sum());
    sink.accept("oldestWriteAgeMs", status.getOldestWriteAgeMs());
    sink.accept("logBytes", status.getSnapshots().getLogBytes());
    sink.accept("snapshotBytes", status.getSnapshots().getBytes());
  }

  private static Double p99Ms(RaftStatus status, RaftStage stage) {
    return Overview.latency(status, stage).map(Overview::p99Ms).orElse(null);
  }

  /** Returns the share of time in GC pauses since the last sample; null if none is due. */
  private Double gcPercent(RaftStatus status) {
    GcTime now = new GcTime(status.getTimeMs(), status.getProcess().getCollectorMs());
    GcTime before = gcTimes.get(status.getNodeId());
    long elapsedMs = before == null ? -1 : now.timeMs() - before.timeMs();
    if (now.collectorMs() < 0 || (elapsedMs >= 0 && elapsedMs < GC_WINDOW_MS)) {
      return null;
    }
    gcTimes.put(status.getNodeId(), now);
    // After a restart the difference is negative, which the store ignores.
    return elapsedMs < 0
        ? null
        : Math.min(100, 100.0 * (now.collectorMs() - before.collectorMs()) / elapsedMs);
  }
}
