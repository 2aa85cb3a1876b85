package io.vertxraft.console.impl.outage;

import io.vertx.core.json.JsonObject;
import io.vertxraft.PauseReason;
import io.vertxraft.RaftEvent;
import io.vertxraft.impl.text.Words;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats numbers and causes for reports. */
public final class Phrases {
  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private Phrases() {}

  /** Formats the time of day in UTC. */
  static String clock(long timeMs) {
    return CLOCK.format(Instant.ofEpochMilli(timeMs));
  }

  /** Formats a duration, such as {@code 640 ms}, {@code 6.2 s}, {@code 4 min} or {@code 2 days}. */
  public static String duration(long ms) {
    return Words.duration(ms).replace(" d", " days");
  }

  /** {@code twice}, {@code 3 times}. */
  static String times(long count) {
    return count == 1 ? "once" : count == 2 ? "twice" : Words.count(count, "time", "times");
  }

  /** Returns the clause that explains a pause, to follow its duration. */
  public static String because(PauseReason reason) {
    return switch (reason == null ? PauseReason.UNKNOWN : reason) {
      case COLLECTOR -> " because of garbage collection";
      case CPU -> " because of CPU starvation";
      case STOPPED -> " because its process was stopped by a signal, a debugger or its machine";
      case EVENT_LOOP -> " because its event loop was blocked";
      case SLEPT -> " because its machine was suspended";
      case UNKNOWN -> " for an unknown reason";
    };
  }

  /** Returns the reason in a {@code PAUSED} event. */
  static PauseReason reason(RaftEvent pause) {
    JsonObject details = pause.getDetails();
    try {
      return details == null
          ? PauseReason.UNKNOWN
          : PauseReason.valueOf(details.getString("reason", "UNKNOWN"));
    } catch (IllegalArgumentException e) {
      // A reason from a newer release.
      return PauseReason.UNKNOWN;
    }
  }

  /** Returns the start time of the first pause that an event reports. */
  static long pausedFromMs(RaftEvent pause) {
    // The event's time may have been corrected for clock skew, so only a relative span is valid.
    JsonObject details = pause.getDetails();
    long spanMs = details == null ? 0 : details.getLong("spanMs", 0L);
    return pause.getTimeMs() - Math.max(pause.getDurationMs(), spanMs);
  }

  /** Returns a number from an event's details; 0 if it is absent. */
  static long number(RaftEvent event, String name) {
    JsonObject details = event.getDetails();
    Number number = details == null ? null : details.getNumber(name);
    return number == null ? 0 : number.longValue();
  }
}
