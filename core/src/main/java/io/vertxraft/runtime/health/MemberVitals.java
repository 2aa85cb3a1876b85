package io.vertxraft.runtime.health;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.PauseReason;
import io.vertxraft.ProcessStatus;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStage;
import io.vertxraft.impl.event.EventCodes;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.events.MemberEvents;
import io.vertxraft.runtime.hosting.Supervision;
import io.vertxraft.runtime.meters.PauseMeter;
import io.vertxraft.runtime.meters.PauseMeter.Pause;
import io.vertxraft.runtime.meters.ProcessReports;
import io.vertxraft.runtime.meters.StageMeter;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.Room;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Monitors this member's process and the latency of its stages. Publishes an event when the process
 * pauses or a stage becomes slow. Confined to the node's context.
 */
final class MemberVitals implements StageMeter.PaceListener {
  private static final long PERIOD_MS_MIN = 50;
  private static final long PERIOD_MS_MAX = 250;

  /** Shorter pauses are counted but not published. */
  private static final long TOLD_MS_MIN = 200;

  /** Pauses within this interval are published as one event. */
  private static final long GATHER_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** A member notices the loss of its leader within so many long pauses after it has resumed. */
  private static final int PAUSE_AGE_FACTOR = 8;

  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The last-alive time is persisted at every so many checks, unless the member is hosted. */
  private static final int LOOKS_PER_MARK = 2;

  private final RaftScheduler scheduler;
  private final MemberEvents events;

  private final Supervision supervision;

  /** Null if the host detects pauses for all replicas of the event loop. */
  private final PauseMeter pauses;

  private final long longPauseMs;
  private final long startTimeMs;
  private final List<Pause> gathered = new ArrayList<>();
  private final List<MemberMonitor.Stage> stages;
  private RaftScheduler.Timer timer;
  private long looks;
  private long lookedAt;
  private long toldAt;
  private boolean told;

  MemberVitals(MemberContext parts, List<MemberMonitor.Stage> stages) {
    RaftOptions options = parts.options();
    this.supervision = parts.shared().supervision();
    this.scheduler = parts.scheduler();
    this.events = parts.events();
    this.stages = stages;
    this.lookedAt = scheduler.nanoTime();
    this.startTimeMs = scheduler.wallMillis();
    long periodMs =
        Math.min(PERIOD_MS_MAX, Math.max(PERIOD_MS_MIN, options.getHeartbeatIntervalMs()));
    this.longPauseMs = options.getElectionTimeoutMs() / 2;
    this.pauses =
        supervision != Supervision.NONE
            ? null
            : new PauseMeter(scheduler, TimeUnit.MILLISECONDS.toNanos(periodMs), this::paused);
  }

  void start() {
    if (pauses != null) {
      pauses.start();
      arm();
    }
  }

  void stop() {
    if (pauses != null) {
      pauses.stop();
    }
    if (timer != null) {
      timer.cancel();
    }
  }

  /** Runs a hosted member's checks if they are due. It has no timer for them. */
  void check() {
    if (pauses == null && scheduler.nanoTime() - lookedAt >= LOOK_NANOS) {
      look();
    }
  }

  private void arm() {
    timer = scheduler.schedule(LOOK_NANOS, this::tick);
  }

  private void tick() {
    if (++looks % LOOKS_PER_MARK == 0) {
      events.markAlive();
    }
    look();
    arm();
  }

  private void look() {
    long now = scheduler.nanoTime();
    lookedAt = now;
    stages.forEach(stage -> stage.look(now, this));
    if (!gathered.isEmpty() && now - toldAt >= GATHER_NANOS) {
      tellPauses(now);
    }
  }

  // --- pauses -----------------------------------------------------------------------------------

  void paused(Pause pause) {
    if (pause.ms() < TOLD_MS_MIN) {
      return;
    }
    long now = scheduler.nanoTime();
    boolean isLong = pause.ms() >= longPauseMs;
    if (isLong && !gathered.isEmpty()) {
      // Publish a long pause separately, because it may have caused an election.
      tellPauses(now);
    }
    gathered.add(pause);
    if (isLong || !told || now - toldAt >= GATHER_NANOS) {
      tellPauses(now);
    }
  }

  /**
   * Adds a recent long pause to the loss of a leader. The pause's own event may come later, and a
   * host publishes it only for a few replicas.
   */
  RaftEvent withLastPause(RaftEvent loss) {
    long now = scheduler.nanoTime();
    for (Pause pause : pauses == null ? supervision.noticedPauses(now) : pauses.noticed(now)) {
      long ageMs = TimeUnit.NANOSECONDS.toMillis(now - pause.endNanos());
      if (pause.ms() >= longPauseMs && ageMs <= PAUSE_AGE_FACTOR * longPauseMs) {
        EventCodes.addPause(loss, pause.ms(), ageMs);
      }
    }
    return loss;
  }

