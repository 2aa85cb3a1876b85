package io.vertxraft.consensus;

import static io.vertxraft.consensus.DrivenCore.command;
import static io.vertxraft.consensus.DrivenCore.originOf;
import static io.vertxraft.consensus.DrivenCore.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.InstallSnapshotReply;
import io.vertxraft.protocol.Origin;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a follower takes for the leader's log, and what a leader takes for a follower's. */
class LogMatchingTest {
  private final DrivenCore n1 = new DrivenCore();

  /** Starts with five entries of term 1, of which one is committed. */
  private void start() {
    n1.start(5, 1, Map.of(1L, voters(1, 2, 3)));
  }

  private void startCompactedUpToThree() {
    n1.start(5, 3, Map.of(1L, voters(1, 2, 3))).core.applied(3);
    n1.core.snapshots().compact(4);
  }

  private AppendEntriesReply reply() {
    return n1.lastSent("n2", AppendEntriesReply.class);
  }

  @Test
  void aHeartbeatCommitsOnlyAnEntryOfTheTermThatItNames() {
    start();

    n1.receive("n2", new Heartbeat(2, 4, 2, 0, 0));
    assertThat(n1.core.commitIndex()).isEqualTo(1);
    n1.receive("n2", new Heartbeat(2, 4, 1, 0, 0));
    assertThat(n1.core.commitIndex()).isEqualTo(4);
  }

  @Test
  void anAppendBelowTheLogAcknowledgesOnlyWhatItHasCompared() {
    startCompactedUpToThree();

    n1.receive("n2", new AppendEntries(2, 1, 1, 5, List.of(command(2, 1))));

    assertThat(reply()).isEqualTo(AppendEntriesReply.accepted(2, 2));
    assertThat(n1.core.commitIndex()).isEqualTo(3);
  }

  @Test
  void theLastEntryOfTheSnapshotIsComparedLikeAnyOther() {
    startCompactedUpToThree();

    n1.receive("n2", new AppendEntries(2, 3, 2, 0, List.of()));

    assertThat(n1.core.histories().conflictsWith("n2")).isTrue();
  }

  @Test
  void aConflictAtTheFirstEntryAfterTheSnapshotTruncatesTheLog() {
    startCompactedUpToThree();

    n1.receive("n2", new AppendEntries(2, 3, 1, 0, List.of(command(4, 2))));

    assertThat(n1.core.log().lastIndex()).isEqualTo(4);
    assertThat(n1.core.log().lastTerm()).isEqualTo(2);
  }

  @Test
  void aFullDiskAcknowledgesWhatItHoldsAndNothingMore() {
    start();
    n1.core.roomChanged(true, n1.now);

    n1.receive("n2", new AppendEntries(2, 4, 1, 0, List.of(command(5, 1), command(6, 2))));
    assertThat(reply()).isEqualTo(AppendEntriesReply.accepted(2, 4));
    n1.receive("n2", new AppendEntries(2, 4, 1, 0, List.of(command(5, 1))));
    assertThat(reply()).isEqualTo(AppendEntriesReply.accepted(2, 5));
    n1.receive("n2", new Heartbeat(2, 0, 0, 0, 0));
    assertThat(n1.lastSent("n2", HeartbeatReply.class).features())
        .isEqualTo(HeartbeatReply.APPLYING | HeartbeatReply.RECOVERING | HeartbeatReply.DISK_FULL);
    assertThat(n1.lastSent("n2", HeartbeatReply.class).protocolLevel()).isEqualTo(4);
  }

  @Test
  void aTruncatedConfigurationIsNoLongerInForce() {
    n1.start(2, 1, Map.of(1L, voters(1, 2, 3), 2L, voters(1, 2, 3, 4)));

    n1.receive("n2", new AppendEntries(2, 1, 1, 0, List.of(command(2, 2))));

    assertThat(n1.core.configuration()).hasToString("[n1, n2, n3]");
    assertThat(n1.core.log().memberships().index()).isEqualTo(1);
  }

  @Test
  void compactionKeepsTheConfigurationThatATruncationFallsBackTo() {
    n1.start(3, 2, Map.of(1L, voters(1, 2), 2L, voters(1, 2, 3), 3L, voters(1, 2, 3, 4)));
    n1.core.applied(2);
    n1.core.snapshots().compact(3);

    n1.receive("n2", new AppendEntries(2, 2, 1, 0, List.of(command(3, 2))));

    assertThat(n1.core.configuration()).hasToString("[n1, n2, n3]");
    assertThat(n1.core.log().memberships().at(1).isKnown()).isFalse();
  }

