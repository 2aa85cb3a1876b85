package io.vertxraft.consensus;

import static io.vertxraft.consensus.DrivenCore.command;
import static io.vertxraft.consensus.DrivenCore.voters;
import static io.vertxraft.consensus.DrivenCore.withLearner;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.LogHistory;
import io.vertxraft.protocol.MembershipEntry;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A restarted member is recovered once it has applied what its leader had committed (I27). */
class CatchUpTargetTest {
  private static final MembershipEntry THREE = voters(1, 2, 3);
  private static final Lineage LINEAGE = Lineage.of(1, 1, 0);

  private final DrivenCore n1 = new DrivenCore();

  private static LogHistory committedTo(long index) {
    return new LogHistory(LINEAGE, index, index);
  }

  private void startWithLearnerN3() {
    n1.start(LINEAGE, 5, withLearner("n3", THREE));
  }

  private void answerFromN3(boolean leads, long commitIndex) {
    n1.answerFrom(
        "n3",
        new IntroductionReply(
            1, true, 1, 0, 0, leads, MembershipEntry.Ancestry.NONE, commitIndex, 1, List.of()));
  }

  private void offer(String leader, long lastIndex, LogHistory history) {
    n1.receive(leader, new InstallSnapshot(1, lastIndex, 1, lastIndex, THREE, history));
  }

  private void install(long lastIndex) {
    n1.core.snapshots().installed(lastIndex, LINEAGE, 1, THREE, n1.now);
    n1.endTurn();
    n1.core.applied(lastIndex);
  }

  @Test
  void aLeaderSetsTheTargetEvenIfTheLocalLogHasItAsALearner() {
    startWithLearnerN3();

    answerFromN3(true, 6);
    n1.receive("n3", new Heartbeat(1, 5, 1, 0, 0));
    assertThat(n1.core.appliedIndex()).isEqualTo(5);
    assertThat(n1.core.isRecovered()).isFalse();

    n1.receive("n3", n1.append(6, command(6, 1)));
    assertThat(n1.core.isRecovered()).isTrue();
  }

  @Test
  void aLearnerThatDoesNotLeadSetsNoTarget() {
    startWithLearnerN3();

    answerFromN3(false, 6);
    n1.receive("n2", new Heartbeat(1, 5, 1, 0, 0));

    assertThat(n1.core.isRecovered()).isTrue();
  }

  @Test
  void theFirstOfferOfASnapshotSetsTheTarget() {
    n1.start(LINEAGE, 5, THREE);

    offer("n2", 20, committedTo(21));
    offer("n2", 20, committedTo(30));
    install(20);
    assertThat(n1.core.isRecovered()).isFalse();

    n1.receive("n2", n1.append(21, command(21, 1)));
    assertThat(n1.core.isRecovered()).isTrue();
  }

  @Test
  void theFirstEntriesAfterASnapshotRaiseTheTargetOnce() {
    n1.start(LINEAGE, 5, THREE);
    offer("n2", 20, committedTo(21));
    install(20);

    n1.receive("n2", n1.append(22, command(21, 1)));
    assertThat(n1.core.appliedIndex()).isEqualTo(21);
    assertThat(n1.core.isRecovered()).isFalse();

    n1.receive("n2", n1.append(40, command(22, 1)));
    assertThat(n1.core.isRecovered()).isTrue();
  }

  @Test
  void afterAnOfferWithoutAHistoryTheFirstEntriesSetTheTarget() {
    n1.start(LINEAGE, 5, THREE);

    offer("n2", 20, LogHistory.UNKNOWN);
    n1.receive("n2", n1.append(21));
    install(20);

    assertThat(n1.core.isRecovered()).isFalse();
  }
}
