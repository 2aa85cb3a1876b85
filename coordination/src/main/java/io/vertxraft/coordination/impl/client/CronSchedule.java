package io.vertxraft.coordination.impl.client;

import static io.vertxraft.impl.text.Text.format;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A cron expression in a time zone. cron-utils computes local times only. A local time that a clock
 * change skips is due at the end of the gap, and one that occurs twice is due the first time.
 */
public final class CronSchedule implements Schedule {
  private record Field(String name, int min, int max) {}

  private static final List<Field> FIELDS =
      List.of(
          new Field("second", 0, 59),
          new Field("minute", 0, 59),
          new Field("hour", 0, 23),
          new Field("day of the month", 1, 31),
          new Field("month", 1, 12),
          new Field("day of the week", 0, 7));

  /** A number that is a value, not a step or an ordinal. */
  private static final Pattern VALUE = Pattern.compile("(?<![/#\\d])\\d{1,9}");

  private final ExecutionTime times;
  private final ZoneId zone;

  private CronSchedule(ExecutionTime times, ZoneId zone) {
    this.times = times;
    this.zone = zone;
  }

  /**
   * Parses an expression of five fields, or of six if the first is the second.
   *
   * @throws IllegalArgumentException naming the job, the expression and the mistake
   */
  public static CronSchedule parse(String job, String expression, String zone) {
    String start = format("job '%s': '%s'", job, expression);
    List<String> parts = List.of(expression.strip().split("\\s+", -1));
    if (parts.size() != FIELDS.size() && parts.size() != FIELDS.size() - 1) {
      throw new IllegalArgumentException(
          format(
              "%s has %d fields; expected [second] minute hour day month weekday",
              start, parts.size()));
    }
    for (int i = 0; i < parts.size(); i++) {
      Field field = FIELDS.get(i + FIELDS.size() - parts.size());
      for (Matcher number = VALUE.matcher(parts.get(i)); number.find(); ) {
        int value = Integer.parseInt(number.group());
        if (value < field.min || value > field.max) {
          throw new IllegalArgumentException(
              format(
                  "%s asks for %s %d; expected %d to %d",
                  start, field.name, value, field.min, field.max));
        }
      }
    }
    CronType type = parts.size() == FIELDS.size() ? CronType.SPRING53 : CronType.UNIX;
    ZoneId zoneId = zone(job, zone);
    CronSchedule schedule;
    long firstMs;
    try {
      CronParser parser = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(type));
      schedule =
          new CronSchedule(ExecutionTime.forCron(parser.parse(String.join(" ", parts))), zoneId);
      firstMs = schedule.nextMs(0);
    } catch (RuntimeException e) {
      throw new IllegalArgumentException(format("%s is invalid: %s", start, e.getMessage()), e);
    }
    if (firstMs == Long.MAX_VALUE) {
      throw new IllegalArgumentException(start + " is never due: correct the day or the month");
    }
    return schedule;
  }

  private static ZoneId zone(String job, String zone) {
    try {
      return ZoneId.of(zone);
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          format("job '%s': time zone '%s' is unknown; use an id such as Europe/Berlin", job, zone),
          e);
    }
  }

  @Override
  public long lastMs(long atMs) {
    return times.lastExecution(localAt(atMs).plusSeconds(1)).map(this::dueMs).orElse(0L);
  }

  @Override
  public long nextMs(long afterMs) {
    return times.nextExecution(localAt(afterMs)).map(this::dueMs).orElse(Long.MAX_VALUE);
  }

  /** Returns the latest local time, in whole seconds, that the zone has reached by an instant. */
  private ZonedDateTime localAt(long epochMs) {
    ZonedDateTime time = Instant.ofEpochSecond(Math.floorDiv(epochMs, 1_000)).atZone(zone);
    LocalDateTime local = time.toLocalDateTime();
    ZoneOffsetTransition change = zone.getRules().getTransition(local);
    boolean isRepeated = change != null && time.getOffset().equals(change.getOffsetAfter());
    return (isRepeated ? change.getDateTimeBefore().minusSeconds(1) : local).atZone(ZoneOffset.UTC);
  }

  private long dueMs(ZonedDateTime localAsUtc) {
    LocalDateTime local = localAsUtc.toLocalDateTime();
    ZoneOffsetTransition change = zone.getRules().getTransition(local);
    Instant due =
        change != null && change.isGap() ? change.getInstant() : local.atZone(zone).toInstant();
    return due.toEpochMilli();
  }
}