  @Test
  void aSnapshotThatReplacesTheLogReplacesAllOfItsConfigurations() {
    n1.start(5, 1, Map.of(1L, voters(1, 2, 3), 5L, voters(1, 2, 3, 4)));

    n1.core.snapshots().installed(4, 2, 2, voters(1, 2), n1.now);

    assertThat(n1.core.configuration()).hasToString("[n1, n2]");
    assertThat(n1.core.log().lastIndex()).isEqualTo(4);
  }

  @Test
  void aSnapshotOfLocallyCommittedEntriesChangesNothing() {
    start();

    assertThat(n1.core.snapshots().installed(1, 1, 7, n1.now)).isFalse();
    assertThat(n1.core.term()).isEqualTo(1);
  }

  @Test
  void aSnapshotCountsAsMatchingTheLogOfTheLeader() {
    start();
    n1.receive("n2", new Heartbeat(2, 0, 0, 0, 0));
    n1.core.snapshots().installed(4, 1, 2, n1.now);

    n1.receive("n2", new AppendEntries(2, 2, 1, 0, List.of()));

    assertThat(reply()).isEqualTo(AppendEntriesReply.accepted(2, 4));
  }

  @ParameterizedTest
  @CsvSource({"1, true", "2, false"})
  void anOfferIsAnsweredAsInstalledOnlyForCommittedEntries(long minIndex, boolean installed) {
    start();

    n1.receive("n2", new InstallSnapshot(2, 4, 1, minIndex));

    assertThat(n1.lastSent("n2", InstallSnapshotReply.class).installed()).isEqualTo(installed);
  }

  @Test
  void aLeaderOffersAnySnapshotThatItsLogContinuesAndCountsItOnceInstalled() {
    startCompactedUpToThree();
    n1.core.snapshots().available(3, 1);
    n1.electedBy("n2").receive("n3", AppendEntriesReply.refused(2, 5, 0, 1));
    assertThat(n1.lastSent("n3", InstallSnapshot.class).lastTerm()).isEqualTo(1);
    n1.core.snapshots().available(5, 1);
    n1.heartbeats(1);
    assertThat(n1.lastSent("n3", InstallSnapshot.class))
        .isEqualTo(new InstallSnapshot(2, 5, 1, 3, voters(1, 2, 3), n1.core.histories().own()));

    n1.receive("n3", InstallSnapshotReply.underWay(2, 6, 1, 2));
    assertThat(n1.core.commitIndex()).isEqualTo(3);
    n1.receive("n3", InstallSnapshotReply.installed(2, 6));
    assertThat(n1.core.commitIndex()).isEqualTo(6);
  }

  @Test
  void anotherDirectoryThatAnswersFirstDoesNotTakeTheVotersPlace() {
    start();
    n1.electedBy("n2").acknowledgeFrom("n3", new Origin(0, 99));

    n1.receive("n3", AppendEntriesReply.accepted(2, 5));
    assertThat(n1.core.commitIndex()).isEqualTo(1);
    n1.acknowledgeFrom("n3", originOf("n3"));
    assertThat(n1.core.commitIndex()).isEqualTo(6);
  }

  @Test
  void aStaleAppendIsRefusedAtAnIndexThatNoLeaderWaitsFor() {
    start();
    n1.receive("n3", new Heartbeat(3, 0, 0, 0, 0));

    n1.receive("n2", new AppendEntries(2, 5, 1, 5, List.of(command(6, 2))));

    assertThat(reply()).isEqualTo(AppendEntriesReply.refused(3, 0, 0, 6));
  }

  @Test
  void entriesThatWereReadInAnEarlierTermAreNotSent() {
    start();
    n1.electedBy("n2").receive("n2", AppendEntriesReply.accepted(2, 3));
    n1.sent.clear();

    n1.core.loaded(new Effects.Load("n2", 1, 4, 4, 100), List.of(command(4, 1)), n1.now);
    n1.endTurn();
    assertThat(n1.sent).isEmpty();

    n1.core.loaded(new Effects.Load("n2", 2, 4, 4, 100), List.of(command(4, 1)), n1.now);
    n1.endTurn();
    assertThat(n1.lastSent("n2", AppendEntries.class).lastIndex()).isEqualTo(4);
  }

  @Test
  void aRefusalNeverMovesTheSearchBelowWhatWasAcknowledged() {
    start();
    n1.leading("n2").propose();
    n1.acknowledgeFrom("n2", originOf("n2"));
    n1.propose();
    n1.propose();

    n1.receive("n2", AppendEntriesReply.refused(2, 8, 0, 2));

    assertThat(n1.lastSent("n2", AppendEntries.class).prevLogIndex()).isEqualTo(7);
  }

  @Test
  void compactionToTheFirstIndexAsksNothingOfStorage() {
    startCompactedUpToThree();
    n1.endTurn();

    n1.core.snapshots().compact(4);

    assertThat(n1.core.endTurn(n1.now).compactTo()).isZero();
  }
}
