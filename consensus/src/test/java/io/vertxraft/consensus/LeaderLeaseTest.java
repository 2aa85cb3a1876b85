package io.vertxraft.consensus;

import static io.vertxraft.consensus.DrivenCore.HEARTBEAT;
import static io.vertxraft.consensus.DrivenCore.TIMEOUT;
import static io.vertxraft.consensus.DrivenCore.originOf;
import static io.vertxraft.consensus.DrivenCore.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.consensus.Effects.Read;
import io.vertxraft.consensus.LeaseState.Kind;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.TimeoutNow;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a leader has a lease, and what ends it early. */
class LeaderLeaseTest {
  /** Rounds after which the leader has watched a follower's clock for an election timeout. */
  private static final int ROUNDS_TO_TRUST = 11;

  private final DrivenCore n1 = new DrivenCore();

  private Kind lease() {
    return n1.core.leadership().lease(n1.now).kind();
  }

  private void leadWithLease(MembershipEntry members) {
    n1.startWith(members).leading("n2");
    n1.core.leadership().useLease(n1.now);
    n1.heartbeats(ROUNDS_TO_TRUST, "n2");
    assertThat(lease()).isEqualTo(Kind.VALID);
  }

  private void read(long id, boolean byLease) {
    n1.core.leadership().read(id, byLease, n1.now);
    n1.endTurn();
  }

  @Test
  void aValidLeaseGrantsLeaseReadsAtOnceAndNoOthers() {
    leadWithLease(voters(1, 2, 3));

    read(7, true);
    read(8, false);

    assertThat(n1.reads).containsExactly(new Read(7, 2));
  }

