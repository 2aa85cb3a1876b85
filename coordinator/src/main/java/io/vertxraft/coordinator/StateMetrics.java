package io.vertxraft.coordinator;

import io.micrometer.core.instrument.Gauge;
import io.vertxraft.Consistency;
import io.vertxraft.coordination.impl.client.Administration;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Views;
import io.vertxraft.server.impl.http.HttpServices;
import java.util.function.ToLongFunction;

/** Publishes the totals of this voter's state as gauges, which are at most a second old. */
final class StateMetrics {
  private static final long REFRESH_MS = 1_000;

  private final HttpServices services;

  /** Null while the state cannot be read. */
  private volatile Views.Summary totals;

  private StateMetrics(HttpServices services) {
    this.services = services;
  }

  /** Registers the gauges. The refresh ends with the calling verticle. */
  static void start(HttpServices services) {
    StateMetrics metrics = new StateMetrics(services);
    metrics.gauge("revision", "The number of the last change", Views.Summary::revision);
    metrics.gauge("nodes", "Application processes with a session", Views.Summary::nodes);
    metrics.gauge(
        "records",
        "Locks, waiters, entries, registrations and other records",
        Views.Summary::records);
    metrics.gauge("state.bytes", "The size of the state", Views.Summary::stateBytes);
    metrics.gauge(
        "state.limit.bytes",
        "The size at which the state refuses to grow",
        totals -> totals.limits().stateBytesMax());
    services.vertx().setPeriodic(1, REFRESH_MS, id -> metrics.refresh());
  }

  private void gauge(String name, String description, ToLongFunction<Views.Summary> value) {
    Gauge.builder(
            "raft.coordination." + name,
            () -> {
              Views.Summary latest = totals;
              return latest == null ? Double.NaN : (double) value.applyAsLong(latest);
            })
        .description(description)
        .register(services.registry());
  }

  private void refresh() {
    new Administration(services.node())
        .read(Consistency.LOCAL, new Query.Summary(), null)
        .onComplete(read -> totals = read.succeeded() ? read.result().first() : null);
  }
}
