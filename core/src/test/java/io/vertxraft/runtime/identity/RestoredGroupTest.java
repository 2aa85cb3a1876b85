package io.vertxraft.runtime.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftOptions;
import io.vertxraft.impl.quorum.MemberCondition;
import io.vertxraft.impl.quorum.MemberVerdict;
import io.vertxraft.impl.quorum.Observation;
import io.vertxraft.impl.quorum.QuorumVerdict;
import io.vertxraft.protocol.IndexGap;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.Counter;
import io.vertxraft.runtime.DirectoryGroup;
import io.vertxraft.runtime.NodeFixture;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A group that starts from a backup has the protection of a bootstrapped one. */
class RestoredGroupTest {
  private static final SnapshotManifest BACKUP = DirectoryGroup.backup(10, Buffer.buffer());
  private static final SnapshotManifest OTHER_BACKUP = DirectoryGroup.backup(20, Buffer.buffer());

  private final DirectoryGroup group = new DirectoryGroup("n1", "n2", "n3");

  @BeforeEach
  void neverBootstrap() {
    group.options = options -> options.setBootstrap(Bootstrap.NEVER);
  }

  private void startWithoutN3() {
    group.start("n1", "n2");
    group.until(() -> group.node("n1").core().isReady());
  }

  @Test
  void theFirstEntryHasAnIdentityAndBindsTheMembersThatRun() {
    group.restore(BACKUP, "n1", "n2", "n3");
    long imported = group.directory("n1").diskLast();

    startWithoutN3();

    MembershipEntry first = group.node("n1").core().log().memberships().at(imported + 1);
    assertThat(first.groupId()).isNotZero().isEqualTo(group.directory("n1").groupIdentity);
    assertThat(first.members())
        .extracting(MembershipEntry.Member::incarnation)
        .containsExactly(
            group.directory("n1").incarnation,
            group.directory("n2").incarnation,
            MembershipEntry.Member.absentImport(imported));
  }

  @Test
  void indexesTermsAndCountersContinueAfterTheGap() {
    group.restore(BACKUP, "n1", "n2", "n3");
    long imported = group.directory("n1").diskLast();
    group.startAll();

    assertThat(group.increment("n2")).isEqualTo(imported + 1).isGreaterThan(IndexGap.INDEXES_MIN);
    assertThat(group.counter("n1").index).isGreaterThan(imported);
    assertThat(group.node("n1").core().term()).isGreaterThan(1_000_000);
  }

  @Test
  void anEmptiedMemberAndALateOneLoseNoAcknowledgedWrite() {
    group.restore(BACKUP, "n1", "n2", "n3");
    startWithoutN3();
    long acknowledged = group.increment("n1");

    group.partition("n1");
    group.loseDisk("n2");
    group.start("n2", "n3");
    group.until(() -> group.alarms("n3").contains(RaftAlarm.NO_LEADER));
    assertThat(group.leaders()).isEmpty();
    assertThat(group.alarmTexts("n3")).contains("a restored group needs a quorum", "start n1, n2");

    group.heal();
    group.untilVotes("n2");
    assertThat(group.increment("n3")).isEqualTo(acknowledged + 1);
  }

  @Test
  void aLateMemberIsBoundAndThenHelpsToRefillALostDisk() {
    group.restore(BACKUP, "n1", "n2", "n3");
    group.forbid(RaftAlarm.MEMBERS_UNBOUND);
    startWithoutN3();
    long acknowledged = group.increment("n1");
    group.start("n3");
    group.untilVotes("n3");

    group.loseDisk("n2");
    group.start("n2");
    group.untilVotes("n2");
    group.crash("n1");
    group.until(() -> group.node("n2").core().isReady());

    assertThat(group.increment("n2")).isEqualTo(acknowledged + 1);
  }

  @Test
  void theGroupRestartsBeforeAndAfterItsFirstEntry() {
    group.restore(BACKUP, "n1", "n2", "n3");
    group.start("n1");
    group.advance(3_000);
    group.crash("n1");
    long acknowledged = group.startAll().increment("n1");

    group.crash("n1", "n2", "n3");

    assertThat(group.startAll().increment("n1")).isEqualTo(acknowledged + 1);
  }

