package io.vertxraft.metrics.impl;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.vertx.core.Vertx;
import io.vertx.micrometer.backends.BackendRegistries;
import io.vertxraft.impl.calls.CallObservers;
import io.vertxraft.impl.calls.CallObservers.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.LongStream;

/**
 * The histograms of calls in one registry. Each is registered at the first call with its tag and
 * outcome, so the model bounds their number. Thread-safe.
 */
public final class CallMeters implements CallObservers.Observer {
  private static final int OUTCOMES = Outcome.values().length;
  private static final Duration[] BUCKETS =
      LongStream.of(
              100,
              500,
              1_000,
              2_500,
              5_000,
              10_000,
              25_000,
              50_000,
              100_000,
              250_000,
              1_000_000,
              2_500_000,
              10_000_000)
          .mapToObj(micros -> Duration.ofNanos(micros * 1_000))
          .toArray(Duration[]::new);

  private final MeterRegistry registry;
  private final Tags tags;
  private final CallObservers source;

  /** By tag: the timers of a write's outcomes, and then those of a query's. */
  private final Map<String, AtomicReferenceArray<Timer>> timers = new ConcurrentHashMap<>();

  private final List<Timer> registered = new ArrayList<>();
  private boolean isRemoved;

  private CallMeters(MeterRegistry registry, Tags known, CallObservers source) {
    this.registry = registry;
    // Prometheus needs the same labels in all series of a name, and omits the empty ones.
    this.tags = Tags.of("cluster", "", "group", "", "node", "").and(known);
    this.source = source;
  }

  /** Counts the calls that are made through a node or a host. */
  public static CallMeters bind(MeterRegistry registry, Tags tags, Object nodeOrHost) {
    CallMeters meters = new CallMeters(registry, tags, CallObservers.of(nodeOrHost));
    meters.source.add(meters);
    return meters;
  }

  /**
   * Counts the calls of a remote client in the default registry of Vert.x, if there is one. All
   * such clients share their series, which therefore outlive them.
   */
  public static void bindRemote(Vertx vertx, Object client) {
    MeterRegistry registry = vertx.isMetricsEnabled() ? BackendRegistries.getDefaultNow() : null;
    if (registry != null) {
      CallObservers source = CallObservers.of(client);
      source.addIfRemote(new CallMeters(registry, Tags.empty(), source));
    }
  }

  @Override
  public void ended(boolean isWrite, String tag, Outcome outcome, long nanos) {
    int slot = (isWrite ? 0 : OUTCOMES) + outcome.ordinal();
    AtomicReferenceArray<Timer> ofTag = timers.get(tag);
    Timer timer = ofTag == null ? null : ofTag.get(slot);
    if (timer == null) {
      recordFirst(isWrite, tag, outcome, slot, nanos);
    } else {
      timer.record(nanos, TimeUnit.NANOSECONDS);
    }
  }

  private synchronized void recordFirst(
      boolean isWrite, String tag, Outcome outcome, int slot, long nanos) {
    if (isRemoved) {
      return;
    }
    Timer timer =
        Timer.builder("raft.calls")
            .description("Writes and queries of this process, with their time including retries")
            .tags(tags)
            .tags("kind", isWrite ? "write" : "query", "tag", tag, "outcome", outcome.name())
            .serviceLevelObjectives(BUCKETS)
            .register(registry);
    registered.add(timer);
    timers.computeIfAbsent(tag, any -> new AtomicReferenceArray<>(2 * OUTCOMES)).set(slot, timer);
    timer.record(nanos, TimeUnit.NANOSECONDS);
  }

  /** Stops counting, and removes the histograms from the registry. Idempotent. */
  public synchronized void remove() {
    isRemoved = true;
    source.remove(this);
    registered.forEach(registry::remove);
    registered.clear();
  }
}
