package io.vertxraft.runtime.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Promise;
import io.vertxraft.RaftStatus;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.runtime.NodeFixture;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The wall clock of the member itself is always at 0. */
class QuorumClockTest {
  private static final long DAY_MS = 86_400_000;
  private static final long SECOND = 1_000_000_000L;

  private final NodeFixture fixture = new NodeFixture();
  private final Map<String, Promise<RaftStatus>> asked = new TreeMap<>();
  private final QuorumClock clock =
      new QuorumClock(
          fixture.scheduler,
          fixture.start(NodeFixture.options(3)).core(),
          id -> asked.computeIfAbsent(id, none -> Promise.promise()).future());

  private void reply(String id, long wallMs) {
    asked.remove(id).complete(new RaftStatus().setTimeMs(wallMs));
    fixture.scheduler.run();
  }

  private void timeOut(String id) {
    asked.remove(id).fail("timeout");
    fixture.scheduler.run();
  }

  @Test
  void aLeaderThatIsADayAheadFollowsTheQuorumAndRaisesAnAlarmUntilItIsCorrected() {
    clock.await(-1_000);
    assertThat(clock.passedMs()).isEqualTo(Long.MIN_VALUE);
    reply("n2", -DAY_MS - 5);
    reply("n3", -DAY_MS);

    assertThat(clock.passedMs()).isEqualTo(-DAY_MS);
    assertThat(clock.alarm()).contains("n1 is 86400 s ahead of");

    fixture.scheduler.advance(SECOND);
    clock.await(-1_000);
    reply("n2", -3);
    assertThat(clock.passedMs()).as("before the last reply").isEqualTo(-3);
    timeOut("n3");
    assertThat(clock.alarm()).isNull();
  }

  @Test
  void theLeadersOwnClockMustHavePassedTheTimeToo() {
    clock.await(DAY_MS);
    reply("n2", DAY_MS);
    reply("n3", DAY_MS);

    assertThat(clock.passedMs()).isZero();
    assertThat(clock.alarm()).contains("86400 s behind");
  }

  @Test
  void oneWrongFollowerChangesNothingAndSilenceProvesNothing() {
    clock.await(0);
    reply("n2", -DAY_MS);
    reply("n3", 1);
    assertThat(clock.passedMs()).isZero();
    assertThat(clock.alarm()).isNull();

    fixture.scheduler.advance(SECOND);
    clock.await(0);
    timeOut("n2");
    timeOut("n3");
    assertThat(clock.passedMs()).isEqualTo(Long.MIN_VALUE);
  }

  @Test
  void roundsAreRareAndEndWithTheDeadlines() {
    clock.await(Long.MAX_VALUE);
    assertThat(asked).isEmpty();
    clock.await(0);
    reply("n2", 0);
    reply("n3", 0);
    clock.await(0);
    fixture.scheduler.advance(9 * SECOND);
    clock.await(DAY_MS);
    assertThat(asked).isEmpty();

    clock.await(0);
    clock.await(Long.MAX_VALUE);
    reply("n2", 0);
    assertThat(clock.passedMs()).isEqualTo(Long.MIN_VALUE);
  }

  @Test
  void aJointConfigurationNeedsAMajorityOfEachHalf() {
    Configuration joint = Configuration.joint(Set.of("a", "d"), Set.of("a", "b", "c"), Set.of());

    assertThat(QuorumClock.passedBy(joint, Map.of("a", 9L, "b", 1L, "c", 2L, "d", 9L)))
        .isEqualTo(2);
    assertThat(QuorumClock.passedBy(joint, Map.of("a", 9L, "b", 9L, "c", 9L, "d", 3L)))
        .isEqualTo(3);
  }
}
