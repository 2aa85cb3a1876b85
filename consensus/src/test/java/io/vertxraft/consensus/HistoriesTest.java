package io.vertxraft.consensus;

import static io.vertxraft.consensus.DrivenCore.GROUP;
import static io.vertxraft.consensus.DrivenCore.TIMEOUT;
import static io.vertxraft.consensus.DrivenCore.command;
import static io.vertxraft.consensus.DrivenCore.report;
import static io.vertxraft.consensus.DrivenCore.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.CommitMark;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.Lineage.Term;
import io.vertxraft.protocol.LogHistory;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.RaftMessage;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No member discards an entry up to its commit mark, or helps a history that lacks one. */
class HistoriesTest {
  private static final Term FIRST = new Term(1, 1, 11);
  private static final Term SECOND = new Term(2, 5, 22);

  /** The local log: ten entries, of which the mark covers seven. */
  private static final LogHistory OWN = log(10, 7, FIRST, SECOND);

  /** A history that was forked before the mark. */
  private static final LogHistory FORKED = log(20, 20, FIRST, new Term(3, 5, 33));

  private final DrivenCore n1 = new DrivenCore();

  private static LogHistory log(long lastIndex, long markIndex, Term... terms) {
    return new LogHistory(Lineage.of(List.of(terms)), lastIndex, markIndex);
  }

  private void start(CommitMark mark) {
    n1.groupId = GROUP;
    n1.idleNanos = 10 * TIMEOUT;
    n1.facts = new DurableFacts(0, 0, false, mark);
    n1.start(OWN.lineage(), 10, voters(1, 2, 3)).pass(TIMEOUT - 1);
    n1.now++;
  }

  private void start() {
    start(new CommitMark(7, 2, 22));
  }

  private void answer(String peer, long term, boolean leads, LogHistory history) {
    n1.answerFrom(peer, report(term, leads, history, voters(1, 2, 3)));
  }

  private boolean conflictsWith(String peer) {
    return n1.core.histories().conflictsWith(peer);
  }

  @ParameterizedTest
  @CsvSource({"7, 2, 22, 7", "7, 2, 0, 7", "7, 2, 23, 0", "7, 1, 11, 0", "11, 2, 22, 0"})
  void aStoredMarkCountsOnlyIfTheLogHasItsEntryAndCommitsNothing(
      long index, long term, long id, long markIndex) {
    start(new CommitMark(index, term, id));

    assertThat(n1.core.histories().markIndex()).isEqualTo(markIndex);
    assertThat(n1.core.commitIndex()).isZero();
  }

  @Test
  void aMarkMayBeStoredOnlyWhenTheTermOfItsCommitIsDurable() {
    start();
    n1.slowDisk = true;

    n1.receive("n2", new AppendEntries(4, 10, 2, 10, List.of(), 22));
    assertThat(n1.core.histories().durableMark()).isEqualTo(new CommitMark(7, 2, 22));
    n1.sync();
    assertThat(n1.core.histories().durableMark()).isEqualTo(new CommitMark(10, 2, 22));
  }

  @Test
  void aCandidateNeedsTheMarkHoweverLateItsTerm() {
    start();

    assertThat(n1.votesFor(FORKED)).isFalse();
    assertThat(n1.votesFor(log(20, 0, FIRST, new Term(2, 5, 23), new Term(3, 9, 33)))).isFalse();
    assertThat(n1.votesFor(log(8, 0, FIRST, SECOND, new Term(3, 8, 33)))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"10, true", "11, false"})
  void aCandidateWhoseLineageHasDroppedTheWholeLogMustWait(long firstIndex, boolean granted) {
    start();
    Term[] terms =
        LongStream.range(0, Lineage.TERMS_MAX)
            .mapToObj(n -> new Term(3 + n, firstIndex + n, 5))
            .toArray(Term[]::new);

    assertThat(n1.votesFor(log(5_000, 0, terms))).isEqualTo(granted);
    n1.now += 10 * TIMEOUT;
    assertThat(n1.votesFor(log(5_000, 0, terms))).isTrue();
  }

