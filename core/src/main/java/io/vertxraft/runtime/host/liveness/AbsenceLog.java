package io.vertxraft.runtime.host.liveness;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.host.Absence;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.spi.EventStore;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.List;

/**
 * Records when a host did not run: before its start, by the last-alive time that it persists, and
 * during pauses. Confined to the host's context.
 */
final class AbsenceLog {
  private static final long MARK_INTERVAL_NANOS = 1_000_000_000;
  private static final long PAUSE_MS_MIN = 1_000;
  private static final int KEPT_MAX = 8;

  private final RaftScheduler scheduler;
  private final EventStore store;
  private final long intervalMs;
  private final List<Absence> absences = new ArrayList<>();
  private boolean isLoaded;
  private long ranAt;
  private long markedAt;

  /** Creates the log of a starting host, which calls {@link #ran} once per interval. */
  AbsenceLog(RaftScheduler scheduler, EventStore store, long intervalMs) {
    this.scheduler = scheduler;
    this.store = store;
    this.intervalMs = intervalMs;
    this.ranAt = scheduler.nanoTime();
    this.markedAt = ranAt;
    long startMs = scheduler.wallMillis();
    store.read().onSuccess(marks -> load(marks, startMs));
  }

  private void load(List<byte[]> marks, long startMs) {
    isLoaded = true;
    marks.stream()
        .map(mark -> new JsonObject(Buffer.buffer(mark)).getLong("aliveMs"))
        .filter(aliveMs -> aliveMs < startMs)
        .forEach(aliveMs -> absences.add(0, new Absence(false, aliveMs, startMs)));
  }

  /** Notes that the host is running. */
  void ran() {
    long now = scheduler.nanoTime();
    long wallMs = scheduler.wallMillis();
    long gapMs = (now - ranAt) / 1_000_000;
    ranAt = now;
    if (gapMs >= intervalMs + PAUSE_MS_MIN) {
      absences.add(new Absence(true, wallMs - gapMs, wallMs));
      absences.subList(0, Math.max(0, absences.size() - KEPT_MAX)).clear();
    }
    if (now - markedAt >= MARK_INTERVAL_NANOS) {
      markedAt = now;
      store.mark(JsonObject.of("aliveMs", wallMs).toBuffer().getBytes());
    }
  }

  /** Returns the value of {@link Absence#ATTRIBUTE}, or null if there is none. */
  String attribute() {
    return isLoaded && !absences.isEmpty()
        ? JsonLists.array(absences, Absence::toJson).encode()
        : null;
  }
}
