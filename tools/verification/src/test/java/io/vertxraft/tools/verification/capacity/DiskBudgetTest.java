package io.vertxraft.tools.verification.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Promise;
import io.vertxraft.Command;
import io.vertxraft.Consistency;
import io.vertxraft.LogCompactedException;
import io.vertxraft.RaftAlarm;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.SnapshotOutcome;
import io.vertxraft.SnapshotResult;
import io.vertxraft.StateMachine;
import io.vertxraft.testkit.impl.oracle.SnapshotContent;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimStateMachine;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DiskBudgetTest {
  private final LimitedGroup group = new LimitedGroup(7, 100_000);
  private final SimCluster cluster = group.cluster;

  private void write(int count) {
    for (int i = 0; i < count; i++) {
      assertThat(group.write()).isNull();
    }
  }

  private void start(long capacity) {
    resize(capacity);
    cluster.bootAll();
    cluster.run(2_000);
  }

  private void resize(long capacity) {
    cluster.nodes().forEach(node -> node.machine().disk().capacity(capacity));
  }

  private List<RaftAlarm> alarms() {
    return group.answer(group.leader().runtime().status()).result().getAlarms();
  }

  @Test
  void withAmpleSpaceOnlyTheOptionsCauseSnapshotsAndTwoAreKept() {
    group.snapshots(new SnapshotOptions().setEntries(100));
    start(1L << 30);

    write(350);

    assertThat(group.saves).isBetween(6, 12);
    assertThat(cluster.nodes()).allMatch(node -> node.snapshots().list().size() == 2);
  }

  @Test
  void aLargeEntryAfterARestartCostsNoSnapshot() {
    group.snapshots(new SnapshotOptions().setEntries(300));
    group.entryBytes = 0;
    start(20L * LimitedGroup.LOW_BYTES);
    write(620);
    cluster.nodes().forEach(node -> node.machine().kill());
    cluster
        .nodes()
        .forEach(
            node ->
                node.nextOptions()
                    .setAppendBytesMax(LimitedGroup.LOW_BYTES)
                    .setReplicationBytesInFlightMax(LimitedGroup.LOW_BYTES));
    group.requireProgress();

    group.entryBytes = 900_000;
    write(3);
    cluster.run(3_000);

    assertThat(cluster.nodes()).allMatch(node -> node.snapshots().list().size() == 2);
  }

  @Test
  void aGroupWithAWitnessOverwritesSeveralTimesTheSizeOfItsDisks() {
    cluster.witnesses(Set.of("n3"));
    start(group.recommendedBytes());

    write((int) (3 * group.recommendedBytes() / group.entryBytes));

    group.requireProgress();
    cluster.finish();
  }

  @Test
  void aChangeFeedReportsTheEntriesThatTheBudgetHasCompacted() {
    start(group.recommendedBytes());
    write(400);
    Promise<Command> first = Promise.promise();

    group
        .leader()
        .runtime()
        .committed(1)
        .exceptionHandler(first::tryFail)
        .handler(first::tryComplete);

    assertThat(group.answer(first.future()).cause()).isInstanceOf(LogCompactedException.class);
  }

  @Test
  void anIdleGroupFreesItsLogWhenOtherFilesTakeTheSpace() {
    start(1L << 30);
    write(300);

    resize(group.recommendedBytes() + LimitedGroup.LOW_BYTES);
    cluster.run(5_000);

    assertThat(cluster.nodes()).allMatch(node -> node.disk().log().firstIndex() > 150);
    write(1);
  }

  @Test
  void theOlderSnapshotAndItsLogOutliveANewerOneThatIsCorrupt() {
    // A state machine with a database of its own loads no snapshot at a restart.
    cluster.nodes().forEach(node -> node.database(1_000));
    group.snapshots(new SnapshotOptions().setEntries(100));
    start(1L << 30);
    write(250);
    SimNode node = cluster.nodes().stream().filter(n -> n != group.leader()).findFirst().get();
    long newest = node.snapshots().list().get(0).lastIndex();
    node.machine().kill();
    node.snapshots().published().stream()
        .filter(directory -> directory.manifest().lastIndex() == newest)
        .forEach(directory -> directory.flip(SnapshotContent.HASH_FILE, 0));
    node.machine().disk().capacity(LimitedGroup.LOW_BYTES * 5L / 2);
    cluster.network().isolate(node.nodeId());

    cluster.boot(node);
    cluster.run(10_000);

    long first = node.disk().log().firstIndex();
    assertThat(node.snapshots().published())
        .anyMatch(each -> each.isWhole() && each.manifest().lastIndex() >= first - 1);
    cluster.network().healAll();
    group.requireProgress();
  }

  @Test
  void aStateThatDoesNotFitIsReportedAndReadableAndNotSavedInALoop() {
    group.limitDisks();
    group.fillWithoutSnapshots();
    group.stateBytes = LimitedGroup.LOW_BYTES;
    cluster.bootAll();

    cluster.run(120_000);

    assertThat(group.saves).as("one attempt by each member").isBetween(3, 6);
    assertThat(alarms()).extracting(RaftAlarm::getCode).contains(RaftAlarm.DISK_FULL);
    assertThat(alarms())
        .filteredOn(alarm -> alarm.getCode().equals(RaftAlarm.SNAPSHOT_FAILING))
        .singleElement()
        .satisfies(alarm -> assertThat(alarm.getText()).contains("Enlarge the volume"));
    assertThat(group.write()).matches(LimitedGroup::isRefusal);
    SnapshotResult requested = group.answer(group.leader().runtime().snapshot()).result();
    assertThat(requested.getOutcome()).isEqualTo(SnapshotOutcome.SKIPPED_NO_ROOM);
    SimCommand get = new SimCommand(SimCommand.Operation.GET, 9, 0, 0, 0, 0, 0);
    assertThat(
            group
                .answer(group.leader().runtime().read(Consistency.LINEARIZABLE, get.encode()))
                .cause())
        .isNull();

    group.limitDisks();
    group.requireProgress();
    write(600);
    assertThat(alarms()).isEmpty();
  }

  @Test
  void theAlarmOfAFailedSaveEndsOnceThereIsAmpleSpaceAgain() {
    start(1L << 30);
    write(300);
    resize(300L * group.entryBytes + LimitedGroup.LOW_BYTES / 4);
    cluster.run(5_000);
    assertThat(alarms()).extracting(RaftAlarm::getCode).contains(RaftAlarm.SNAPSHOT_FAILING);

    resize(1L << 30);
    cluster.run(120_000);

    assertThat(alarms()).isEmpty();
    assertThat(cluster.nodes()).allMatch(node -> node.snapshots().list().size() == 1);
  }

  @Test
  void aStateMachineWithoutSnapshotsKeepsItsLogAndResumesOnALargerDisk() {
    cluster.stateMachines(id -> withoutSnapshots(new SimStateMachine()));
    start(group.recommendedBytes());
    int accepted = 0;
    while (group.write() == null) {
      accepted++;
    }
    cluster.run(30_000);

    assertThat((long) accepted * group.entryBytes).isGreaterThan(LimitedGroup.LOW_BYTES);
    assertThat(cluster.nodes()).allMatch(node -> node.disk().log().firstIndex() == 1);
    resize(1L << 30);
    group.requireProgress();
  }

  private static StateMachine withoutSnapshots(StateMachine whole) {
    return whole::apply;
  }
}
