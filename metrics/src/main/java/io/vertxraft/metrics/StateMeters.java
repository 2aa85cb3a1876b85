package io.vertxraft.metrics;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongBinaryOperator;
import java.util.function.LongToDoubleFunction;

/**
 * The gauges of the parts of a model's state, for one member or summed over the replicas of a host.
 * Their labels are names that the model declares. Thread-safe.
 */
final class StateMeters {
  /**
   * A number that the status gives for each part.
   *
   * @param key its JSON key
   * @param merge combines those of two replicas
   */
  record Figure(
      String name, String about, String key, LongBinaryOperator merge, LongToDoubleFunction unit) {
    static Figure sum(String name, String about, String key) {
      return new Figure(name, about, key, Long::sum, value -> value);
    }
  }

  /** A list in the status, with the labels and figures of its elements. */
  record Parts(Function<JsonObject, Tags> labels, List<Figure> figures) {}

  private record Series(Figure figure, Tags labels) {}

  private final MeterRegistry registry;
  private final String prefix;
  private final Tags tags;
  private final Parts parts;
  private final Map<Series, Meter> meters = new HashMap<>();
  private volatile Map<Series, Long> values = Map.of();
  private boolean isRemoved;

  StateMeters(MeterRegistry registry, String prefix, Tags tags, Parts parts) {
    this.registry = registry;
    this.prefix = prefix;
    this.tags = tags;
    this.parts = parts;
  }

  /** Publishes a list of the status, which is null if it is empty. */
  void take(JsonArray elements) {
    Map<Series, Long> next = new HashMap<>();
    for (int i = 0; elements != null && i < elements.size(); i++) {
      JsonObject part = elements.getJsonObject(i);
      Tags labels = parts.labels().apply(part);
      for (Figure figure : parts.figures()) {
        next.merge(
            new Series(figure, labels),
            part.getLong(figure.key(), 0L),
            figure.merge()::applyAsLong);
      }
    }
    publish(next);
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
    Figure figure = series.figure();
    return Metric.<Long>gauge(prefix + figure.name(), figure.about(), figure.unit()::applyAsDouble)
        .register(
            registry, tags.and(series.labels()), this, now -> now.values.getOrDefault(series, 0L));
  }

  synchronized void remove() {
    publish(Map.of());
    isRemoved = true;
  }
}
