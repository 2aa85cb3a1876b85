package io.vertxraft.coordination.impl.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.JobOutcome;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Views;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How runs stop, fail and are requested, in virtual time. The test completes each run. */
@Tag("integration")
class JobRunsTest {
  private static final String MINUTELY = "* * * * *";

  private record Call(long second, Grant grant, Promise<Void> done, SimGroup.Node node) {
    void succeed() {
      node.on(client -> done.tryComplete());
    }

    Future<Reply> write() {
      return node.on(client -> RunWrites.submit(client, "j", grant, new Op.Add("c", 1)));
    }

    void fail() {
      node.on(client -> done.tryFail("broken \ud800"));
    }
  }

  private final SimGroup group = new SimGroup();
  private final List<Call> calls = new ArrayList<>();
  private boolean atMostOnce;
  private long timeoutMs;
  private int retries;
  private long latenessMsMax;
  private JobRunner runner;

  private SimGroup.Node schedule(String name, String cron) {
    return schedule(group.join(name), cron);
  }

  private SimGroup.Node schedule(SimGroup.Node node, String cron) {
    JobSettings job =
        new JobSettings(
            "j",
            CronSchedule.parse("j", cron, "UTC"),
            cron + " UTC",
            atMostOnce,
            timeoutMs,
            retries,
            2_000,
            latenessMsMax);
    JobRunner.Task task =
        (timeMs, grant) -> {
          Promise<Void> done = Promise.promise();
          calls.add(new Call((timeMs - SimGroup.EPOCH_MS) / 1_000, grant, done, node));
          return done.future();
        };
    runner = node.on(client -> client.job(job, task));
    group.run(100);
    return node;
  }

  private Call call(int index) {
    group.until(() -> calls.size() > index);
    return calls.get(index);
  }

  private List<JobOutcome> outcomes() {
    group.run(100);
    return group.read(new Query.Runs(null, "j")).get(0).runs().stream()
        .map(Views.Run::outcome)
        .toList();
  }

