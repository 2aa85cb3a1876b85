package io.vertxraft.runtime.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Promise;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.runtime.NodeFixture;
import io.vertxraft.runtime.command.ClockReadings.Median;
import io.vertxraft.runtime.command.QuorumClock.Time;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The true time starts at 0, and the member is n1. */
class QuorumClockTest {
  private static final long DAY_MS = 86_400_000;
  private static final long SECOND = 1_000_000_000L;
  private static final long NO_DEADLINE = Long.MAX_VALUE;

  private final NodeFixture fixture = new NodeFixture();
  private final Map<String, Promise<Long>> asked = new TreeMap<>();
  private QuorumClock clock;
  private long ownAheadMs;

  private void start(int voters) {
    fixture.scheduler.readWallClockFrom(() -> trueMs() + ownAheadMs);
    clock =
        new QuorumClock(
            fixture.scheduler,
            fixture.start(NodeFixture.options(voters)).core(),
            id -> asked.compute(id, (same, earlier) -> Promise.promise()).future());
  }

  private long trueMs() {
    return fixture.scheduler.nanoTime() / 1_000_000;
  }

  private void reply(String id, long aheadMs) {
    asked.remove(id).complete(trueMs() + aheadMs);
    fixture.scheduler.run();
  }

  private void timeOut(String id) {
    asked.remove(id).fail("timeout");
    fixture.scheduler.run();
  }

  private void nextRound(long seconds) {
    fixture.scheduler.advance(seconds * SECOND);
    clock.await(NO_DEADLINE);
  }

  private void assertTrueTime() {
    assertThat(clock.now()).contains(new Time(trueMs(), false));
  }

  @Test
  void oneAgreeingReplyOfTwoConfirmsTheLeadersClockAndLaterWritesAskNobody() {
    start(3);
    clock.await(NO_DEADLINE);
    assertThat(clock.now()).isEmpty();

    reply("n2", 900);
    assertTrueTime();
    timeOut("n3");
    fixture.scheduler.advance(9 * SECOND);
    assertTrueTime();
    assertThat(asked).isEmpty();

    nextRound(1);
    assertThat(asked).hasSize(2);
    assertTrueTime();
  }

  @ParameterizedTest
  @ValueSource(longs = {-DAY_MS, DAY_MS})
  void aWrongLeaderUsesTheQuorumsTimeAndRaisesAnAlarmUntilItIsCorrected(long aheadMs) {
    ownAheadMs = aheadMs;
    start(3);
    clock.await(NO_DEADLINE);
    reply("n2", 0);
    assertThat(clock.now()).as("one clock against another").isEmpty();
    reply("n3", 0);
    assertTrueTime();
    assertThat(clock.alarm()).contains("n1 is 86400 s " + (aheadMs > 0 ? "ahead of" : "behind"));
    assertThat(clock.passedMs()).isEqualTo(Math.min(0, aheadMs));

    ownAheadMs = 0;
    assertThat(clock.now()).as("after a jump").isEmpty();
    reply("n2", 0);
    assertTrueTime();
    timeOut("n3");
    assertThat(clock.alarm()).isNull();
  }

  @Test
  void aDifferenceOfSecondsIsCorrectedWithoutAnAlarm() {
    ownAheadMs = -5_000;
    start(3);
    clock.await(NO_DEADLINE);
    reply("n2", 0);
    reply("n3", 0);

    assertTrueTime();
    assertThat(clock.alarm()).isNull();
  }

  @Test
  void aJumpDuringARoundVoidsItsReplies() {
    start(3);
    clock.await(NO_DEADLINE);
    ownAheadMs = DAY_MS;
    reply("n2", 0);
    assertThat(clock.now()).isEmpty();

    reply("n2", 0);
    reply("n3", 0);
    assertTrueTime();
  }

  @Test
  void aSlowReplyIsNoSkew() {
    start(2);
    clock.await(NO_DEADLINE);
    fixture.scheduler.advance(40 * SECOND);
    reply("n2", -35_000);

    assertTrueTime();
  }

