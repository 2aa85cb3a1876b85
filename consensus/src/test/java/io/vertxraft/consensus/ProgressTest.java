package io.vertxraft.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.HeartbeatReply;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** When a follower that does not answer is asked anew where it stands. */
class ProgressTest {
  @Test
  void aLargeEntryHasTimeToArriveBeforeItIsResent() {
    Progress usual = sent(256 * 1024);
    assertThat(usual.stuckSince(seconds(0))).isTrue();
    Progress large = sent(15_000_000);
    assertThat(large.stuckSince(seconds(0))).isFalse();
    assertThat(large.stuckSince(seconds(13))).isFalse();
    assertThat(large.stuckSince(seconds(14))).isTrue();
  }

  /** A follower to which a message was sent at time 0. */
  private static Progress sent(long bytes) {
    Progress follower =
        new Progress("n2", 8, new Inflights(10, 1), new ClockDrift(seconds(1), 10), 0);
    follower.becomeReplicate(0);
    follower.sent(8, bytes, 0);
    return follower;
  }

  private static long seconds(long count) {
    return TimeUnit.SECONDS.toNanos(count);
  }

  @Test
  void aFollowerKeepsUpWithAllThatIsCommittedOrWithRoundsOfAtMostATimeout() {
    long timeout = 1_000;
    Progress follower = new Progress("n2", 1, new Inflights(8, 8), new ClockDrift(timeout, 10), 0);
    follower.startRound(5, 0);
    assertThat(follower.keepsUp(0, timeout, 1)).isTrue();
    assertThat(follower.keepsUp(5, timeout, 1)).as("no round is complete").isFalse();

    follower.accepted(5, timeout);
    assertThat(follower.keepsUp(6, timeout, 9 * timeout)).isTrue();
    assertThat(follower.lags(6, timeout, 9 * timeout)).isFalse();

    follower.startRound(6, 9 * timeout);
    assertThat(follower.keepsUp(6, timeout, 10 * timeout + 1)).isFalse();
    assertThat(follower.lags(6, timeout, 10 * timeout + 1)).isTrue();
    assertThat(follower.lags(5, timeout, 10 * timeout + 1)).isFalse();
  }

  @Test
  void anOvertakenHeartbeatReplyDoesNotHideAFailure() {
    Progress follower = sent(1);

    follower.heard(new HeartbeatReply(1, 20, 0, 0, HeartbeatReply.NOT_SERVING), 30);
    follower.heard(new HeartbeatReply(1, 10, 0, 0, 0), 40);
    assertThat(follower.isServing()).isFalse();

    follower.heard(new HeartbeatReply(1, 50, 0, 0, 0), 60);
    assertThat(follower.isServing()).isTrue();
  }
}
