package io.vertxraft.console.impl.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.RaftStatus;
import io.vertxraft.console.MemberReport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("a member is silent when it takes longer to answer than it does")
class MemberPollerTest {
  private final MemberPoller poller = new MemberPoller("n2", 1_000, 500);
  private Promise<RaftStatus> answer;
  private long round;

  private void ask(long nowMs, long answeredMs) {
    answer = Promise.promise();
    poller.ask(++round, nowMs, answer::future, () -> answeredMs, () -> {});
  }

  private MemberReport at(long nowMs) {
    return poller.report(null, nowMs);
  }

  @Test
  void silenceCountsFromTheFirstUnansweredRequest() {
    ask(60_000, 60_002);
    answer.complete(new RaftStatus());
    assertThat(at(75_000).unansweredMs()).as("nobody has asked since").isZero();
    ask(75_000, 0);
    assertThat(at(75_400).unansweredMs()).as("it may still answer").isZero();
    assertThat(at(75_600).unansweredMs()).isEqualTo(600);
    answer.fail("no answer");
    ask(76_000, 76_010);
    assertThat(at(76_100).unansweredMs()).isEqualTo(1_100);
    answer.complete(new RaftStatus());
    assertThat(at(76_100).unansweredMs()).isZero();
  }

  @Test
  void aDistantMemberMayTakeFourTimesAsLongAsUsual() {
    ask(1_000, 1_400);
    answer.complete(new RaftStatus());
    ask(2_000, 0);
    assertThat(at(3_500).unansweredMs()).isZero();
    assertThat(at(3_600).unansweredMs()).isEqualTo(1_600);
  }

  @Test
  void aRoundDoesNotWaitForAnOverdueOrAbandonedRequest() {
    ask(1_000, 0);
    assertThat(poller.isSettled(1, 1_499)).isFalse();
    assertThat(poller.isSettled(1, 1_500)).isTrue();

    long abandonedMs = 1_000 + MemberPoller.ANSWER_TIMEOUT_MS;
    ask(abandonedMs, 0);
    assertThat(poller.isSettled(1, abandonedMs)).isTrue();
    assertThat(poller.isSettled(2, abandonedMs)).as("the member may be back").isFalse();
  }

  @Test
  void anImmediateFailureIsNoAnswer() {
    poller.ask(1, 5_000, () -> Future.failedFuture("cut"), () -> 5_000L, () -> {});
    assertThat(at(5_500).unansweredMs()).isEqualTo(500);
    assertThat(at(5_500).error()).isEqualTo("cut");
  }
}