  @Test
  void aSoleVoterNeverWaits() {
    start(1);
    assertTrueTime();
    ownAheadMs = DAY_MS;

    assertThat(clock.now()).contains(new Time(trueMs() + DAY_MS, false));
    assertThat(asked).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void twoClocksThatDisagreeGiveNoTimeUntilOneIsCorrected(int voters) {
    start(voters);
    clock.await(NO_DEADLINE);
    reply("n2", DAY_MS);
    Set.copyOf(asked.keySet()).forEach(this::timeOut);
    assertThat(clock.now().orElseThrow().isDisputed()).isTrue();
    assertThat(clock.alarm()).contains("differ by 86400 s, and no quorum agrees");

    nextRound(1);
    assertThat(clock.now().orElseThrow().isDisputed()).as("other writes do not wait").isTrue();
    reply("n2", 0);
    assertTrueTime();
  }

  @Test
  void theReadingOfAVoterThatIsDownOutvotesAWrongOneForAnHour() {
    start(3);
    clock.await(NO_DEADLINE);
    reply("n2", 0);
    reply("n3", DAY_MS);

    nextRound(3_590);
    timeOut("n2");
    reply("n3", DAY_MS);
    assertTrueTime();
    assertThat(clock.alarm()).isNull();

    nextRound(10);
    timeOut("n2");
    reply("n3", DAY_MS);
    assertThat(clock.now().orElseThrow().isDisputed()).isTrue();
  }

  @Test
  void aLeaderThatHasAskedNobodyForAnHourWaitsForNewReadings() {
    start(2);
    clock.await(NO_DEADLINE);
    reply("n2", 0);
    fixture.scheduler.advance(3_600 * SECOND);

    assertThat(clock.now()).isEmpty();
    reply("n2", 0);
    assertTrueTime();
  }

  @Test
  void silenceProvesNothing() {
    start(3);
    clock.await(0);
    timeOut("n2");
    timeOut("n3");
    assertThat(clock.now()).isEmpty();
    assertThat(clock.passedMs()).isEqualTo(Long.MIN_VALUE);

    nextRound(1);
    reply("n3", 0);
    assertTrueTime();
    assertThat(clock.passedMs()).isEqualTo(trueMs());
  }

  @Test
  void aDueDeadlineStartsARoundEverySecond() {
    start(2);
    clock.await(0);
    reply("n2", 0);
    clock.await(0);
    assertThat(asked).isEmpty();

    fixture.scheduler.advance(SECOND);
    clock.await(DAY_MS);
    assertThat(asked).isEmpty();
    clock.await(0);
    assertThat(asked).hasSize(1);
  }

  @Test
  void nothingOfATermCountsInTheNext() {
    start(3);
    clock.await(0);
    reply("n2", 0);
    clock.stop();
    reply("n3", 0);

    assertThat(clock.passedMs()).isEqualTo(Long.MIN_VALUE);
    assertThat(clock.now()).isEmpty();
  }

  @Test
  void aJointConfigurationNeedsAMajorityOfEachHalf() {
    Configuration joint = Configuration.joint(Set.of("a", "d"), Set.of("a", "b", "c"), Set.of());
    assertThat(ClockReadings.reachedBy(joint, Map.of("a", 9L, "b", 1L, "c", 2L, "d", 9L)))
        .isEqualTo(2);
    assertThat(ClockReadings.reachedBy(joint, Map.of("a", 9L, "b", 9L, "c", 9L, "d", 3L)))
        .isEqualTo(3);

    ClockReadings readings = new ClockReadings("a", 0, 0);
    readings.put("b", 0, 0, 0, 0);
    assertThat(readings.median(joint, 0)).isNull();
    readings.put("d", DAY_MS, 0, 0, 0);
    assertThat(readings.median(joint, 0)).isEqualTo(new Median(0, DAY_MS));
  }
}
