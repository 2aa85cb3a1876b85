package io.vertxraft.metrics;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.rows.RowIndex;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The gauges of a model's containers and tasks, for one member or summed over the replicas of a
 * host. Their labels are names that the model declares. Thread-safe.
 */
final class StateMeters {
  private record Series(Metric<Long> metric, Tags labels) {}

  private final MeterRegistry registry;
  private final String prefix;
  private final Tags tags;
  private final Map<Series, Meter> meters = new HashMap<>();
  private volatile Map<Series, Long> values = Map.of();
  private boolean isRemoved;

  StateMeters(MeterRegistry registry, String prefix, Tags tags) {
    this.registry = registry;
    this.prefix = prefix;
    this.tags = tags;
  }

  /** Publishes the containers of a status, which are null if there are none. */
  void take(JsonArray containers) {
    Map<Series, Long> next = new HashMap<>();
    for (int i = 0; containers != null && i < containers.size(); i++) {
      JsonObject container = containers.getJsonObject(i);
      String name = container.getString("name");
      // Kubernetes has taken the label "container".
      Tags labels = Tags.of("name", name, "index_of", container.getString("indexOf", ""));
      next.merge(new Series(Catalogue.ROWS, labels), container.getLong("rows"), Long::sum);
      next.merge(new Series(Catalogue.ROW_BYTES, labels), container.getLong("bytes"), Long::sum);
      JsonArray tasks = container.getJsonArray("tags", JsonArray.of());
      for (int k = 0; k < tasks.size(); k++) {
        addTasks(
            next,
            name.equals(RowIndex.FAILED_TASKS) ? "FAILED" : "WAITING",
            tasks.getJsonObject(k));
      }
    }
    publish(next);
  }

  private static void addTasks(Map<Series, Long> next, String state, JsonObject tasks) {
    Tags labels = Tags.of("tag", tasks.getString("tag"), "state", state);
    long count = tasks.getLong("rows");
    long oldestAtMs = count == 0 ? Long.MAX_VALUE : tasks.getLong("oldestAtMs");
    next.merge(new Series(Catalogue.TASKS, labels), count, Long::sum);
    next.merge(new Series(Catalogue.OLDEST_TASK, labels), oldestAtMs, Long::min);
  }

  private synchronized void publish(Map<Series, Long> next) {
    if (isRemoved) {
      return;
    }
    values = next;
    for (Series series : List.copyOf(meters.keySet())) {
      if (!next.containsKey(series)) {
        registry.remove(meters.remove(series));
      }
    }
    next.keySet().forEach(series -> meters.computeIfAbsent(series, this::register));
  }

  private Meter register(Series series) {
    Metric<Long> metric = series.metric();
    return Metric.<Long>gauge(
            prefix + metric.name(),
            metric.about(),
            value -> value == null ? Double.NaN : metric.value().applyAsDouble(value))
        .register(registry, tags.and(series.labels()), this, now -> now.values.get(series));
  }

  synchronized void remove() {
    publish(Map.of());
    isRemoved = true;
  }
}
