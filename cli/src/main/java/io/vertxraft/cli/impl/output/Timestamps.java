package io.vertxraft.cli.impl.output;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats timestamps in the local time zone, with their offset from UTC. */
public final class Timestamps {
  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);

  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

  private Timestamps() {}

  /** Returns the date and time. */
  public static String moment(long ms) {
    return format(MOMENT, ms);
  }

  static String clock(long ms) {
    return format(CLOCK, ms);
  }

  private static String format(DateTimeFormatter formatter, long ms) {
    ZonedDateTime time = Instant.ofEpochMilli(ms).atZone(ZoneId.systemDefault());
    ZoneOffset offset = time.getOffset();
    return formatter.format(time) + (offset.equals(ZoneOffset.UTC) ? " UTC" : " UTC" + offset);
  }
}
