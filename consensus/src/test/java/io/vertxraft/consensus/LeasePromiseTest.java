package io.vertxraft.consensus;

import static io.vertxraft.consensus.DrivenCore.HEARTBEAT;
import static io.vertxraft.consensus.DrivenCore.TIMEOUT;
import static io.vertxraft.consensus.DrivenCore.originOf;
import static io.vertxraft.consensus.DrivenCore.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.MembershipEntry;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A lease lasts as long as the followers have promised, and they keep their promises. */
class LeasePromiseTest {
  private final DrivenCore n1 = new DrivenCore();

  /** Has n1 lead with a lease, and ends when the followers have just answered a heartbeat. */
  private void leadWithPromises(MembershipEntry voters, Map<String, Long> promises) {
    n1.startWith(voters).electedBy("n2", "n3");
    n1.acknowledgeFrom("n2", originOf("n2"));
    n1.acknowledgeFrom("n3", originOf("n3"));
    n1.core.leadership().useLease(n1.now);
    for (int i = 0; i < 15; i++) {
      n1.pass(n1.core.deadline() - n1.now);
      promises.forEach(
          (follower, promise) -> n1.heartbeatReplyFrom(follower, originOf(follower), promise));
    }
  }

  private LeaseState.Kind leaseAfter(long nanos) {
    return n1.core.leadership().lease(n1.now + nanos).kind();
  }

  @ParameterizedTest(name = "a promise of {0} gives a lease of {1}")
  @CsvSource({"220, 200", "1000, 909", "5000, 909", "0, 909"})
  void theLeaseEndsWithThePromiseOnTheFastestClock(long promise, long lease) {
    leadWithPromises(voters(1, 2, 3), Map.of("n2", promise));

    assertThat(leaseAfter(lease - 1)).isEqualTo(LeaseState.Kind.VALID);
    assertThat(leaseAfter(lease)).isEqualTo(LeaseState.Kind.EXPIRED);
  }

  @Test
  void theLeaseEndsWhenThePromisesOfAQuorumDo() {
    leadWithPromises(voters(1, 2, 3, 4, 5), Map.of("n2", 220L, "n3", 440L, "n4", 880L));

    assertThat(leaseAfter(399)).isEqualTo(LeaseState.Kind.VALID);
    assertThat(leaseAfter(400)).isEqualTo(LeaseState.Kind.EXPIRED);
  }

  @Test
  void promisesFromBeforeAPauseOfTheClockAreVoid() {
    leadWithPromises(voters(1, 2, 3), Map.of("n2", TIMEOUT));

    n1.core.leadership().clockStoodStill();
    assertThat(leaseAfter(0)).isEqualTo(LeaseState.Kind.EXPIRED);
    n1.heartbeatReplyFrom("n2", originOf("n2"), TIMEOUT);
    assertThat(leaseAfter(0)).isEqualTo(LeaseState.Kind.EXPIRED);
    n1.pass(HEARTBEAT);
    n1.heartbeatReplyFrom("n2", originOf("n2"), TIMEOUT);
    assertThat(leaseAfter(0)).isEqualTo(LeaseState.Kind.VALID);
  }

  @Test
  void aFollowerStatesItsElectionTimeoutAsItsPromise() {
    n1.startWith(voters(1, 2, 3)).receive("n2", new Heartbeat(1, 0, 0, 0, 0, true));

    assertThat(n1.lastSent("n2", HeartbeatReply.class).promiseNanos()).isEqualTo(TIMEOUT);
  }

  @Test
  void aRestartWithAShorterTimeoutKeepsTheLongerPromise() {
    n1.facts = new DurableFacts(0, 6 * TIMEOUT, false);
    n1.idleNanos = TIMEOUT;
    n1.startWith(voters(1, 2, 3));

    n1.receive("n2", new Heartbeat(1, 0, 0, 0, 0, true));
    n1.core.gone("n2", n1.now);

    assertThat(n1.core.eligibility().promiseRemaining(n1.now)).isEqualTo(5 * TIMEOUT);
    n1.pass(5 * TIMEOUT - 1);
    assertThat(n1.votesFor("n3", originOf("n3"), 5)).isFalse();
    n1.pass(1);
    assertThat(n1.votesFor("n3", originOf("n3"), 5)).isTrue();
  }

  @Test
  void aPromiseOutlivesARestartEvenIfNoTermWasWritten() {
    n1.facts = new DurableFacts(0, TIMEOUT, false);

    assertThat(n1.startEmpty().core.eligibility().promiseRemaining(n1.now)).isEqualTo(TIMEOUT);
  }

  @Test
  void aNewDirectoryOwesNoPromise() {
    assertThat(n1.startEmpty().core.eligibility().promiseRemaining(n1.now)).isZero();
  }

  @Test
  void aNodeDoesNotVoteForItselfWhileItsPromiseLasts() {
    n1.facts = new DurableFacts(0, 6 * TIMEOUT, false);
    n1.startWith(voters(1, 2, 3));

    assertThat(n1.campaigns()).isFalse();
    n1.pass(3 * TIMEOUT);
    assertThat(n1.campaigns()).isTrue();
  }
}