  /** Starts a run, schedules the job on another node, and cancels it on the first. */
  private Call cancelledRun(int formatVersion) {
    group.formatVersion = formatVersion;
    SimGroup.Node node = schedule("a", MINUTELY);
    JobRunner first = runner;
    call(0);
    schedule("b", MINUTELY);
    assertThat(node.client.formatVersion()).isEqualTo(formatVersion);
    node.on(client -> first.close());
    return call(0);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aRunThatOutlastsTheStopTimeoutIsRepeated(int formatVersion) {
    Call first = cancelledRun(formatVersion);

    assertThat(group.until(() -> calls.size() == 2)).isBetween(3_000L, 3_200L);
    assertThat(first.grant.isValid()).isFalse();
    assertThat(call(1).second).isEqualTo(60);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aRunThatFailsWhileItStopsIsRepeated(int formatVersion) {
    cancelledRun(formatVersion).fail();

    assertThat(call(1).second).isEqualTo(60);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aRunThatSucceedsWhileItStopsIsDone(int formatVersion) {
    cancelledRun(formatVersion).succeed();

    assertThat(call(1).second).isEqualTo(120);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aRunThatIsAtMostOnceIsNotRepeated(int formatVersion) {
    atMostOnce = true;
    cancelledRun(formatVersion).fail();

    assertThat(call(1).second).isEqualTo(120);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aClaimThatIsGrantedAfterTheCloseIsGivenBack(int formatVersion) {
    group.formatVersion = formatVersion;
    atMostOnce = true;
    SimGroup.Node a = schedule("a", MINUTELY);
    group.run(59_900 - group.nowMs());
    a.repliesLost = true;
    group.run(300);

    assertThat(a.on(CoordinationClient::stopAllWork).isComplete()).isTrue();
    a.repliesLost = false;
    group.await(a.on(CoordinationClient::close));
    schedule("b", MINUTELY);

    assertThat(call(0).second).isEqualTo(60);
    assertThat(call(0).node).isNotSameAs(a);
  }

  @Test
  void aChangedScheduleStartsWithItsNextTimeButFinishesAnInterruptedRun() {
    SimGroup.Node old = schedule("a", MINUTELY);
    call(0);
    group.run(30_000);
    schedule("b", "10 * * * * *");
    group.await(old.on(CoordinationClient::close));
    call(1).succeed();
    schedule("c", "10 * * * * *");
    call(2);

    assertThat(calls).extracting(Call::second).containsExactly(60L, 60L, 130L);
  }

  @Test
  void aRunIsInvalidAtItsTimeLimitAndIsNotRepeated() {
    timeoutMs = 5_000;
    schedule("a", MINUTELY);
    Call first = call(0);

    assertThat(group.until(() -> !first.grant.isValid())).isBetween(4_990L, 5_010L);
    assertThat(outcomes()).containsExactly(JobOutcome.RUNNING);
    assertThat(call(1).second).isEqualTo(120);
    assertThat(outcomes()).containsExactly(JobOutcome.RUNNING, JobOutcome.TIMED_OUT);
  }

  @Test
  void aFailureIsRetriedAfterTheDelay() {
    retries = 1;
    schedule("a", MINUTELY);
    call(0).fail();

    assertThat(group.until(() -> calls.size() == 2)).isBetween(1_990L, 2_010L);
    call(1).fail();
    assertThat(outcomes()).containsExactly(JobOutcome.FAILED);
    assertThat(call(2).second).isEqualTo(120);
  }

  @Test
  void aLateRunIsSkipped() {
    latenessMsMax = 10_000;
    group.await(schedule("a", MINUTELY).on(CoordinationClient::close));
    group.run(80_000);
    schedule("b", MINUTELY);

    assertThat(outcomes()).containsExactly(JobOutcome.SKIPPED);
    assertThat(call(0).second).isEqualTo(120);
  }

  @Test
  void requestedRunsLeaveTheScheduleAloneAndTheLastTenAreKept() {
    schedule("a", MINUTELY);
    for (int i = 0; i < 12; i++) {
      group.await(group.admin().runNow("default", "j", SimGroup.EPOCH_MS + 999_000));
      assertThat(call(i).second).isEqualTo(999);
      call(i).succeed();
    }

    assertThat(outcomes()).hasSize(10).containsOnly(JobOutcome.SUCCEEDED);
    assertThat(call(12).second).isEqualTo(60);
  }

  @Test
  void anOperatorEndsARunOnlyWithItsNode() {
    SimGroup.Node a = schedule("a", MINUTELY);
    Call first = call(0);
    a.pause(2_000);

    assertThat(group.await(group.admin().endRun("default", "j", 0)))
        .isEqualTo(Reply.Status.REVOKING);
    assertThat(outcomes()).containsExactly(JobOutcome.STOPPING);
    assertThat(call(1).second).isEqualTo(120);
    assertThat(first.grant.isValid()).isFalse();
    assertThat(outcomes()).containsExactly(JobOutcome.RUNNING, JobOutcome.ENDED);
  }

  @Test
  void aMissedTimeOfBothSchedulesIsStillRun() {
    SimGroup.Node old = schedule("a", MINUTELY);
    call(0).succeed();
    group.await(old.on(CoordinationClient::close));
    group.run(70_000);
    schedule("b", "0,45 * * * * *");
    assertThat(call(1).second).isEqualTo(120);
  }

  @Test
  void aStoppingRunIsToldBeforeItsSuccessorStarts() {
    SimGroup.Node old = schedule("a", MINUTELY);
    Call first = call(0);
    schedule("b", MINUTELY);
    old.on(CoordinationClient::close);
    group.until(() -> !first.grant.isValid());
    assertThat(group.until(() -> calls.size() == 2)).isGreaterThan(900);
  }

  @Test
  void aNodeThatStopsKeepsItsClaimForARunOfTenMinutes() {
    SimGroup.Node old = schedule("a", "*/15 * * * *");
    group.run(890_000);
    Call first = call(0);
    schedule("b", "*/15 * * * *");

    old.on(CoordinationClient::withdraw);
    group.run(30_000);
    Future<Void> finished = old.on(client -> client.finishWork(600_000));
    group.run(570_000);

    assertThat(first.grant.isValid()).isTrue();
    assertThat(finished.isComplete()).isFalse();
    first.succeed();
    group.await(finished);
    assertThat(outcomes()).containsExactly(JobOutcome.SUCCEEDED);
    assertThat(calls).hasSize(1);
  }

  @Test
  void aRunThatOutlastsTheStopIsToldAndThenRepeated() {
    SimGroup.Node old = schedule("a", MINUTELY);
    Call first = call(0);
    schedule("b", MINUTELY);

    old.on(client -> client.finishWork(21_000));

    assertThat(group.until(() -> !first.grant.isValid())).isBetween(20_990L, 21_010L);
    assertThat(group.until(() -> calls.size() == 2)).isBetween(990L, 1_200L);
    assertThat(call(1).second).isEqualTo(60);
  }

  @Test
  void aCancelledRunIsToldEarlyAndStillCompletesOnce() {
    SimGroup.Node old = schedule("a", MINUTELY);
    JobRunner cancelled = runner;
    Call first = call(0);
    schedule("b", MINUTELY);

    old.on(client -> cancelled.cancel(21_000));

    assertThat(group.until(() -> !first.grant.isValid())).isBetween(1_990L, 2_010L);
    group.run(10_000);
    first.succeed();
    assertThat(outcomes()).containsExactly(JobOutcome.SUCCEEDED);
  }

  @Test
  void aWithdrawnNodeClaimsNoRunEvenOfALaterJob() {
    SimGroup.Node old = schedule("a", MINUTELY);
    old.on(CoordinationClient::withdraw);
    schedule(old, MINUTELY);

    group.run(180_000);

    assertThat(calls).isEmpty();
  }

  @Test
  void aTimeLimitThatPassesWhileARunStopsDoesNotLoseIt() {
    timeoutMs = 1_000;
    Call first = cancelledRun(1);

    assertThat(group.until(() -> !first.grant.isValid())).isLessThan(1_000);
    assertThat(call(1).second).isEqualTo(60);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void runningNodesRestoreTheProgressThatTheGroupHasLost(boolean isWiped) {
    SimGroup.Node a = schedule("a", "*/5 * * * *");
    Runnable loss = isWiped ? group::recreate : group.snapshotVolumes();
    group.run(290_000);
    call(0).succeed();
    group.run(1_000);

    loss.run();
    group.run(30_000);
    assertThat(group.read(new Query.Runs(null, "j"))).hasSize(1);
    group.await(a.on(CoordinationClient::close));
    schedule("b", "*/5 * * * *");
    group.run(5_000);

    assertThat(calls).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAtMostOnceRunThatTheGroupForgetsIsNotRepeated(boolean isWiped) {
    atMostOnce = true;
    schedule("a", "*/5 * * * *");
    schedule("b", "*/5 * * * *");
    Runnable loss = isWiped ? group::recreate : group.snapshotVolumes();
    group.run(290_000);
    Call first = call(0);
    // The other node must have seen the claim, or it cannot notice a rollback.
    group.run(100);

    loss.run();
    group.until(first.grant::hasEnded);
    first.fail();
    group.run(290_000);

    assertThat(call(1).second).isEqualTo(600);
  }

  @Test
  void aSecondChangeOfTheScheduleRunsNoTimeThatTheFirstHasSkipped() {
    group.await(schedule("a", "0 0 * * * *").on(CoordinationClient::close));
    group.run(90_000);
    group.await(schedule("b", "0 1 * * * *").on(CoordinationClient::close));
    schedule("c", "0 1,2 * * * *");

    assertThat(call(0).second).isEqualTo(120);
  }

  @Test
  void theLastRunOfAnOldNodeDoesNotRestoreItsSchedule() {
    SimGroup.Node old = schedule("a", "0 1 * * * *");
    SimGroup.Node next = schedule("b", "0 2 * * * *");
    call(0).succeed();
    group.await(old.on(CoordinationClient::close));
    group.await(next.on(CoordinationClient::close));
    group.run(70_000);
    schedule("c", "0 2 * * * *");

    assertThat(call(1).second).isEqualTo(120);
  }

  @Test
  void aNodeThatConnectsAfterItsFirstDueTimeStoresItsSchedule() {
    group.await(schedule("a", "0 0 * * * *").on(CoordinationClient::close));
    SimGroup.Node late = group.launch("b");
    late.requestsLost = true;
    schedule(late, "* * * * * *");
    group.run(2_000);
    late.requestsLost = false;
    call(0).succeed();

    assertThat(group.read(new Query.Runs(null, "j")).get(0).schedule()).startsWith("* * * * * *");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aForgottenJobRunsAgainOnTheNodeWhoseClockWasAhead(int formatVersion) {
    group.formatVersion = formatVersion;
    SimGroup.Node a = schedule("a", MINUTELY);
    a.clockOffsetMs = 86_400_000;
    call(0).succeed();
    group.run(1_000);
    a.clockOffsetMs = 0;
    group.run(15_000);

    assertThat(group.await(group.admin().forgetJob("default", "j"))).isEqualTo(Reply.Status.OK);

    assertThat(call(1).second).isEqualTo(60);
  }

  @Test
  void aClockThatGoesBackRepeatsNoRun() {
    SimGroup.Node a = schedule("a", MINUTELY);
    call(0).succeed();
    call(1).succeed();
    group.run(1_000);
    a.clockOffsetMs = -90_000;
    group.run(60_000);

    assertThat(call(2).second).isEqualTo(180);
  }

  @Test
  void aJobThatWasScheduledWhileTheClockWasAheadRunsOnceItIsForgotten() {
    SimGroup.Node a = group.join("a");
    a.clockOffsetMs = 86_400_000;
    schedule(a, MINUTELY);
    a.clockOffsetMs = 0;
    group.run(15_000);

    group.await(group.admin().forgetJob("default", "j"));

    assertThat(call(0).second).isEqualTo(60);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void noWriteOfARunMovesToTheNextSession(int formatVersion) {
    group.formatVersion = formatVersion;
    SimGroup.Node a = schedule("a", MINUTELY);
    Call first = call(0);
    schedule("b", MINUTELY);
    group.await(first.write());
    a.pause(15_000);
    List<Future<Reply>> late = new ArrayList<>();
    // More batches than may be in flight, so that some writes are sent and others wait.
    for (int i = 0; i < 20_000; i++) {
      a.scheduler.execute(
          () -> late.add(RunWrites.submit(a.client, "j", first.grant, new Op.Add("c", 1))));
    }

    group.until(() -> late.size() == 20_000 && late.get(0).isComplete());
    group.run(5_000);

    assertThat(call(1).second).isEqualTo(60);
    group.failure(late.get(0), Reason.LOCK_LOST);
    group.failure(late.get(19_999), Reason.LOCK_LOST);
    group.failure(first.write(), Reason.LOCK_LOST);
    assertThat(group.read(new Query.Counter("default", "c"))).containsExactly(1L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anInterruptedRunIsRepeatedHoweverLate(boolean crashes) {
    latenessMsMax = 1_000;
    SimGroup.Node a = schedule("a", MINUTELY);
    Call first = call(0);
    schedule("b", MINUTELY);
    group.run(5_000);

    if (crashes) {
      a.machine.crash();
    } else {
      a.on(CoordinationClient::close);
      first.fail();
    }

    assertThat(call(1).second).isEqualTo(60);
  }

  @Test
  void aClaimThatWasGivenBackUnusedIsNoFirstStart() {
    latenessMsMax = 5_000;
    SimGroup.Node a = schedule("a", MINUTELY);
    JobRunner first = runner;
    group.run(59_900 - group.nowMs());
    a.repliesLost = true;
    group.run(300);
    a.on(client -> first.close());
    a.repliesLost = false;
    group.run(20_000);

    schedule("b", MINUTELY);

    assertThat(outcomes()).containsExactly(JobOutcome.SKIPPED, JobOutcome.INTERRUPTED);
  }

  @Test
  void aRequestIsLateIfItHasWaitedForANodeButNotForARun() {
    latenessMsMax = 5_000;
    group.await(schedule("a", "0 * * * *").on(CoordinationClient::close));
    requestRun();
    group.run(6_000);
    schedule("b", "0 * * * *");
    assertThat(outcomes()).containsExactly(JobOutcome.SKIPPED);

    requestRun();
    Call first = call(0);
    requestRun();
    group.run(6_000);
    first.succeed();

    assertThat(outcomes()).startsWith(JobOutcome.RUNNING, JobOutcome.SUCCEEDED);
  }

  private void requestRun() {
    group.await(group.admin().runNow("default", "j", SimGroup.EPOCH_MS + group.nowMs()));
  }
}
