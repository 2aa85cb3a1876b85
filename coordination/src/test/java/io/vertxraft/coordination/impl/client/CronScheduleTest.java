package io.vertxraft.coordination.impl.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.OffsetDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronScheduleTest {
  private static long ms(String time) {
    return OffsetDateTime.parse(time).toInstant().toEpochMilli();
  }

  private static Schedule berlin(String expression) {
    return CronSchedule.parse("report", expression, "Europe/Berlin");
  }

  @Test
  void theLastTimeIncludesNowAndTheNextDoesNot() {
    Schedule daily = berlin("0 3 * * *");
    long due = ms("2030-01-02T03:00+01:00");

    assertThat(daily.lastMs(due)).isEqualTo(due);
    assertThat(daily.lastMs(due + 59_999)).isEqualTo(due);
    assertThat(daily.lastMs(due - 1)).isEqualTo(ms("2030-01-01T03:00+01:00"));
    assertThat(daily.nextMs(due - 1)).isEqualTo(due);
    assertThat(daily.nextMs(due)).isEqualTo(ms("2030-01-03T03:00+01:00"));
  }

  @Test
  void aSkippedTimeIsDueAtTheEndOfTheGap() {
    Schedule daily = berlin("30 2 * * *");
    long due = ms("2030-03-31T03:00+02:00");

    assertThat(daily.nextMs(ms("2030-03-31T01:00+01:00"))).isEqualTo(due);
    assertThat(daily.lastMs(due)).isEqualTo(due);
    assertThat(daily.nextMs(due)).isEqualTo(ms("2030-04-01T02:30+02:00"));
  }

  @Test
  void aRepeatedTimeIsDueOnce() {
    Schedule daily = berlin("30 2 * * *");
    long due = ms("2030-10-27T02:30+02:00");

    assertThat(daily.nextMs(ms("2030-10-27T01:00+02:00"))).isEqualTo(due);
    assertThat(daily.lastMs(ms("2030-10-27T02:10+01:00"))).isEqualTo(due);
    assertThat(daily.lastMs(ms("2030-10-27T02:40+01:00"))).isEqualTo(due);
    assertThat(daily.nextMs(ms("2030-10-27T02:10+01:00"))).isEqualTo(ms("2030-10-28T02:30+01:00"));
  }

  /** A runner sleeps until the next time and then claims the last one, so they must agree. */
  @Test
  void bothDirectionsFindTheSameTimes() {
    for (String expression :
        List.of(
            "*/20 * * * * *",
            "0,15,45 8-17 * * MON-FRI",
            "0 0 31 * *",
            "0 0 29 2 *",
            "5 4 1,15 * 0",
            "*/7 */5 * */2 *",
            "0 0 12 L * *",
            "0 0 9 ? * FRI#2")) {
      Schedule schedule = berlin(expression);
      long due = schedule.nextMs(ms("2030-03-29T00:00Z"));
      for (int i = 0; i < 40; i++) {
        long next = schedule.nextMs(due);
        assertThat(next).as(expression).isGreaterThan(due);
        assertThat(schedule.lastMs(next)).as(expression).isEqualTo(next);
        assertThat(schedule.lastMs(next - 1)).as(expression).isEqualTo(due);
        due = next;
      }
    }
  }

  @Test
  void mistakesAreNamed() {
    assertThatThrownBy(() -> berlin("0 25 * * *"))
        .hasMessage("job 'report': '0 25 * * *' asks for hour 25; expected 0 to 23");
    assertThatThrownBy(() -> berlin("0 3 *")).hasMessageContaining("has 3 fields");
    assertThatThrownBy(() -> berlin("0 3 * * SOON")).hasMessageContaining("is invalid");
    assertThatThrownBy(() -> berlin("0 3 1 NOV-FEB *")).hasMessageContaining("descending range");
    assertThatThrownBy(() -> berlin("0 3 30 2 *")).hasMessageContaining("is never due");
    assertThatThrownBy(() -> berlin("0 3 30W 2 *")).hasMessageContaining("is never due");
    assertThatThrownBy(() -> CronSchedule.parse("report", "0 3 * * *", "Berlin"))
        .hasMessageContaining("time zone 'Berlin' is unknown");
  }

  @ParameterizedTest
  @CsvSource({
    "0 0 * * SUN-THU, 2027-01-03",
    "0 0 0 * * SUN-THU, 2027-01-03",
    "0 0 L * *, 2027-01-31",
    "0 0 ? * FRI#2, 2027-01-08",
    "@daily, 2027-01-02",
    "@weekly, 2027-01-03",
    "0 0 13 * FRI, 2027-01-08",
    "0 0 5 * FRI, 2027-01-05",
    "0 0 */1 * FRI, 2027-01-08",
    "0 0 30 2 MON, 2027-02-01",
    "0 0 0 13 * FRI, 2027-08-13"
  })
  void bothFormsHaveOneSyntaxAndKeepTheirMeaning(String expression, String day) {
    assertThat(CronSchedule.parse("report", expression, "UTC").nextMs(ms("2027-01-01T12:00Z")))
        .isEqualTo(ms(day + "T00:00Z"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "0 0 15,L * *; 01-15 01-31 02-15 02-28 03-15",
        "0 0 0 L,15 * *; 01-15 01-31 02-15 02-28 03-15",
        "0 0 L-1,L * *; 01-30 01-31 02-27 02-28 03-30",
        "0 0 16W,LW * *; 01-15 01-29 02-16 02-26 03-16",
        "0 0 * 1,3 1#1,5L; 01-04 01-29 03-01 03-26",
        "0 0 * 1 5L,WED; 01-06 01-13 01-20 01-27 01-29",
        "0 0 0 15,L * SUN; 01-31 02-28 08-15 10-31",
        "0 0 1W * *; 02-01 03-01 04-01 05-03 06-01 07-01 08-02",
        "0 0 28W * *; 01-28 02-26 03-29",
        "0 0 0 30W * *; 01-29 03-30 04-30 05-31",
        "0 0 31W * *; 01-29 03-31 05-31 07-30 08-31 10-29"
      })
  void specialDaysWorkInListsAndInShortMonths(String expression, String days) {
    Schedule schedule = CronSchedule.parse("report", expression, "UTC");
    long due = schedule.lastMs(ms("2027-01-01T12:00Z"));
    for (String day : days.split(" ", -1)) {
      long next = ms("2027-" + day + "T00:00Z");
      assertThat(schedule.nextMs(due)).as(day).isEqualTo(next);
      assertThat(schedule.lastMs(next - 1)).as(day).isEqualTo(due);
      assertThat(schedule.lastMs(next)).as(day).isEqualTo(next);
      due = next;
    }
  }

  /** Allocation stands for processor time, which depends on the machine. */
  @Test
  void parsingDoesNotExpandTheSameDaysAgain() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    berlin("0 3 * * *");
    long before = threads.getCurrentThreadAllocatedBytes();

    berlin("30 4 * * *");

    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(200_000);
  }
}
