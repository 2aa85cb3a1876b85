package io.vertxraft.server.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The alarm for one exhausted part of the {@link HttpBudget}. It is logged once when it starts and
 * once when it ends. Confined to the HTTP context, except for its meters.
 */
final class Overload {
  /** The alarm ends after this long without a rejected request or a closed connection. */
  static final int QUIET_SECONDS = 10;

  private final String resource;
  private final BiConsumer<Level, String> log;
  private final AtomicLong shed = new AtomicLong();
  private volatile String warning;
  private long shedBefore;
  private long seconds;
  private long quietSeconds;

  /**
   * Creates an alarm that is not raised.
   *
   * @param log is called after each change of {@link #warning()}
   */
  Overload(String resource, BiConsumer<Level, String> log) {
    this.resource = resource;
    this.log = log;
  }

  void bind(MeterRegistry registry) {
    Gauge.builder("raft.http.overloaded", this, alarm -> alarm.warning == null ? 0 : 1)
        .description("1 while this part of the HTTP port's budget is exhausted")
        .tag("resource", resource)
        .register(registry);
    FunctionCounter.builder("raft.http.shed", shed, AtomicLong::get)
        .description("Requests rejected and connections closed because of overload")
        .tag("resource", resource)
        .register(registry);
  }

  /** Returns the description of the raised alarm, or null. */
  String warning() {
    return warning;
  }

  /** Counts a rejected request or a closed connection, and raises the alarm. */
  void shed(Supplier<String> condition) {
    quietSeconds = 0;
    long before = shed.getAndIncrement();
    if (warning == null) {
      shedBefore = before;
      seconds = 0;
      warning = format("HTTP %s are overloaded: %s.", resource, condition.get());
      log.accept(Level.WARNING, warning);
    }
  }

  /** Counts a second, and ends a quiet alarm if less than nine tenths of the limit are in use. */
  void tick(long used, long max) {
    seconds++;
    if (warning != null && ++quietSeconds >= QUIET_SECONDS && used <= max - max / 10) {
      warning = null;
      log.accept(
          Level.INFO,
          format(
              "HTTP %s are no longer overloaded after %d s; %d requests or connections were shed",
              resource, seconds, shed.get() - shedBefore));
    }
  }
}
