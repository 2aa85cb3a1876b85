package io.vertxraft.coordination.impl.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.coordination.Coordination;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The figures of a job and the report of a wrong clock, in virtual time. */
@Tag("integration")
class JobMonitorTest {
  private static final String MINUTELY = "* * * * *";

  private final SimGroup group = new SimGroup();
  private long durationMs = 2_000;
  private boolean fails;

  private JobStats schedule(SimGroup.Node node, String cron) {
    JobSettings job =
        new JobSettings(
            "j", CronSchedule.parse("j", cron, "UTC"), cron + " UTC", false, 0, 1, 0, 0);
    JobRunner.Task task =
        (dueMs, grant) -> {
          Promise<Void> done = Promise.promise();
          node.client.after(durationMs, done::complete);
          return fails ? Future.failedFuture("broken") : done.future();
        };
    return node.on(
        client -> {
          client.jobMonitor().addObserver(jobs -> {});
          return client.job(job, task).stats();
        });
  }

  private static long at(long second) {
    return SimGroup.EPOCH_MS + second * 1_000;
  }

  private void runUntil(long second) {
    group.run(second * 1_000 - group.nowMs());
  }

  @Test
  void aNewNodeKnowsTheLastSuccessOfItsPredecessor() {
    SimGroup.Node a = group.join("a");
    JobStats first = schedule(a, MINUTELY);
    runUntil(30);
    assertThat(first.successMs()).isEqualTo(JobStats.UNKNOWN);
    assertThat(first.dueMs()).isEqualTo(at(60));
    runUntil(80);
    group.await(a.on(CoordinationClient::close));

    JobStats second = schedule(group.join("b"), MINUTELY);
    group.run(1_000);

    assertThat(second.successMs()).isEqualTo(at(60));
    assertThat(second.durationMs()).isBetween(2_000L, 2_100L);
    assertThat(second.dueMs()).isEqualTo(at(120));
    assertThat(List.of(first.starts(), second.starts())).containsExactly(1L, 0L);
  }

  @Test
  void aMissedRunThatHangsIsLateAndStaysDue() {
    SimGroup.Node a = group.join("a");
    schedule(a, MINUTELY);
    runUntil(30);
    group.await(a.on(CoordinationClient::close));
    runUntil(90);
    durationMs = 3_600_000;

    JobStats stats = schedule(group.join("b"), MINUTELY);
    runUntil(200);

    assertThat(stats.latenessMs()).isBetween(30_000L, 31_000L);
    assertThat(stats.dueMs()).isEqualTo(at(60));
  }

  @Test
  void aFailingJobStaysDueUntilItSucceeds() {
    SimGroup.Node a = group.join("a");
    JobStats first = schedule(a, MINUTELY);
    runUntil(90);
    fails = true;
    runUntil(150);
    group.await(a.on(CoordinationClient::close));
    JobStats second = schedule(group.join("b"), MINUTELY);

    // More failures than the group has records.
    runUntil(870);
    assertThat(List.of(first.failures(), second.failures())).containsExactly(1L, 12L);
    assertThat(second.starts()).as("retries are no starts").isEqualTo(12);
    assertThat(second.successMs()).isEqualTo(at(60));
    assertThat(second.dueMs()).isEqualTo(at(120));

    fails = false;
    runUntil(930);
    assertThat(second.dueMs()).isEqualTo(at(960));
  }

  @Test
  void aChangedScheduleOwesNoTimeBeforeItsDeployment() {
    SimGroup.Node a = group.join("a");
    schedule(a, "1 * * * *");
    runUntil(150);
    group.await(a.on(CoordinationClient::close));

    JobStats stats = schedule(group.join("b"), "2 * * * *");
    group.run(1_000);

    assertThat(stats.dueMs()).isEqualTo(at(3_720));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aJobThatAWrongClockHasClaimedIsReported(int formatVersion) {
    group.formatVersion = formatVersion;
    List<String> logged = new CopyOnWriteArrayList<>();
    Logger logger = Logger.getLogger(Coordination.class.getName());
    logger.setFilter(entry -> !logged.add(entry.getMessage()));
    try {
      JobStats stats = schedule(group.join("right"), MINUTELY);
      runUntil(90);
      assertThat(stats.aheadMs()).isZero();
      SimGroup.Node wrong = group.join("wrong");
      wrong.clockOffsetMs = 7_200_000;
      schedule(wrong, MINUTELY);
      runUntil(100);
      group.await(wrong.on(CoordinationClient::close));

      runUntil(300);

      assertThat(stats.aheadMs()).isBetween(6_960_000L, 6_970_000L);
      assertThat(stats.dueMs()).isEqualTo(formatVersion == 0 ? JobStats.UNKNOWN : at(120));
    } finally {
      logger.setFilter(null);
    }
    assertThat(logged)
        .filteredOn(message -> message.contains("clock"))
        .singleElement()
        .asString()
        .contains("job 'j'", "2030-01-01T02:01:00Z", "node 'right'", "forget-job");
  }
}
