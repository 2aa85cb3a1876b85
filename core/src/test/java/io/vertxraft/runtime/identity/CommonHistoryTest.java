package io.vertxraft.runtime.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.consensus.LogView;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.LogSample;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.TermStart;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommonHistoryTest {
  /** Compacted up to entry 20 of term 2. Term 3 starts at 21, term 5 at 31. */
  private final LogView log = new LogView(21, 40, 2, new long[] {21, 31}, new long[] {3, 5}, 0);

  /** The local member is in term 5, and has committed entry 25. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a peer that has committed nothing,            false, 6,  0, 0, false",
    "a follower within the compacted entries,      false, 6, 10, 2, false",
    "a later term within the compacted entries,    false, 6, 10, 3, true",
    "a follower at a shared entry,                 false, 6, 22, 3, false",
    "another term at a committed index,            false, 6, 22, 4, true",
    "a leader that replaces uncommitted entries,   true,  6, 35, 6, false",
    "an earlier term beyond the commit index,      false, 6, 35, 2, true",
    "a deposed leader,                             true,  3, 22, 3, false",
    "a leader that has not committed in its term,  true,  6, 22, 3, false"
  })
  void committedEntriesOfOneHistoryFitTogether(
      String peer, boolean leads, long term, long commitIndex, long commitTerm, boolean conflicts) {
    IntroductionReply answer = reply(leads, term, commitIndex, commitTerm);

    assertThat(CommonHistory.contradictsCommitted(log, 25, 5, answer)).isEqualTo(conflicts);
  }

  @ParameterizedTest
  @CsvSource({"34, true", "35, false", "36, false"})
  void aLeaderKnowsOfEveryCommitOfItsTerm(long commitIndex, boolean conflicts) {
    IntroductionReply answer = reply(true, 5, commitIndex, 5);

    assertThat(CommonHistory.contradictsCommitted(log, 35, 5, answer)).isEqualTo(conflicts);
  }

  @ParameterizedTest
  @CsvSource({"6, 25, true", "6, 26, false", "4, 25, false"})
  void aLeadersTermStartsAfterEveryEarlierCommit(long term, long start, boolean conflicts) {
    IntroductionReply answer = reply(true, term, 22, 3, new TermStart(term, start));

    assertThat(CommonHistory.contradictsCommitted(log, 25, 5, answer)).isEqualTo(conflicts);
  }

  private static IntroductionReply reply(
      boolean leads, long term, long commitIndex, long commitTerm, TermStart... terms) {
    return new IntroductionReply(
        1,
        true,
        term,
        0,
        0,
        leads,
        LogSample.NONE,
        MembershipEntry.Ancestry.NONE,
        commitIndex,
        commitTerm,
        List.of(terms));
  }
}
