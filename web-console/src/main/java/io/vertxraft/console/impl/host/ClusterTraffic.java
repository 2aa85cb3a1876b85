package io.vertxraft.console.impl.host;

import io.vertx.core.json.JsonObject;
import io.vertxraft.HostStatus;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/** Derives rates from the counters in successive statuses of the nodes. Not thread-safe. */
final class ClusterTraffic {
  private static final long WINDOW_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);

  /** An older reading dates from before a break in sampling. */
  private static final long WINDOW_NANOS_MAX = TimeUnit.SECONDS.toNanos(15);

  /** The writes, reads and failed attempts of a node per second. */
  record Rates(double writes, double reads, double failures) {}

  /** The counters of a node, and the rates up to them, which are null if unknown. */
  private record Reading(HostStatus.Traffic counters, long nanos, Rates rates) {}

  private Map<String, Reading> readings = Map.of();

  /** Takes the statuses of the nodes that have answered. The others no longer count. */
  void see(List<HostStatus> statuses, long nanos) {
    Map<String, Reading> next = new HashMap<>();
    for (HostStatus status : statuses) {
      if (status.traffic() != null) {
        next.put(status.nodeId(), after(readings.get(status.nodeId()), status.traffic(), nanos));
      }
    }
    readings = next;
  }

  private static Reading after(Reading last, HostStatus.Traffic now, long nanos) {
    long span = last == null ? Long.MAX_VALUE : nanos - last.nanos();
    if (span < WINDOW_NANOS_MIN) {
      return last;
    }
    if (span > WINDOW_NANOS_MAX) {
      return new Reading(now, nanos, null);
    }
    long writes = now.writes() - last.counters().writes();
    long reads = now.reads() - last.counters().reads();
    long failures = now.failures() - last.counters().failures();
    boolean hasRestarted = writes < 0 || reads < 0 || failures < 0;
    return new Reading(
        now,
        nanos,
        hasRestarted
            ? null
            : new Rates(writes * 1e9 / span, reads * 1e9 / span, failures * 1e9 / span));
  }

  /** Returns the rates of a node, or null if they are unknown. */
  Rates of(String nodeId) {
    Reading reading = readings.get(nodeId);
    return reading == null ? null : reading.rates();
  }

  /**
   * Returns the key figures; unknown ones are null. As for a group, the median is that of the
   * busiest node, and the 99th percentile is the highest.
   */
  JsonObject toJson() {
    List<Reading> timed =
        readings.values().stream().filter(one -> one.counters().commitP50Micros() >= 0).toList();
    return new JsonObject()
        .put("writesPerSecond", sum(Rates::writes))
        .put("readsPerSecond", sum(Rates::reads))
        .put("failuresPerSecond", sum(Rates::failures))
        .put(
            "commitP50Ms",
            timed.stream()
                .max(
                    Comparator.comparingDouble(
                        one -> one.rates() == null ? 0 : one.rates().writes()))
                .map(one -> one.counters().commitP50Micros() / 1e3)
                .orElse(null))
        .put(
            "commitP99Ms",
            timed.stream()
                .map(one -> one.counters().commitP99Micros() / 1e3)
                .max(Comparator.naturalOrder())
                .orElse(null));
  }

  private Double sum(ToDoubleFunction<Rates> rate) {
    List<Rates> known =
        readings.values().stream().map(Reading::rates).filter(Objects::nonNull).toList();
    return known.isEmpty() ? null : Math.round(known.stream().mapToDouble(rate).sum() * 10) / 10.0;
  }
}
