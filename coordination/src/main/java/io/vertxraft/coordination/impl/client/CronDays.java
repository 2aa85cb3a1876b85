package io.vertxraft.coordination.impl.client;

import com.cronutils.model.time.ExecutionTime;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.util.BitSet;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The dates that the fields of a valid cron expression select. cron-utils only expands their
 * values, ranges and steps. Its own search ignores {@code L} and {@code W} in a list, throws for a
 * {@code W} in a short month, and takes seconds to find that no date matches.
 */
final class CronDays {
  private static final Pattern LAST_DAY = Pattern.compile("\\d*L(?:-(\\d+))?");
  private static final Pattern NEAR_DAY = Pattern.compile("(\\d+)W");
  private static final Pattern OCCURRENCE = Pattern.compile("(\\w+)(?:L|#(\\d+))");

  /** The eve of a year that begins on a Monday, so that each field starts with its lowest value. */
  private static final ZonedDateTime EVE = LocalDate.of(2028, 12, 31).atStartOfDay(ZoneOffset.UTC);

  private static final int EXPANDED_MAX = 1_024;

  /** The results of {@link #expand}, which takes a millisecond. The sets are never modified. */
  private static final Map<Item, BitSet> EXPANDED = new ConcurrentHashMap<>();

  private record Item(String dates, ChronoField field) {}

  private CronDays() {}

  static Predicate<LocalDate> days(String field) {
    return anyItem(field, CronDays::day);
  }

  static Predicate<LocalDate> months(String field) {
    return values("1 " + field + " *", ChronoField.MONTH_OF_YEAR);
  }

  static Predicate<LocalDate> weekdays(String field) {
    return anyItem(field, CronDays::weekday);
  }

  private static Predicate<LocalDate> anyItem(
      String field, Function<String, Predicate<LocalDate>> item) {
    return Stream.of(field.toUpperCase(Locale.ROOT).split(",", -1))
        .map(item)
        .reduce(date -> false, Predicate::or);
  }

  private static Predicate<LocalDate> day(String item) {
    Matcher last = LAST_DAY.matcher(item);
    Matcher near = NEAR_DAY.matcher(item);
    if (last.matches()) {
      int before = last.group(1) == null ? 0 : Integer.parseInt(last.group(1));
      return date -> date.getDayOfMonth() == date.lengthOfMonth() - before;
    } else if (item.equals("LW")) {
      return date -> isNearestWeekday(date, date.lengthOfMonth());
    } else if (near.matches()) {
      int day = Integer.parseInt(near.group(1));
      return date -> day <= date.lengthOfMonth() && isNearestWeekday(date, day);
    }
    return values(item + " * *", ChronoField.DAY_OF_MONTH);
  }

  private static boolean isNearestWeekday(LocalDate date, int day) {
    DayOfWeek weekday = date.withDayOfMonth(day).getDayOfWeek();
    int shift = 0;
    if (weekday == DayOfWeek.SATURDAY) {
      shift = day == 1 ? 2 : -1;
    } else if (weekday == DayOfWeek.SUNDAY) {
      shift = day == date.lengthOfMonth() ? -2 : 1;
    }
    return date.getDayOfMonth() == day + shift;
  }

  private static Predicate<LocalDate> weekday(String item) {
    Matcher occurrence = OCCURRENCE.matcher(item);
    if (!occurrence.matches()) {
      return values("* * " + item, ChronoField.DAY_OF_WEEK);
    }
    Predicate<LocalDate> weekday = weekday(occurrence.group(1));
    if (occurrence.group(2) == null) {
      return weekday.and(date -> date.plusWeeks(1).getMonth() != date.getMonth());
    }
    int ordinal = Integer.parseInt(occurrence.group(2));
    return weekday.and(date -> date.get(ChronoField.ALIGNED_WEEK_OF_MONTH) == ordinal);
  }

  /** Selects the values that a field has in one cycle of the given day, month and weekday. */
  private static Predicate<LocalDate> values(String dates, ChronoField field) {
    if (EXPANDED.size() >= EXPANDED_MAX) {
      EXPANDED.clear();
    }
    BitSet values =
        EXPANDED.computeIfAbsent(
            new Item(dates, field), item -> expand(item.dates(), item.field()));
    return date -> values.get(date.get(field));
  }

  private static BitSet expand(String dates, ChronoField field) {
    ExecutionTime times = ExecutionTime.forCron(CronSchedule.cron("0 0 0 " + dates));
    BitSet values = new BitSet();
    ZonedDateTime time = times.nextExecution(EVE).orElse(null);
    while (time != null && !values.get(time.get(field))) {
      values.set(time.get(field));
      time = times.nextExecution(time).orElse(null);
    }
    return values;
  }
}
