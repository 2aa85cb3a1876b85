package io.vertxraft.consensus;

import static io.vertxraft.consensus.DrivenCore.TIMEOUT;
import static io.vertxraft.consensus.DrivenCore.command;
import static io.vertxraft.consensus.DrivenCore.originOf;
import static io.vertxraft.consensus.DrivenCore.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.InstallSnapshotReply;
import io.vertxraft.protocol.TimeoutNow;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What waits for the disk: votes, acknowledgements, a campaign, and the state machine. */
class DurabilityTest {
  private final DrivenCore n1 = new DrivenCore();

  @BeforeEach
  void startWithFiveEntriesOfWhichOneIsCommitted() {
    n1.start(5, 1, Map.of(1L, voters(1, 2, 3))).pass(TIMEOUT - 1);
    n1.slowDisk = true;
  }

  private List<Long> acknowledged() {
    return n1.sent.stream()
        .map(Effects.Outbound::message)
        .filter(AppendEntriesReply.class::isInstance)
        .map(reply -> ((AppendEntriesReply) reply).matchIndex())
        .toList();
  }

  @Test
  void nothingIsAppliedBeforeTheTermThatCommittedItIsDurable() {
    n1.receive("n2", n1.append(0, command(6, 1)));
    n1.receive("n3", new Heartbeat(2, 5, 1, 0, 0));
    n1.sync();
    assertThat(n1.core.commitIndex()).isEqualTo(5);
    assertThat(n1.released).isEmpty();

    n1.sync();
    n1.endTurn();
    assertThat(n1.released).containsExactly(5L);
  }

  @Test
  void anEarlierWriteDoesNotMakeACandidatesOwnVoteCount() {
    n1.receive("n2", n1.append(0, command(6, 1)));
    n1.receive("n2", new TimeoutNow(1));
    n1.voteFrom("n2", originOf("n2"));

    n1.sync();
    assertThat(n1.core.roleKind()).isEqualTo(RoleKind.CANDIDATE);
    n1.sync();
    assertThat(n1.core.isLeader()).isTrue();
  }

  @Test
  void oneWriteIsAcknowledgedOnceToEachLeader() {
    n1.core.receive("n2", originOf("n2"), n1.append(0, command(6, 1)), n1.now);
    n1.core.receive("n2", originOf("n2"), n1.append(0, command(7, 1)), n1.now);
    n1.core.receive(
        "n3", originOf("n3"), new AppendEntries(2, 7, 1, 0, List.of(command(8, 2))), n1.now);
    n1.endTurn();
    assertThat(acknowledged()).isEmpty();

    n1.sync();
    assertThat(acknowledged()).containsExactly(7L, 8L);
  }

  @Test
  void aSnapshotThatReplacesTheLogIsAcknowledgedOnlyWhenTheNewStartIsDurable() {
    n1.receive("n2", new InstallSnapshot(1, 9, 1, 9));
    n1.sync();

    assertThat(n1.core.snapshots().installed(9, 1, 1, voters(1, 2, 3), n1.now)).isTrue();
    n1.endTurn();
    assertThat(n1.lastSent("n2", InstallSnapshotReply.class).installed()).isFalse();

    n1.sync();
    assertThat(n1.lastSent("n2", InstallSnapshotReply.class))
        .isEqualTo(InstallSnapshotReply.installed(1, 9));
  }

  @Test
  void aCorruptMemberIsRepairedOnlyByEntriesThatAreDurable() {
    n1.damaged = true;
    n1.start(5, 1, Map.of(1L, voters(1, 2, 3)));
    n1.receive("n2", new AppendEntries(2, 5, 1, 0, List.of(command(6, 2))));

    n1.receive("n2", new Heartbeat(2, 0, 0, 0, 6));
    assertThat(n1.core.eligibility().isDamaged()).isTrue();
    n1.sync();
    n1.receive("n2", new Heartbeat(2, 0, 0, 0, 9));
    assertThat(n1.core.eligibility().isDamaged()).as("the first index stays the target").isFalse();
  }

  @Test
  void aCorruptMemberIsNotRepairedByTheTargetOfAnEarlierLeader() {
    n1.damaged = true;
    n1.start(5, 1, Map.of(1L, voters(1, 2, 3)));
    n1.receive("n2", new Heartbeat(2, 0, 0, 0, 6));

    n1.receive("n3", new AppendEntries(3, 5, 1, 0, List.of(command(6, 3))));
    n1.sync();
    n1.receive("n3", new Heartbeat(3, 0, 0, 0, 0));
    assertThat(n1.core.eligibility().isDamaged()).as("the leader names no index").isTrue();
    n1.receive("n3", new Heartbeat(3, 0, 0, 0, 7));
    assertThat(n1.core.eligibility().isDamaged()).isTrue();
  }
}
