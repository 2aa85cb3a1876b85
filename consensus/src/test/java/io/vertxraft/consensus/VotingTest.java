package io.vertxraft.consensus;

import static io.vertxraft.consensus.DrivenCore.TIMEOUT;
import static io.vertxraft.consensus.DrivenCore.command;
import static io.vertxraft.consensus.DrivenCore.originOf;
import static io.vertxraft.consensus.DrivenCore.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.InstallSnapshotReply;
import io.vertxraft.protocol.PreVoteReply;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.protocol.VoteReply;
import io.vertxraft.protocol.VoteRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which candidates get an answer, and which get the vote. */
class VotingTest {
  private final DrivenCore n1 = new DrivenCore();

  private boolean grants(String candidate, long term) {
    n1.receive(candidate, new VoteRequest(term, 5, 1, false));
    return n1.lastSent(candidate, VoteReply.class).granted();
  }

  @ParameterizedTest
  @CsvSource({"1, false", "2, true"})
  void aPreVoteIsGrantedOnlyForALaterTerm(long term, boolean granted) {
    n1.startWith(voters(1, 2, 3)).pass(TIMEOUT);

    n1.receive("n2", new PreVoteRequest(term, 5, 1));

    assertThat(n1.lastSent("n2", PreVoteReply.class).granted()).isEqualTo(granted);
  }

  @Test
  void aPromiseLetsOnlyTheSameVoteBeRepeated() {
    n1.startWith(voters(1, 2, 3)).pass(TIMEOUT);
    assertThat(grants("n2", 2)).isTrue();
    n1.receive("n2", new Heartbeat(2, 0, 0, 0, 0));

    assertThat(grants("n2", 2)).isTrue();
    assertThat(grants("n2", 3)).isFalse();
    assertThat(n1.core.term()).isEqualTo(2);
  }

  @Test
  void aCandidateOutsideTheConfigurationGetsAVoteButItsRepliesAreIgnored() {
    n1.startWith(voters(1, 2, 3)).pass(TIMEOUT);

    n1.receive("n4", new VoteReply(9, false));
    assertThat(n1.core.term()).isEqualTo(1);
    assertThat(n1.votesFor("n4", originOf("n4"), 5)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"1, false", "2, true"})
  void anEmptyNodeVotesForAForeignNodeOnlyIfThatHasMoreThanAFirstEntry(long last, boolean votes) {
    n1.startEmpty().pass(TIMEOUT);

    assertThat(n1.votesFor("n4", originOf("n4"), last)).isEqualTo(votes);
  }

  @Test
  void aCandidateTakesTheFirstMessageOfTheLeaderOfItsTerm() {
    n1.startWith(voters(1, 2, 3)).campaigns();
    n1.preVoteFrom("n2", originOf("n2"));
    n1.receive("n3", n1.append(0, command(2, 2)));
    assertThat(n1.core.log().lastIndex()).isEqualTo(2);

    n1.campaigns();
    n1.preVoteFrom("n2", originOf("n2"));
    n1.receive("n3", new InstallSnapshot(3, 9, 2, 9));
    assertThat(n1.lastSent("n3", InstallSnapshotReply.class)).isNotNull();
  }
}
