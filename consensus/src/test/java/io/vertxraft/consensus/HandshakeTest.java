package io.vertxraft.consensus;

import static io.vertxraft.consensus.DrivenCore.HEARTBEAT;
import static io.vertxraft.consensus.DrivenCore.TIMEOUT;
import static io.vertxraft.consensus.DrivenCore.originOf;
import static io.vertxraft.consensus.DrivenCore.voters;
import static io.vertxraft.protocol.MembershipEntry.Member.ABSENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.MembershipEntry.Ancestry;
import io.vertxraft.protocol.MembershipEntry.Arrival;
import io.vertxraft.protocol.MembershipEntry.Member;
import io.vertxraft.protocol.MembershipEntry.Seat;
import io.vertxraft.protocol.TermStart;
import io.vertxraft.protocol.VoteReply;
import io.vertxraft.protocol.VoteRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The startup handshake keeps a directory that was restored from a backup from doing harm. */
class HandshakeTest {
  private final DrivenCore n1 = new DrivenCore();

  /** Starts with five entries of term 1, long after any promise has ended. */
  private void start() {
    n1.idleNanos = 10 * TIMEOUT;
    n1.start(5, 1, Map.of(1L, voters(1, 2, 3)));
  }

  private Handshake handshake() {
    return n1.core.handshake();
  }

  private void answer(
      String peer, long term, long heldTerm, long heldIndex, long commitTerm, long commitIndex) {
    IntroductionReply reply =
        new IntroductionReply(
            1,
            true,
            term,
            heldIndex,
            heldTerm,
            false,
            Ancestry.NONE,
            commitIndex,
            commitTerm,
            List.of());
    handshake().answered(peer, originOf(peer), reply, n1.now);
    n1.endTurn();
  }

  private void answer(String peer, long term) {
    answer(peer, term, 0, 0, 0, 0);
  }

  private boolean grants(long term, long lastTerm, long lastIndex) {
    n1.receive("n3", new VoteRequest(term, lastIndex, lastTerm, false));
    return n1.lastSent("n3", VoteReply.class).granted();
  }

  private long lossReportedIn(long term) {
    n1.receive("n2", new Heartbeat(term, 0, 0, 0, 0));
    return n1.lastSent("n2", HeartbeatReply.class).damagedTerm();
  }

  @Test
  void aNodeVotesOnlyWhenAllPeersHaveAnswered() {
    start();
    answer("n2", 1);
    assertThat(handshake().hasAnswered("n2")).isTrue();
    assertThat(handshake().hasAnswered("n3")).isFalse();
    assertThat(handshake().areOver(n1.now)).isFalse();
    assertThat(grants(2, 1, 5)).isFalse();

    answer("n3", 1);
    assertThat(handshake().areOver(n1.now)).isTrue();
    assertThat(grants(2, 1, 5)).isTrue();
  }

  /** The entries of a learner may be lost for good, because it cannot be elected. */
  @ParameterizedTest
  @CsvSource({"n3, false", "n4, true"})
  void onlyTheCommitIndexOfAVoterDelaysTheEndOfTheReplay(String peer, boolean isReplayed) {
    start();

    answer(peer, 1, 1, 50, 1, 50);
    n1.receive("n2", new Heartbeat(1, 5, 1, 0, 0));

    assertThat(n1.core.isReplayedAt(5)).isEqualTo(isReplayed);
  }

  @Test
  void aNodeWaitsForSilentPeersForOneElectionTimeout() {
    start();

    n1.pass(TIMEOUT - 1);
    assertThat(grants(2, 1, 5)).isFalse();
    n1.pass(1);
    assertThat(grants(2, 1, 5)).isTrue();
  }

  @Test
  void anEmptyNodeKeepsAskingUnlessItHasNoIncarnation() {
    n1.startEmpty().pass(TIMEOUT);
    assertThat(handshake().areOver(n1.now)).isFalse();

    handshake().doWithoutIncarnations();
    assertThat(handshake().areOver(n1.now)).isTrue();
  }

  @Test
  void aNodeDoesNotVoteInATermInWhichItMayHaveVotedBefore() {
    start();
    answer("n2", 4);
    answer("n3", 3);

    assertThat(n1.core.term()).isEqualTo(4);
    assertThat(grants(4, 1, 5)).isFalse();
    assertThat(grants(5, 1, 5)).isTrue();
  }

  @Test
  void anAnswerOfTheSameTermLeavesTheKnownLeaderInPlace() {
    start();
    n1.receive("n2", new Heartbeat(1, 0, 0, 0, 0));

    answer("n3", 1);

    assertThat(n1.core.leaderId()).isEqualTo("n2");
  }

  @ParameterizedTest(name = "a log that ends at {0}/{1}: {2}")
  @CsvSource({"1, 20, false", "2, 7, false", "2, 8, true", "3, 6, true"})
  void aCandidateNeedsTheNewestEntryThatThisNodeOnceAcknowledged(
      long lastTerm, long lastIndex, boolean granted) {
    for (int[] held : new int[][] {{2, 8, 1, 9}, {1, 9, 2, 8}, {2, 8, 2, 7}, {2, 7, 2, 8}}) {
      start();
      answer("n2", 2, held[0], held[1], 0, 0);
      answer("n3", 2, held[2], held[3], 0, 0);

      assertThat(grants(4, lastTerm, lastIndex)).as(Arrays.toString(held)).isEqualTo(granted);
    }
  }