  @Test
  void aLeaseReadAfterTheLeaseWaitsForARound() {
    leadWithLease(voters(1, 2, 3));
    n1.pass(n1.core.leadership().lease(n1.now).untilNanos() - n1.now);

    read(7, true);
    assertThat(n1.reads).isEmpty();
    n1.heartbeatReplyFrom("n2", originOf("n2"), TIMEOUT);
    assertThat(n1.reads).containsExactly(new Read(7, 2));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void roundsThatAskedForNoPromiseGiveNoLease(boolean byRead) {
    n1.startWith(voters(1, 2, 3)).leading("n2").heartbeats(ROUNDS_TO_TRUST, "n2");
    read(6, false);
    Heartbeat unbinding = n1.lastSent("n2", Heartbeat.class);
    n1.heartbeatReplyFrom("n2", originOf("n2"), TIMEOUT);
    assertThat(unbinding.leaseInUse()).isFalse();
    assertThat(lease()).isEqualTo(Kind.UNUSED);

    if (byRead) {
      read(7, true);
    } else {
      n1.core.leadership().useLease(n1.now);
    }
    n1.receive("n2", new HeartbeatReply(2, unbinding.sentAtNanos(), n1.now, 0));
    assertThat(lease()).isEqualTo(Kind.EXPIRED);
    assertThat(n1.reads).hasSize(1);

    assertThat(n1.lastSent("n2", Heartbeat.class).leaseInUse()).isTrue();
    n1.heartbeatReplyFrom("n2", originOf("n2"), TIMEOUT);
    assertThat(lease()).isEqualTo(Kind.VALID);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMemberWhoseLeaseWasUsedAsksForPromisesFromItsFirstRoundOn(boolean byRead) {
    n1.startWith(voters(1, 2, 3));
    if (byRead) {
      read(7, true);
    } else {
      n1.core.leadership().useLease(n1.now);
    }
    assertThat(lease()).as("a follower").isEqualTo(Kind.EXPIRED);

    n1.electedBy("n2");

    assertThat(n1.lastSent("n2", Heartbeat.class).leaseInUse()).isTrue();
  }

  @Test
  void thereIsNoLeaseBeforeTheClocksOfAQuorumAreTrusted() {
    n1.startWith(voters(1, 2, 3)).leading("n2");
    n1.core.leadership().useLease(n1.now);

    n1.heartbeats(ROUNDS_TO_TRUST - 1, "n2");
    assertThat(lease()).isEqualTo(Kind.NOT_READY);
    n1.heartbeats(1, "n2");
    assertThat(lease()).isEqualTo(Kind.VALID);
  }

  @Test
  void theAnswerToTheFirstRoundStartsTheWatchOfAClock() {
    n1.startWith(voters(1, 2, 3)).core.leadership().useLease(n1.now);
    n1.leading("n2").heartbeatReplyFrom("n2", originOf("n2"), TIMEOUT);

    n1.heartbeats(ROUNDS_TO_TRUST - 1, "n2");

    assertThat(lease()).isEqualTo(Kind.VALID);
  }

  @Test
  void thereIsNoLeaseBeforeAnEntryOfTheTermIsApplied() {
    n1.slowStateMachine = true;
    n1.startWith(voters(1, 2, 3)).leading("n2");
    n1.core.leadership().useLease(n1.now);
    n1.heartbeats(ROUNDS_TO_TRUST, "n2");

    assertThat(lease()).isEqualTo(Kind.NOT_READY);
    n1.core.applied(2);
    assertThat(lease()).isEqualTo(Kind.VALID);
  }

  @Test
  void aFollowerWhoseClockRunsTooFastStopsCounting() {
    leadWithLease(voters(1, 2, 3));

    for (int i = 1; i <= 10; i++) {
      n1.heartbeats(1);
      long round = n1.lastSent("n2", Heartbeat.class).sentAtNanos();
      n1.receive("n2", new HeartbeatReply(2, round, n1.now + i * HEARTBEAT / 5, 0));
    }

    assertThat(lease()).isEqualTo(Kind.NOT_READY);
    assertThat(n1.core.followers())
        .extracting(Progress::isClockSuspect)
        .containsExactly(true, false);
  }

  @Test
  void aPauseOfTheLeadersClockEndsTheLeaseAndIsNotTakenForAFastFollower() {
    leadWithLease(voters(1, 2, 3));
    SleepWatch watch = new SleepWatch(n1.core, 1);
    assertThat(watch.isSteady(1)).isTrue();

    watch.begin(2);
    assertThat(lease()).isEqualTo(Kind.EXPIRED);
    assertThat(watch.epoch()).isEqualTo(2);
    assertThat(watch.isSteady(2)).as("other threads may still see the old lease").isFalse();
    watch.show();
    assertThat(watch.isSteady(2)).isTrue();

    for (int i = 0; i < ROUNDS_TO_TRUST; i++) {
      n1.heartbeats(1);
      long round = n1.lastSent("n2", Heartbeat.class).sentAtNanos();
      n1.receive("n2", new HeartbeatReply(2, round, n1.now + 60 * TIMEOUT, 0));
    }
    assertThat(lease()).isEqualTo(Kind.VALID);
  }

  @Test
  void aTransferEndsTheLeaseForTheRestOfTheTerm() {
    leadWithLease(voters(1, 2, 3));

    n1.core.leadership().transfer("n2", n1.now);
    n1.endTurn();
    assertThat(n1.lastSent("n2", TimeoutNow.class)).isNotNull();
    assertThat(lease()).isEqualTo(Kind.DISABLED);

    n1.heartbeats(20, "n2");
    assertThat(n1.core.leadership().transferTarget()).as("the transfer has timed out").isNull();
    assertThat(lease()).isEqualTo(Kind.DISABLED);
  }

  @Test
  void aSoleVoterAlwaysHasALease() {
    n1.startWith(voters(1)).pass(0);
    assertThat(lease()).isEqualTo(Kind.VALID);

    n1.pass(5 * TIMEOUT);
    n1.core.leadership().clockStoodStill();

    assertThat(n1.core.leadership().lease(n1.now).untilNanos()).isEqualTo(n1.now + 909);
    assertThat(lease()).isEqualTo(Kind.VALID);
  }

  @Test
  void aLeaseDoesNotOutliveTheConfigurationWhoseQuorumGaveIt() {
    leadWithLease(voters(1, 2, 3));
    n1.acknowledgeFrom("n3", originOf("n3"));
    // n3 answers too briefly for its clock to be trusted, and is needed once n2 is removed.
    n1.heartbeats(1, "n2", "n3");
    MembershipRequest removal = new MembershipRequest(5, -1, 0, false, List.of(), Set.of("n2"));
    n1.core.leadership().changeMembers(removal, false, n1.now);
    n1.acknowledgeFrom("n2", originOf("n2"));
    n1.acknowledgeFrom("n3", originOf("n3"));
    assertThat(lease()).isEqualTo(Kind.VALID);

    n1.heartbeats(1);

    assertThat(n1.core.configuration().isJoint()).isTrue();
    assertThat(lease()).isEqualTo(Kind.NOT_READY);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyAPromiseToALeaseOutlivesTheLeadersProcess(boolean leaseInUse) {
    n1.startWith(voters(1, 2, 3)).pass(TIMEOUT - 1);
    n1.receive("n2", new Heartbeat(1, 0, 0, 0, 0, leaseInUse));
    n1.pass(1);

    n1.core.gone("n2", n1.now);

    assertThat(n1.core.eligibility().promiseRemaining(n1.now))
        .isEqualTo(leaseInUse ? TIMEOUT - 1 : 0);
    assertThat(n1.votesFor("n3", originOf("n3"), 5)).isEqualTo(!leaseInUse);
  }
}
