package io.vertxraft.consensus;

import static io.vertxraft.consensus.DrivenCore.HEARTBEAT;
import static io.vertxraft.consensus.DrivenCore.command;
import static io.vertxraft.consensus.DrivenCore.originOf;
import static io.vertxraft.consensus.DrivenCore.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.consensus.Effects.Read;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A read is granted only with proof that the leader still led after the read arrived. */
class ReadIndexTest {
  private final DrivenCore n1 = new DrivenCore();

  private void read(long id) {
    n1.core.leadership().read(id, false, n1.now);
    n1.endTurn();
  }

  private long newestRound() {
    return n1.lastSent("n2", Heartbeat.class).sentAtNanos();
  }

  private void answer(String follower, long round) {
    n1.receive(follower, new HeartbeatReply(n1.core.term(), round, n1.now, 0));
  }

  private long quorumContactAge() {
    return n1.core.leadership().quorumContactAge(n1.now);
  }

  @Test
  void onlyARoundThatWasSentAfterTheReadConfirmsItEvenIfTheClockHasNotAdvanced() {
    n1.startWith(voters(1, 2, 3)).leading("n2");
    long earlier = newestRound();
    read(7);

    answer("n2", earlier);
    assertThat(n1.reads).isEmpty();
    answer("n2", newestRound());
    assertThat(n1.reads).containsExactly(new Read(7, 2));
    assertThat(n1.reads.get(0).isGranted()).isTrue();
  }

  @Test
  void aReadNeedsAQuorumAndWaitsForTheCommitIndexOfItsArrival() {
    n1.startWith(voters(1, 2, 3, 4, 5)).leading("n2", "n3");
    read(7);
    n1.propose();
    n1.acknowledgeFrom("n2", originOf("n2"));
    n1.acknowledgeFrom("n3", originOf("n3"));

    answer("n2", newestRound());
    assertThat(n1.reads).isEmpty();
    answer("n3", newestRound());
    assertThat(n1.reads).containsExactly(new Read(7, 2));
  }

  @Test
  void anAnswerToARoundThatWasNeverSentConfirmsNothing() {
    n1.startWith(voters(1, 2, 3)).leading("n2");
    read(7);

    answer("n2", newestRound() + 1);

    assertThat(n1.reads).isEmpty();
  }

  @Test
  void anOvertakenAnswerDoesNotUndoALaterOne() {
    n1.startWith(voters(1, 2, 3, 4, 5)).leading("n2", "n3");
    long earlier = newestRound();
    read(7);

    answer("n2", newestRound());
    answer("n2", earlier);
    answer("n3", newestRound());

    assertThat(n1.reads).containsExactly(new Read(7, 2));
  }

  @Test
  void readsThatArriveDuringARoundShareTheNextOne() {
    n1.startWith(voters(1, 2, 3)).leading("n2");
    read(7);
    long first = newestRound();
    read(8);
    read(9);
    assertThat(newestRound()).isEqualTo(first);

    answer("n2", first);
    assertThat(n1.reads).containsExactly(new Read(7, 2));
    long second = newestRound();
    answer("n2", second);
    assertThat(n1.reads).containsExactly(new Read(7, 2), new Read(8, 2), new Read(9, 2));
    assertThat(newestRound()).isEqualTo(second);
  }

  @Test
  void aNewLeaderGrantsNoReadBeforeAnEntryOfItsTermIsCommitted() {
    n1.start(5, 1, Map.of(1L, voters(1, 2, 3))).electedBy("n2");
    read(7);
    n1.heartbeats(2, "n2");
    assertThat(n1.reads).isEmpty();

    n1.acknowledgeFrom("n2", originOf("n2"));
    answer("n2", newestRound());
    assertThat(n1.reads).containsExactly(new Read(7, 6));
  }

  @Test
  void aSoleVoterConfirmsAReadAtOnce() {
    n1.startWith(voters(1)).pass(0);

    read(7);

    assertThat(n1.reads).containsExactly(new Read(7, 2));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDeposedLeaderRefusesWaitingAndNewReads(boolean hasCommitted) {
    n1.startWith(voters(1, 2, 3)).electedBy("n2");
    if (hasCommitted) {
      n1.acknowledgeFrom("n2", originOf("n2"));
    }
    read(7);

    n1.receive("n3", new Heartbeat(3, 0, 0, 0, 0));
    read(8);

    assertThat(n1.reads).extracting(Read::id).containsExactly(7L, 8L);
    assertThat(n1.reads).noneMatch(Read::isGranted);
  }

  @Test
  void stalenessIsCountedFromTheSendingOfTheNewestRoundThatAQuorumHasAnswered() {
    n1.startWith(voters(1, 2, 3));
    assertThat(quorumContactAge()).as("a follower").isEqualTo(-1);
    n1.electedBy("n2").pass(10);
    answer("n2", newestRound());
    assertThat(quorumContactAge()).as("nothing of its term is applied").isEqualTo(-1);

    n1.acknowledgeFrom("n2", originOf("n2"));
    assertThat(quorumContactAge()).isEqualTo(10);
    n1.pass(HEARTBEAT + 20);
    answer("n2", newestRound());
    assertThat(quorumContactAge()).isEqualTo(30);

    n1.core.leadership().clockStoodStill();
    assertThat(quorumContactAge()).as("the clock may have paused").isEqualTo(-1);
  }

  @Test
  void stalenessIsUnknownUntilAQuorumHasAnsweredARound() {
    n1.startWith(voters(1, 2, 3)).electedBy("n2").pass(10);

    n1.receive("n2", AppendEntriesReply.accepted(2, 1));
    assertThat(quorumContactAge()).isEqualTo(-1);
  }

  @Test
  void aSoleVoterCountsStalenessFromItsNewestRound() {
    n1.startWith(voters(1)).pass(HEARTBEAT + 30);

    assertThat(quorumContactAge()).isEqualTo(30);
  }

  @Test
  void aRestartedFollowerIsRecoveredWhenItHasAppliedACommitOfTheCurrentTerm() {
    n1.slowStateMachine = true;
    n1.start(5, 1, Map.of(1L, voters(1, 2, 3)));
    n1.receive("n2", new AppendEntries(2, 5, 1, 5, List.of(command(6, 2))));
    assertThat(n1.core.hasCommitted()).isFalse();

    n1.receive("n2", new Heartbeat(2, 6, 2, 0, 0));
    assertThat(n1.core.hasCommitted()).isTrue();
    n1.core.applied(5);
    assertThat(n1.core.isRecovered()).isFalse();
    n1.core.applied(6);
    assertThat(n1.core.isRecovered()).isTrue();
  }
}