  @Test
  void aSingleMemberIsRestored() {
    DirectoryGroup single = new DirectoryGroup("n1");
    single.options = group.options;
    single.restore(BACKUP, "n1");

    assertThat(single.startAll().increment("n1")).isGreaterThan(IndexGap.INDEXES_MIN);
    assertThat(single.alarms("n1")).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(Bootstrap.class)
  void anEmptyNodeBesideAnImportedQuorumIsFilled(Bootstrap mode) {
    group.options = options -> options.setBootstrap(mode);
    group.restore(BACKUP, "n1", "n2");
    group.forbid(RaftAlarm.MEMBERS_UNBOUND);
    long acknowledged = group.startAll().increment("n1");

    group.untilVotes("n3");

    group.until(() -> group.counter("n3").count == acknowledged);
    assertThat(group.alarms("n3")).isEmpty();
  }

  @Test
  void emptyNodesNeitherElectAnImportedOneNorBootstrapBesideIt() {
    group.options = options -> options.setBootstrap(Bootstrap.AUTO);
    group.restore(BACKUP, "n1");
    group.start("n1", "n2", "n3");

    group.until(() -> group.alarms("n1").contains(RaftAlarm.NO_LEADER));

    assertThat(group.leaders()).isEmpty();
    assertThat(group.alarmTexts("n1")).contains("start n2, n3, and restore the backup there");
  }

  @Test
  void theRemainingImportsCanFollowAfterEmptyNodesHaveRun() {
    group.restore(BACKUP, "n1");
    group.start("n1", "n2");
    group.advance(3_000);

    group.loseDisk("n2");
    group.restore(BACKUP, "n2");
    group.start("n2");

    group.until(() -> !group.leaders().isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void aMemberWithAnotherBackupStaysApart(boolean swapped, boolean late) {
    group.restore(swapped ? OTHER_BACKUP : BACKUP, "n1", "n2");
    group.restore(swapped ? BACKUP : OTHER_BACKUP, "n3");
    long imported = group.directory("n3").diskLast();
    if (late) {
      startWithoutN3();
      group.start("n3");
    } else {
      group.start("n1", "n2", "n3");
    }

    group.advance(10_000);

    group.increment("n1");
    group.advance(500);
    assertThat(group.node("n3").hasFailed()).isTrue();
    assertThat(group.status("n3").getFailure()).contains("two backups", "keep it");
    assertThat(group.directory("n3").diskLast()).isEqualTo(imported);
  }

  @Test
  void twoMembersWithDifferentBackupsElectNoLeader() {
    group.restore(BACKUP, "n1");
    group.restore(OTHER_BACKUP, "n2");
    group.start("n1", "n2");

    group.advance(10_000);

    assertThat(group.leaders()).isEmpty();
    assertThat(group.alarms("n1")).contains(RaftAlarm.OTHER_GROUP);
    assertThat(group.alarms("n2")).contains(RaftAlarm.OTHER_GROUP);
    List<Observation> seen = List.of(Observation.of(group.status("n1")));
    assertThat(QuorumVerdict.of("n1", seen, 3_000, follower -> MemberCondition.UP).member("n2"))
        .map(MemberVerdict::condition)
        .contains(MemberCondition.OTHER_GROUP);
  }

  @Test
  void aGroupThatAnEarlierReleaseRestoredHasAnAlarmUntilAllMembersHaveRun() {
    group.restoreWithoutGap(10, "n1", "n2", "n3");
    startWithoutN3();
    group.advance(3_000);
    assertThat(group.alarms("n1")).contains(RaftAlarm.MEMBERS_UNBOUND);
    assertThat(group.alarms("n2")).contains(RaftAlarm.MEMBERS_UNBOUND);

    group.start("n3");
    group.untilVotes("n3");
    group.advance(2_000);

    assertThat(List.of("n1", "n2", "n3")).allMatch(id -> group.alarms(id).isEmpty());
    assertThat(group.increment("n1")).isEqualTo(11);
  }

  @Test
  void aBootstrapAndAJoinRaiseNoAlarmAboutBindings() {
    group.options = options -> {};
    group.forbid(RaftAlarm.MEMBERS_UNBOUND);
    group.start("n1", "n2");
    group.advance(1_500);
    group.start("n3", "n4");
    group.until(() -> group.node("n1").core().isReady());

    Member n4 = DirectoryGroup.member("n4");
    group.await(group.node("n1").changeMembership(new MembershipChange().add(n4)));

    group.advance(1_500);
    assertThat(group.alarms("n4")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {-1, 0, 1, 1L << 44})
  void anImportReplacesTheDatabaseOfAFormerGroup(long ahead) {
    group.restore(BACKUP, "n1", "n2", "n3");
    long imported = group.directory("n3").diskLast();
    group.stateMachines =
        counter -> {
          counter.isDurable = true;
          counter.count = -100;
          counter.index = imported + ahead;
        };

    assertThat(group.startAll().increment("n3")).isEqualTo(imported + 1);
    assertThat(group.alarms("n3")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 1L << 44})
  void aDatabaseIsReplacedAlsoAfterACrashBeforeTheImportWasLoaded(long ahead) {
    group.restore(BACKUP, "n1", "n2", "n3");
    long formerIndex = group.directory("n3").diskLast() + ahead;
    Consumer<Counter> former =
        counter -> {
          counter.isDurable = true;
          counter.count = -100;
          counter.index = formerIndex;
        };
    group.stateMachines = former;
    group.startAll().increment("n3");
    long acknowledged = group.increment("n3");
    group.crash("n3");
    former.accept(group.counter("n3"));

    group.start("n3");
    group.await(group.node("n3").whenReady());

    assertThat(group.increment("n3")).isEqualTo(acknowledged + 1);
    group.until(() -> group.counter("n3").count == acknowledged + 1);
  }

  @Test
  void aSoleMemberKeepsADatabaseThatIsAheadOfALogWhichHasServed() {
    DirectoryGroup single = new DirectoryGroup("n1");
    single.stateMachines = counter -> counter.isDurable = true;
    single.restore(BACKUP, "n1");
    long acknowledged = single.startAll().increment("n1");
    single.crash("n1");
    single.counter("n1").index += 30;
    single.counter("n1").count += 30;
    NodeFixture directory = single.directory("n1");
    directory.stateMachine = single.counter("n1");

    Future<Void> started =
        directory
            .create(new RaftOptions().setNodeId("n1").addMember(DirectoryGroup.member("n1")))
            .start();
    directory.scheduler.run();

    assertThat(started.cause()).hasMessageContaining("keep both");
    assertThat(single.counter("n1").count).isEqualTo(acknowledged + 30);
  }

  @Test
  void aDatabaseThatDescendsFromTheImportIsKept() {
    group.stateMachines = counter -> counter.isDurable = true;
    group.restore(BACKUP, "n1", "n2", "n3");
    group.startAll().increment("n3");
    group.crash("n3");

    group.start("n3");
    group.await(group.node("n3").whenReady());

    assertThat(group.counter("n3").applied).containsExactly("+");
  }

  @Test
  void aMemberThatImportsLaterJoinsWithItsHigherTerm() {
    group.restore(BACKUP, "n1", "n2");
    startWithoutN3();
    long acknowledged = group.increment("n1");
    group.wallMs += 60_000;
    group.restore(BACKUP, "n3");

    group.start("n3");
    group.untilVotes("n3");

    assertThat(group.increment("n3")).isEqualTo(acknowledged + 1);
    assertThat(group.alarms("n3")).isEmpty();
  }

  @Test
  void aBackupWithOtherContentAtTheSameIndexDoesNotCount() {
    group.restore(BACKUP, "n1");
    group.restore(BACKUP.withFiles(List.of(new SnapshotFile("state", 8, "a".repeat(64)))), "n2");
    group.start("n1", "n2");

    group.advance(10_000);

    assertThat(group.leaders()).isEmpty();
    assertThat(group.alarms("n1")).contains(RaftAlarm.OTHER_GROUP);
  }
}
