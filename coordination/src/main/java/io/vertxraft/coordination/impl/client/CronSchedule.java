package io.vertxraft.coordination.impl.client;

import static io.vertxraft.impl.text.Text.format;

import com.cronutils.model.Cron;
import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.field.CronFieldName;
import com.cronutils.model.field.expression.Always;
import com.cronutils.model.field.expression.FieldExpression;
import com.cronutils.model.field.expression.QuestionMark;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import io.vertxraft.impl.logging.Logs;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

  private static final Pattern RANGE = Pattern.compile("(\\d+)-(\\d+)");
  private static final int DAY = 3;
  private static final int MONTH = 4;
  private static final int WEEKDAY = 5;

  /** Longer than the 28 years after which dates and weekdays repeat. */
  private static final int SEARCHED_DAYS = 41 * 366;

  private static final Map<String, String> NICKNAMES =
      Map.of(
          "@yearly",
          "0 0 1 1 *",
          "@annually",
          "0 0 1 1 *",
          "@monthly",
          "0 0 1 * *",
          "@weekly",
          "0 0 * * 0",
          "@daily",
          "0 0 * * *",
          "@midnight",
          "0 0 * * *",
          "@hourly",
          "0 * * * *");

  private static final CronParser PARSER =
      new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.SPRING53));

  /** The times of any day. */
  private final ExecutionTime times;

  private final Predicate<LocalDate> dates;

  private final ZoneId zone;

  private CronSchedule(String start, List<String> parts, ZoneId zone) {
    boolean hasSeconds = parts.size() == FIELDS.size();
    List<String> fields = new ArrayList<>(parts);
    if (!hasSeconds) {
      fields.add(0, "0");
    }
    this.dates = dates(start, fields, hasSeconds);
    this.times = ExecutionTime.forCron(cron(String.join(" ", fields.subList(0, DAY)) + " * * *"));
    this.zone = zone;
  }

  /**
   * Parses an expression of five fields, of six if the first is the second, or a nickname such as
   * {@code @daily}.
   *
   * @throws IllegalArgumentException naming the job, the expression and the mistake
   */
  public static CronSchedule parse(String job, String expression, String zone) {
    String start = format("job '%s': '%s'", job, expression);
    String text = NICKNAMES.getOrDefault(expression.strip().toLowerCase(Locale.ROOT), expression);
    List<String> parts = List.of(text.strip().split("\\s+", -1));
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
    ZoneId zoneId = zone(job, zone);
    CronSchedule schedule;
    long firstMs;
    try {
      schedule = new CronSchedule(start, parts, zoneId);
      firstMs = schedule.nextMs(0);
    } catch (RuntimeException e) {
      throw new IllegalArgumentException(format("%s is invalid: %s", start, e.getMessage()), e);
    }
    if (firstMs == Long.MAX_VALUE) {
      throw new IllegalArgumentException(start + " is never due: correct the day or the month");
    }
    return schedule;
  }

  /**
   * Parses both forms with one grammar. Existing jobs rely on one difference: given a day and a
   * weekday, five fields need either, as in crontab, and six need both, as in Spring.
   */
  private static Predicate<LocalDate> dates(String start, List<String> fields, boolean hasSeconds) {
    Cron cron = cron(String.join(" ", fields));
    if (descends(cron, CronFieldName.DAY_OF_MONTH) || descends(cron, CronFieldName.MONTH)) {
      String problem =
          "a descending range of days or months matches only its start: split it in two";
      if (!hasSeconds) {
        throw new IllegalArgumentException(problem);
      }
      warn(start + ": " + problem);
    }
    Predicate<LocalDate> days = CronDays.days(fields.get(DAY));
    Predicate<LocalDate> months = CronDays.months(fields.get(MONTH));
    Predicate<LocalDate> weekdays = CronDays.weekdays(fields.get(WEEKDAY));
    if (restricts(cron, CronFieldName.DAY_OF_MONTH) && restricts(cron, CronFieldName.DAY_OF_WEEK)) {
      if (!hasSeconds) {
        return months.and(days.or(weekdays));
      }
      warn(
          start
              + " is due only when both the day and the weekday match: omit the second if either suffices");
    }
    return months.and(days).and(weekdays);
  }

  static Cron cron(String expression) {
    return PARSER.parse(expression);
  }

  private static boolean restricts(Cron cron, CronFieldName field) {
    FieldExpression values = cron.retrieve(field).getExpression();
    return !(values instanceof Always || values instanceof QuestionMark);
  }

  private static boolean descends(Cron cron, CronFieldName field) {
    return RANGE
        .matcher(cron.retrieve(field).getExpression().asString())
        .results()
        .anyMatch(range -> Integer.parseInt(range.group(1)) > Integer.parseInt(range.group(2)));
  }

  private static void warn(String message) {
    Logs.of(CronSchedule.class).log(System.Logger.Level.WARNING, message);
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
    return times
        .lastExecution(localAt(atMs).plusSeconds(1))
        .flatMap(time -> onDueDate(time, -1, day -> times.lastExecution(day.plusDays(1))))
        .map(this::dueMs)
        .orElse(0L);
  }

  @Override
  public long nextMs(long afterMs) {
    return times
        .nextExecution(localAt(afterMs))
        .flatMap(time -> onDueDate(time, 1, day -> times.nextExecution(day.minusSeconds(1))))
        .map(this::dueMs)
        .orElse(Long.MAX_VALUE);
  }

  /** Returns a time if its date is due, and else the time of the nearest due day in a direction. */
  private Optional<ZonedDateTime> onDueDate(
      ZonedDateTime time, int direction, Function<ZonedDateTime, Optional<ZonedDateTime>> ofDay) {
    if (dates.test(time.toLocalDate())) {
      return Optional.of(time);
    }
    return Stream.iterate(time.toLocalDate(), date -> date.plusDays(direction))
        .limit(SEARCHED_DAYS)
        .filter(dates)
        .findFirst()
        .flatMap(date -> ofDay.apply(date.atStartOfDay(ZoneOffset.UTC)));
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
