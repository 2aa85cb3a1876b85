package io.vertxraft.consensus;

import static io.vertxraft.consensus.DrivenCore.TIMEOUT;
import static io.vertxraft.consensus.DrivenCore.command;
import static io.vertxraft.consensus.DrivenCore.originOf;
import static io.vertxraft.consensus.DrivenCore.report;
import static io.vertxraft.consensus.DrivenCore.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.LogHistory;
import io.vertxraft.protocol.MembershipEntry;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Under the strict check, a member counts only when the other voters have reported. */
class StrictRestartTest {
  private static final MembershipEntry THREE = voters(1, 2, 3);
  private static final MembershipEntry FIVE = voters(1, 2, 3, 4, 5);

  private final DrivenCore n1 = new DrivenCore();
  private MembershipEntry members;

  private static LogHistory log(long lastIndex) {
    return new LogHistory(Lineage.of(1, 1, 11), lastIndex, 0);
  }

  private void start(MembershipEntry configuration) {
    members = configuration;
    n1.idleNanos = 10 * TIMEOUT;
    n1.start(log(5).lineage(), 5, members);
    strict().require();
  }

  private StrictRestart strict() {
    return n1.core.handshake().strict();
  }

  private void answer(long lastIndex, String... peers) {
    for (String peer : peers) {
      n1.answerFrom(peer, report(n1.core.term(), false, log(lastIndex), members));
    }
  }

  @Test
  void aSilentVoterOfThreeIsAwaitedWithoutATimeout() {
    start(THREE);
    answer(5, "n2");
    n1.pass(100 * TIMEOUT);
    answer(5, "n2");

    assertThat(strict().awaited()).containsExactly("n3");
    assertThat(n1.campaigns()).isFalse();
    assertThat(n1.votesFor(log(9))).isFalse();
  }

  @Test
  void untilThenItReplicatesButConfirmsNoCommitAndNoRead() {
    start(THREE);

    n1.receive("n2", new AppendEntries(1, 5, 1, 6, List.of(command(6, 1), command(7, 1))));
    n1.receive("n2", new Heartbeat(1, 6, 1, 0, 0));

    assertThat(n1.core.log().lastIndex()).isEqualTo(7);
    assertThat(n1.lastSent("n2", AppendEntriesReply.class).matchIndex()).isEqualTo(6);
    assertThat(n1.lastSent("n2", HeartbeatReply.class)).isNull();
    assertThat(n1.core.isRecovered()).isFalse();
  }

  @Test
  void onlyAnswersToTheSecondRoundCount() {
    start(THREE);
    answer(5, "n2", "n3");
    n1.core
        .handshake()
        .answered("n3", originOf("n3"), report(1, false, log(5), members), 0, n1.now);
    answer(5, "n2");
    assertThat(strict().awaited()).containsExactly("n3");

    answer(8, "n3");

    assertThat(strict().isPending()).isFalse();
    assertThat(n1.votesFor(log(7))).isFalse();
    assertThat(n1.votesFor(log(8))).isTrue();
  }

  @Test
  void aReportedEntryThatACrashHasTakenIsNoLongerAwaited() {
    start(THREE);
    answer(8, "n2", "n3", "n2", "n3");
    assertThat(n1.campaigns()).isFalse();

    answer(5, "n2", "n3");

    assertThat(strict().awaited()).isEmpty();
    assertThat(n1.campaigns()).isTrue();
  }

  @Test
  void threeOfFiveAreEnoughOnceTheyHaveLeftTheTermsOfTheSilentVoter() {
    start(FIVE);
    answer(5, "n2", "n3");
    n1.pass(TIMEOUT);
    answer(5, "n4");
    long fence = n1.core.handshake().request(1, "n2", true).minTerm();
    assertThat(fence).isEqualTo(n1.core.term()).isGreaterThan(1_000);

    answer(5, "n2", "n3");
    n1.answerFrom("n4", report(1, false, log(5), members));
    assertThat(strict().isPending()).isTrue();
    answer(5, "n4");
    assertThat(strict().isPending()).isFalse();
  }

  @Test
  void aVoterThatHasLostItsDiskProvesNothing() {
    start(FIVE);
    n1.pass(TIMEOUT);
    for (int round = 0; round < 2; round++) {
      answer(5, "n2", "n3");
      n1.answerFrom(
          "n4",
          report(
              n1.core.term(), false, new LogHistory(Lineage.NONE, 0, 0), MembershipEntry.UNKNOWN));
    }
    assertThat(strict().awaited()).containsExactly("n4", "n5");

    answer(5, "n5", "n2", "n3", "n5");
    assertThat(strict().isPending()).isFalse();
  }

  @Test
  void aPeerAnswersOnlyOnceTheRequestedTermIsDurable() {
    n1.slowDisk = true;
    n1.start(log(5).lineage(), 5, FIVE);
    Handshake handshake = n1.core.handshake();
    IntroductionRequest request =
        new IntroductionRequest(
            1, true, 0, false, MembershipEntry.UNKNOWN, List.of(), log(5), 1_001, false);

    handshake.requested("n2", originOf("n2"), request, n1.now);
    assertThat(handshake.mayAnswer(request)).isFalse();
    n1.endTurn();
    assertThat(handshake.mayAnswer(request)).isFalse();
    n1.sync();
    assertThat(handshake.mayAnswer(request)).isTrue();
    assertThat(n1.core.term()).isEqualTo(1_001);
  }

  @Test
  void theVotersOfALongerLogMustAnswerToo() {
    start(THREE);
    members = FIVE;

    answer(8, "n2", "n3", "n2", "n3");

    assertThat(strict().isPending()).isTrue();
    assertThat(strict().awaited()).containsExactly("n4", "n5");
  }
}
