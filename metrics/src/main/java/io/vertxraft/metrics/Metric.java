package io.vertxraft.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * A metric definition.
 *
 * @param name the dotted name, ending in the unit if there is one
 * @param kind gauge or counter
 * @param unit {@code seconds}, {@code bytes} or null
 * @param about the description
 * @param value reads the value from the source
 * @param <T> the type of the source
 */
record Metric<T>(
    String name, Kind kind, String unit, String about, ToDoubleFunction<? super T> value) {
  enum Kind {
    GAUGE,
    /** Monotonic for the lifetime of the member. */
    COUNTER
  }

  static <T> Metric<T> gauge(String name, String about, ToDoubleFunction<? super T> value) {
    return new Metric<>(name, Kind.GAUGE, unitOf(name), about, value);
  }

  static <T> Metric<T> counter(String name, String about, ToDoubleFunction<? super T> value) {
    return new Metric<>(name, Kind.COUNTER, unitOf(name), about, value);
  }

  /** Registers a meter that reads the source from a holder of samples. */
  <H> Meter register(MeterRegistry registry, Tags tags, H holder, Function<H, T> source) {
    ToDoubleFunction<H> read = now -> value.applyAsDouble(source.apply(now));
    return switch (kind) {
      case GAUGE ->
          Gauge.builder(name, holder, read)
              .description(about)
              .baseUnit(unit)
              .tags(tags)
              .strongReference(true)
              .register(registry);
      case COUNTER ->
          FunctionCounter.builder(name, holder, read)
              .description(about)
              .baseUnit(unit)
              .tags(tags)
              .register(registry);
    };
  }

  /** Converts milliseconds to seconds, and a negative (unknown) value to NaN. */
  static double seconds(double ms) {
    return ms < 0 ? Double.NaN : ms / 1_000;
  }

  /** Converts milliseconds to seconds, and a negative (unknown) value to NaN. */
  static double seconds(long ms) {
    return seconds((double) ms);
  }

  static int flag(boolean condition) {
    return condition ? 1 : 0;
  }

  private static String unitOf(String name) {
    for (String unit : new String[] {"seconds", "bytes"}) {
      if (name.endsWith("." + unit)) {
        return unit;
      }
    }
    return null;
  }
}