  @Test
  void aLeaderThatLacksTheMarkIsIgnoredWithItsTerm() {
    for (RaftMessage message :
        List.<RaftMessage>of(
            new AppendEntries(3, 4, 1, 0, List.of(command(5, 3)), 11),
            new AppendEntries(3, 6, 2, 0, List.of(), 23),
            new AppendEntries(3, 9, 2, 0, List.of(), 23),
            new Heartbeat(3, 6, 2, 0, 0, true, 0, 23),
            new InstallSnapshot(3, 20, 3, 20, MembershipEntry.UNKNOWN, FORKED))) {
      start();
      n1.receive("n2", message);

      assertThat(n1.core.histories().conflicts().get("n2").leads()).as("%s", message).isTrue();
      assertThat(n1.core.term()).isEqualTo(2);
      assertThat(n1.core.histories().own()).isEqualTo(OWN);
      assertThat(n1.sent).isEmpty();
    }
  }

  @Test
  void entriesBeyondTheMarkAreReplacedAsUsual() {
    start();

    n1.receive("n2", new AppendEntries(3, 7, 2, 0, List.of(command(8, 3)), 22));

    assertThat(n1.lastSent("n2", AppendEntriesReply.class))
        .isEqualTo(AppendEntriesReply.accepted(3, 8));
    assertThat(n1.core.log().lineage().terms()).containsExactly(FIRST, SECOND, new Term(3, 8, 0));
  }

  @Test
  void beforeAGroupHasItsIdentityAnotherLeaderOfTheSameTermIsAnOrdinaryConflict() {
    start(CommitMark.NONE);

    n1.receive("n2", new Origin(0, 2), new AppendEntries(3, 9, 2, 0, List.of(), 23));

    assertThat(n1.lastSent("n2", AppendEntriesReply.class))
        .isEqualTo(AppendEntriesReply.refused(3, 9, 0, 5));
  }

  @Test
  void aDivergedPeerIsIgnoredUntilItReportsAnotherLog() {
    start();

    answer("n2", 9, false, FORKED);
    n1.receive("n2", new Heartbeat(9, 0, 0, 0, 0));
    assertThat(n1.core.histories().conflicts().get("n2"))
        .isEqualTo(new Histories.Conflict(5, 20, false));
    assertThat(n1.core.term()).isEqualTo(2);

    answer("n2", 0, false, log(0, 0));
    assertThat(conflictsWith("n2")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"false, 3, false", "true, 1, false", "true, 3, true"})
  void anUncommittedForkConflictsOnlyInACurrentLeader(boolean leads, long term, boolean conflicts) {
    start();

    answer("n2", term, leads, log(20, 4, FIRST));

    assertThat(conflictsWith("n2")).isEqualTo(conflicts);
  }

  @Test
  void aTermWithTwoLeadersConflictsWithoutAnyMark() {
    start(CommitMark.NONE);

    answer("n2", 2, false, log(6, 0, FIRST, new Term(2, 6, 23)));

    assertThat(conflictsWith("n2")).isTrue();
  }

  @Test
  void theMarkOfAPeerBindsVotesAndEndsACampaign() {
    start();
    assertThat(n1.campaigns()).isTrue();

    answer("n2", 2, false, log(15, 15, FIRST, SECOND));

    assertThat(n1.campaigns()).isFalse();
    assertThat(n1.votesFor(log(20, 0, FIRST, SECOND, new Term(3, 15, 33)))).isFalse();
    assertThat(n1.votesFor(log(15, 0, FIRST, SECOND))).isTrue();
  }

  @Test
  void ofTwoPeersWithConflictingMarksNeitherGetsTheVoteUntilOneIsSilent() {
    start();
    LogHistory intact = log(15, 15, FIRST, SECOND);
    answer("n3", 3, false, intact);
    answer("n2", 3, false, log(15, 15, FIRST, SECOND, new Term(3, 12, 33)));
    assertThat(n1.votesFor(intact)).isFalse();
    assertThat(n1.core.histories().awaited()).containsExactly("n2", "n3");

    n1.now += 10 * TIMEOUT;

    assertThat(n1.votesFor(intact)).isTrue();
  }

  @Test
  void aLongerLogThatHasAnsweredIsPreferredForAWhileWhateverItsMark() {
    start();
    n1.now -= TIMEOUT;
    answer("n2", 2, false, log(15, 7, FIRST, SECOND));
    n1.now += TIMEOUT;

    assertThat(n1.votesFor(OWN)).isFalse();
    assertThat(n1.votesFor(log(15, 0, FIRST, SECOND))).isTrue();
    n1.now += 4 * TIMEOUT;
    assertThat(n1.votesFor(OWN)).isTrue();
  }

  @Test
  void theMarkOfAPeerThatCannotGetThisVoteBindsNothing() {
    start(CommitMark.NONE);

    answer("n2", 2, false, log(15, 15, FIRST));

    assertThat(n1.votesFor(OWN)).isTrue();
  }
}