  @ParameterizedTest(name = "a log that ends at {0}/{1}: {2}")
  @CsvSource({"1, 20, false", "2, 7, false", "2, 8, true", "3, 6, false", "3, 9, true"})
  void aCandidateNeedsTheNewestEntryThatAPeerKnowsToBeCommitted(
      long lastTerm, long lastIndex, boolean granted) {
    for (int[] commit : new int[][] {{2, 8, 1, 6}, {1, 6, 2, 8}, {2, 8, 2, 7}, {2, 7, 2, 8}}) {
      start();
      answer("n2", 2, 0, 0, commit[0], commit[1]);
      answer("n3", 2, 0, 0, commit[2], commit[3]);

      assertThat(grants(4, lastTerm, lastIndex)).as(Arrays.toString(commit)).isEqualTo(granted);
    }
  }

  @ParameterizedTest(name = "acknowledged {0}, committed {1}: {2}")
  @CsvSource({"5, 5, true", "6, 5, false", "5, 6, false"})
  void aNodeCampaignsOnlyWithAllThatItAcknowledgedAndAllThatIsCommitted(
      long held, long committed, boolean campaigns) {
    start();
    answer("n2", 1, 1, held, 1, committed);

    assertThat(n1.campaigns()).isEqualTo(campaigns);
  }

  @Test
  void aRestoredNodeReportsItsLossToTheLeaderOfThatTermOnly() {
    start();
    answer("n2", 2, 1, 6, 0, 0);

    assertThat(handshake().hasForgotten()).isTrue();
    assertThat(lossReportedIn(2)).isEqualTo(2);
    assertThat(lossReportedIn(3)).isZero();
  }

  @Test
  void aNodeThatHasAllItAcknowledgedReportsNoLoss() {
    start();
    answer("n2", 2, 1, 5, 0, 0);

    assertThat(handshake().hasForgotten()).isFalse();
    assertThat(lossReportedIn(2)).isZero();
  }

  @Test
  void aLossIsReportedOnceEvenIfASecondPeerKnowsTheSameEntryInALaterTerm() {
    start();
    answer("n2", 2, 1, 6, 0, 0);
    answer("n3", 3, 1, 6, 0, 0);

    assertThat(lossReportedIn(3)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"5, 0", "6, 1"})
  void aHeartbeatThatCommitsBeyondTheLogRevealsALoss(long commitIndex, long lossTerm) {
    start();

    n1.receive("n2", new Heartbeat(1, commitIndex, 1, 0, 0));

    assertThat(n1.lastSent("n2", HeartbeatReply.class).damagedTerm()).isEqualTo(lossTerm);
  }

  @Test
  void anEmptyNodeOfAnExistingGroupKeepsAPromiseThatItMayHaveForgotten() {
    n1.startEmpty();

    answer("n2", 1);

    assertThat(n1.core.eligibility().promiseRemaining(n1.now)).isEqualTo(TIMEOUT);
  }

  static Stream<Member> seatsOfAnEarlierDirectory() {
    Member self = voters(1).member("n1");
    return Stream.of(self.with(99), self.replacedBy(1));
  }

  @ParameterizedTest
  @MethodSource("seatsOfAnEarlierDirectory")
  void aNodeKnowsThatItStandsInForALostDirectory(Member self) {
    n1.startWith(voters(1, 2, 3).with(self));

    assertThat(handshake().hasForgotten()).isTrue();
  }

  static Stream<Member> seatsThatNeverCounted() {
    return Stream.of(
        voters(ABSENT).member("n1"),
        new Member("n1", 99, "host", 1, 1, Seat.LEARNER, false, Seat.VOTER, Arrival.NEW),
        new Member("n1", 99, "host", 1, 1, Seat.LEARNER, false, Seat.NONE, Arrival.SETTLED));
  }

  @ParameterizedTest
  @MethodSource("seatsThatNeverCounted")
  void aNodeThatIsNotCountedOnHasForgottenNothing(Member self) {
    n1.startWith(voters(1, 2, 3).with(self));

    assertThat(handshake().hasForgotten()).isFalse();
  }

  @Test
  void anEmptyInitialMemberHasForgottenOnceItKnowsThatTheGroupExists() {
    n1.startEmpty();
    assertThat(handshake().hasForgotten()).isFalse();

    answer("n2", 1);
    assertThat(handshake().hasForgotten()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLeaderRemembersWhatEachDirectoryAcknowledged(boolean deposed) {
    start();
    n1.leading("n2");
    if (deposed) {
      n1.receive("n3", new Heartbeat(3, 0, 0, 0, 0));
    }

    IntroductionReply reply = n1.core.introduce(1, "n2", 2);

    assertThat(List.of(reply.heldTerm(), reply.heldIndex())).containsExactly(2L, 6L);
    assertThat(List.of(reply.commitTerm(), reply.commitIndex())).containsExactly(2L, 6L);
    assertThat(reply.terms()).containsExactly(new TermStart(1, 1), new TermStart(2, 6));
    assertThat(n1.core.introduce(1, "n2", 99).heldIndex()).as("another directory").isZero();
    assertThat(n1.core.introduce(1, "n3", 3).heldIndex()).isZero();
  }

  @Test
  void aLaterTermWithoutAcknowledgementsDoesNotEraseThoseOfAnEarlierOne() {
    start();
    n1.leading("n2").pass(TIMEOUT + HEARTBEAT);
    n1.leading("n3");

    assertThat(n1.core.term()).isEqualTo(3);
    assertThat(n1.core.introduce(1, "n2", 2).heldIndex()).isEqualTo(6);
  }
}