  private void tellPauses(long now) {
    Pause first = gathered.get(0);
    Pause last = gathered.get(gathered.size() - 1);
    long totalMs = gathered.stream().mapToLong(Pause::ms).sum();
    PauseReason reason = mainReason(gathered);
    String what =
        gathered.size() == 1
            ? format("for %,d ms", totalMs)
            : format("%,d times, for %,d ms in total", gathered.size(), totalMs);
    RaftEvent event =
        events.event(RaftEventType.PAUSED, null, format("paused %s: %s", what, words(reason)));
    events.publish(
        event
            .setTimeMs(last.endWallMs())
            .setDurationMs(totalMs)
            .setDetails(
                new JsonObject()
                    .put("reason", reason.name())
                    .put("count", gathered.size())
                    .put("longestMs", gathered.stream().mapToLong(Pause::ms).max().orElse(0))
                    .put("spanMs", last.endWallMs() - first.endWallMs() + first.ms())));
    gathered.clear();
    toldAt = now;
    told = true;
  }

  private static PauseReason mainReason(Iterable<Pause> pauses) {
    Map<PauseReason, Long> byReason = new EnumMap<>(PauseReason.class);
    pauses.forEach(pause -> byReason.merge(pause.reason(), pause.ms(), Long::sum));
    return byReason.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse(null);
  }

  private static String words(PauseReason reason) {
    return switch (reason) {
      case COLLECTOR -> "garbage collection";
      case CPU -> "CPU starvation";
      case STOPPED -> "suspended by a signal, a debugger or the hypervisor";
      case EVENT_LOOP -> "blocked event loop";
      case SLEPT -> "system sleep";
      case UNKNOWN -> "unknown cause";
    };
  }

  // --- stages -----------------------------------------------------------------------------------

  @Override
  public void slow(RaftStage stage, long sinceNanos, long nanos, long usualNanos) {
    long nowMs = scheduler.wallMillis();
    long ageMs = TimeUnit.NANOSECONDS.toMillis(scheduler.nanoTime() - sinceNanos);
    tell(RaftEventType.STAGE_SLOW, stage, nanos, usualNanos, nowMs - ageMs, 0);
  }

  @Override
  public void normal(
      RaftStage stage, long sinceNanos, long untilNanos, long nanos, long usualNanos) {
    long nowMs = scheduler.wallMillis();
    long ageMs = TimeUnit.NANOSECONDS.toMillis(scheduler.nanoTime() - untilNanos);
    long tookMs = TimeUnit.NANOSECONDS.toMillis(untilNanos - sinceNanos);
    tell(RaftEventType.STAGE_NORMAL, stage, nanos, usualNanos, nowMs - ageMs, tookMs);
  }

  private void tell(
      RaftEventType type,
      RaftStage stage,
      long nanos,
      long usualNanos,
      long timeMs,
      long durationMs) {
    double tookMs = millis(nanos);
    double usualMs = millis(usualNanos);
    String what =
        switch (stage) {
          case NODE -> "commands";
          case LOG -> "log writes";
          case STATE_MACHINE -> "state machine batches";
        };
    String cause =
        type == RaftEventType.STAGE_SLOW
            ? format("%s take %,.1f ms (normally %,.1f ms)", what, tookMs, usualMs)
            : format("%s are back to normal latency", what);
    events.publish(
        events
            .event(type, null, cause)
            .setTimeMs(timeMs)
            .setDurationMs(durationMs)
            .setDetails(
                new JsonObject()
                    .put("stage", stage.name())
                    .put("tookMs", tookMs)
                    .put("usualMs", usualMs)));
  }

  private static double millis(long nanos) {
    return Math.round(nanos / 100_000.0) / 10.0;
  }

  // --- status -----------------------------------------------------------------------------------

  ProcessStatus describe(Room room, long now) {
    ProcessStatus status =
        ProcessReports.of(scheduler.processUse(), room).setStartTimeMs(startTimeMs);
    Iterable<Pause> recent = pauses == null ? supervision.pauses(now) : pauses.recent(now);
    for (Pause pause : recent) {
      status
          .setPauses(status.getPauses() + 1)
          .setPausedMs(status.getPausedMs() + pause.ms())
          .setLongestPauseMs(Math.max(status.getLongestPauseMs(), pause.ms()));
    }
    return status.setPauseReason(mainReason(recent));
  }
}
