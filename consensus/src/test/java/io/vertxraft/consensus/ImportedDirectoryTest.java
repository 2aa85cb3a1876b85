package io.vertxraft.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.IndexGap;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Origin;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The first election among directories that have imported a backup. */
class ImportedDirectoryTest {
  private static final long INDEX = IndexGap.INDEXES_MIN + 10;
  private static final Origin N2 = new Origin(0, MembershipEntry.Member.imported(INDEX, 2L << 32));
  private static final Origin EMPTIED_N3 = new Origin(0, 33);

  private final DrivenCore n1 = new DrivenCore();

  @BeforeEach
  void start() {
    n1.mayBootstrap = false;
    n1.incarnation = MembershipEntry.Member.imported(INDEX, 1L << 32);
    n1.startImported(INDEX);
  }

  private void introduce(String peer, Origin origin, long commitIndex) {
    IntroductionReply reply =
        new IntroductionReply(
            1,
            true,
            1,
            0,
            0,
            false,
            MembershipEntry.Ancestry.NONE,
            commitIndex,
            Math.min(1, commitIndex),
            List.of());
    n1.core.handshake().answered(peer, origin, reply, n1.now);
    n1.endTurn();
  }

  private void becomeCandidate() {
    introduce("n2", N2, INDEX);
    assertThat(n1.campaigns()).isTrue();
    n1.preVoteFrom("n2", N2);
    assertThat(n1.core.roleKind()).isEqualTo(RoleKind.CANDIDATE);
  }

  @Test
  void onlyADirectoryWithTheSameImportElects() {
    introduce("n3", EMPTIED_N3, 0);
    becomeCandidate();

    n1.voteFrom("n3", EMPTIED_N3);
    n1.voteFrom("n2", new Origin(0, 22));
    assertThat(n1.core.isLeader()).isFalse();

    n1.voteFrom("n2", N2);
    assertThat(n1.core.log().memberships().at(INDEX + 1).members())
        .extracting(MembershipEntry.Member::incarnation)
        .containsExactly(
            n1.incarnation, N2.incarnation(), MembershipEntry.Member.absentImport(INDEX));
  }

  @Test
  void aVoteOfAnEmptyDirectoryDoesNotCountAfterItHasFetchedTheImportFromALeader() {
    becomeCandidate();

    // The vote is late: n3 has cast it before it followed a rival of the same term.
    introduce("n3", EMPTIED_N3, INDEX);
    n1.voteFrom("n3", EMPTIED_N3);

    assertThat(n1.core.isLeader()).isFalse();
  }

  @Test
  void aDirectoryThatHasHeardTheIdentityTakesNoPartInAnotherFirstElection() {
    introduce("n2", N2, INDEX);
    introduce("n3", DrivenCore.originOf("n3"), INDEX + 1);

    assertThat(n1.discovered).containsExactly(DrivenCore.GROUP);
    assertThat(n1.campaigns()).isFalse();
    assertThat(n1.votesFor("n2", N2, INDEX)).isFalse();
  }

  @Test
  void aLeaderWhoseLogEndsBeforeTheImportIsIgnored() {
    n1.receive("n2", N2, new AppendEntries(2, INDEX - 5, 1, 0, List.of()));

    assertThat(n1.sent).isEmpty();
    assertThat(n1.core.leaderId()).isNull();
  }
}
