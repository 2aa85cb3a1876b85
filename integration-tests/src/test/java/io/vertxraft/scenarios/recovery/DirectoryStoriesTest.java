package io.vertxraft.scenarios.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.testkit.impl.run.Internals;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import io.vertxraft.testkit.impl.sim.SimDisk;
import io.vertxraft.testkit.impl.sim.SimReply;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scenarios in which a member's disk is emptied, restored, or belongs to another group. */
class DirectoryStoriesTest {
  private static final long T = 300;
  private static final long PATIENCE_MS = 60 * T;
  private static final int KEY = 0;

  private final SimCluster cluster = new SimCluster(7, 3, options());
  private final SimNode n1 = cluster.node("n1");
  private final SimNode n2 = cluster.node("n2");
  private final SimNode n3 = cluster.node("n3");
  private long sequence;

  private static RaftOptions options() {
    return new RaftOptions().setGroupId("sim").setElectionTimeoutMs(T).setHeartbeatIntervalMs(50);
  }

  private void until(java.util.function.BooleanSupplier condition, String what) {
    assertThat(cluster.runUntil(condition, PATIENCE_MS)).as(what).isTrue();
  }

  private void begin() {
    cluster.bootAll();
    put(1);
    until(cluster::hasConverged, "all have the same");
    cluster.run(T);
  }

  /** Writes until it succeeds, as clients do. */
  private void put(long value) {
    for (int attempt = 0; attempt < 100; attempt++) {
      SimNode leader = cluster.leader();
      if (leader == null) {
        cluster.run(T / 3);
        continue;
      }
      Future<Buffer> put =
          leader
              .runtime()
              .apply(new SimCommand(Operation.PUT, 9, ++sequence, KEY, value, 0, 0).encode());
      cluster.runUntil(put::isComplete, PATIENCE_MS);
      if (put.succeeded()) {
        return;
      }
    }
    throw new AssertionError(
        "nothing can be written: " + cluster.nodes().stream().map(this::status).toList());
  }

  private long read(SimNode node) {
    for (int attempt = 0; attempt < 100; attempt++) {
      Future<Long> read =
          node.runtime()
              .read(
                  Consistency.LINEARIZABLE,
                  new SimCommand(Operation.GET, 9, ++sequence, KEY, 0, 0, 0).encode())
              .map(reply -> SimReply.decode(reply).value());
      cluster.runUntil(read::isComplete, PATIENCE_MS);
      if (read.succeeded()) {
        return read.result();
      }
      cluster.run(T / 3);
    }
    throw new AssertionError("nothing can be read");
  }

  private RaftStatus status(SimNode node) {
    Future<RaftStatus> status = node.runtime().status();
    cluster.run(1);
    return status.result();
  }

  private static List<String> alarms(RaftStatus status) {
    return status.getAlarms().stream().map(RaftAlarm::getCode).toList();
  }

  private void lead(SimNode node) {
    if (!node.isLeader()) {
      cluster.leader().runtime().transferLeadership(node.nodeId());
      until(node::isLeader, node.nodeId() + " leads");
      put(1);
    }
  }

  @Test
  void anOlderCopyOfTheLeadersDiskCostsNothingOnceAFollowerHasReportedWhatIsCommitted() {
    begin();
    lead(n1);
    until(cluster::hasConverged, "all have the same");
    SimDisk.Copy old = n1.machine().disk().copy();
    n3.machine().crash();
    for (int value = 2; value <= 11; value++) {
      put(value);
    }
    cluster.run(T);
    n1.machine().crash();
    n1.machine().disk().restore(old);
    cluster.boot(n1);
    until(
        () -> n1.isRunning() && n1.runtime().core().handshake().hasAnswered("n2"),
        "n2 has told n1");
    cluster.network().isolate("n2");
    cluster.boot(n3);
    cluster.run(40 * T);
    assertThat(cluster.leader()).as("n1 and n3 lack the ten writes").isNull();

    cluster.network().healAll();
    put(12);
    assertThat(read(n3)).isEqualTo(12);
  }

  @Test
  void anEmptiedDiskThatMadeAMajorityCostsNothing() {
    begin();
    lead(n1);
    n3.machine().crash();
    for (int value = 2; value <= 11; value++) {
      put(value);
    }
    n1.machine().crash();
    n2.machine().crash();
    n2.machine().disk().empty();
    cluster.boot(n2);
    cluster.boot(n3);
    cluster.run(40 * T);

    // No running member has the ten writes, so there is no leader, and both report why.
    assertThat(cluster.leader()).isNull();
    assertThat(alarms(status(n2))).contains(RaftAlarm.DISK_FORGOT, RaftAlarm.NO_LEADER);
    assertThat(status(n3).getAlarms())
        .filteredOn(alarm -> alarm.getCode().equals(RaftAlarm.NO_LEADER))
        .singleElement()
        .satisfies(alarm -> assertThat(alarm.getText()).contains("directories of n2", "start n1"));

    cluster.boot(n1);
    until(() -> cluster.leader() != null, "somebody leads");
    assertThat(read(cluster.leader())).isEqualTo(11);
    until(() -> alarms(status(n2)).isEmpty(), "n2 has everything");
    // It votes again: the two that have never been emptied are not needed both.
    n3.machine().crash();
    put(12);
    assertThat(read(n2)).isEqualTo(12);
    cluster.finish();
  }

  /** n1 leads, n3 is away, and n2 was copied before anything else is written. */
  private SimDisk.Copy beginWithCopyOfSecond() {
    begin();
    lead(n1);
    n2.machine().crash();
    SimDisk.Copy copy = n2.machine().disk().copy();
    cluster.boot(n2);
    until(cluster::hasConverged, "all have the same");
    n3.machine().crash();
    return copy;
  }

  @Test
  void anOlderCopyOfADiskCatchesUpBeforeItVotes() {
    SimDisk.Copy copy = beginWithCopyOfSecond();
    for (int value = 2; value <= 11; value++) {
      put(value);
    }
    n2.machine().crash();
    n2.machine().disk().restore(copy);
    cluster.boot(n3);
    cluster.boot(n2);

    // n3 lacks the writes, and n2 has forgotten that it had them; n1 remembers.
    put(12);
    until(cluster::hasConverged, "all have the same");
    assertThat(read(n2)).isEqualTo(12);
    cluster.finish();
  }

  @Test
  void anOlderCopyServesAlthoughTheThirdMemberIsAway() {
    SimDisk.Copy copy = beginWithCopyOfSecond();
    put(2);
    n2.machine().crash();
    n2.machine().disk().restore(copy);
    cluster.boot(n2);
    put(3);
    assertThat(read(n2)).isEqualTo(3);
    cluster.finish();
  }

  @Test
  void aCopyFromBeforeTheFirstEntryCatchesUp() {
    SimDisk.Copy copy = n2.machine().disk().copy();
    begin();
    lead(n1);
    n2.machine().crash();
    n2.machine().disk().restore(copy);
    cluster.boot(n2);
    until(cluster::hasConverged, "all have the same");
    n3.machine().crash();
    put(2);
    assertThat(read(n2)).isEqualTo(2);
    cluster.finish();
  }

  @Test
  void aCopyFromBeforeTheFirstEntryAsksBeforeItVotes() {
    SimDisk.Copy copy = n2.machine().disk().copy();
    begin();
    lead(n1);
    cluster.network().cutOneWay("n1", "n3");
    put(2);
    n2.machine().crash();
    n2.machine().disk().restore(copy);
    // n3 campaigns all the time, and is heard before n1.
    cluster.run(T);
    cluster.network().clog("n1", "n2", T / 2 * 1_000_000);
    cluster.boot(n2);
    cluster.run(5 * T);
    cluster.network().healAll();
    put(3);
    until(cluster::hasConverged, "all have the same");
    cluster.finish();
  }

  @ParameterizedTest(name = "whose members are on the host {0}")
  @CsvSource({"sim", "staging"})
  void theDiskOfAnotherGroupOfTheSameNameIsRefused(String host) {
    SimCluster staging = Internals.clusterOn(host, 1_000_000, options());
    staging.bootAll();
    assertThat(staging.runUntil(staging::hasConverged, PATIENCE_MS)).isTrue();
    staging.run(10 * T);
    staging.node("n3").machine().crash();
    begin();
    n3.machine().crash();
    // The rules take all disks for those of one group.
    cluster.world().loop().onStep(owner -> {});
    n3.machine().disk().restore(staging.node("n3").machine().disk().copy());
    cluster.boot(n3);
    until(() -> status(n3).getState() == NodeState.FAILED, "n3 is refused");

    assertThat(status(n3).getFailure())
        .contains("'n3' belongs to another group 'sim'", "than n1 and n2", "right directory");
    put(2);
    SimNode leader = cluster.leader();
    cluster.run(2 * T);
    assertThat(alarms(status(leader))).contains(RaftAlarm.OTHER_GROUP);
  }

  @Test
  void theFirstLeaderDiesWithItsRecordAndTheOthersBegin() {
    cluster.bootAll();
    until(() -> cluster.leader() != null, "somebody leads");
    SimNode first = cluster.leader();
    cluster.network().isolate(first.nodeId());
    cluster.run(2 * T);
    first.machine().crash();
    put(1);
    cluster.network().healAll();
    cluster.boot(first);
    until(cluster::hasConverged, "all have the same");
    cluster.run(2 * T);
    String identity = status(first).getGroupIdentity();
    assertThat(identity).isNotNull().hasSize(16);
    assertThat(cluster.nodes()).allMatch(n -> status(n).getGroupIdentity().equals(identity));
    cluster.finish();
  }

  @Test
  void anOlderGroupGetsItsIdentityWhenTheLastMemberIsUpdated() {
    cluster.nodes().forEach(node -> node.machine().disk().incarnations(false));
    begin();
    for (SimNode node : List.of(n1, n2, n3)) {
      assertThat(status(cluster.leader()).getGroupIdentity()).isNull();
      node.machine().crash();
      node.machine().disk().incarnations(true);
      cluster.boot(node);
      until(cluster::hasConverged, "all have the same");
      put(2);
    }
    until(() -> status(n1).getGroupIdentity() != null, "the group has an identity");
    until(() -> status(n2).getGroupIdentity() != null, "n2 knows it, too");

    // From now on an emptied disk counts for nothing.
    n3.machine().crash();
    n2.machine().crash();
    n2.machine().disk().empty();
    cluster.boot(n2);
    cluster.run(10 * T);
    assertThat(alarms(status(n2))).contains(RaftAlarm.DISK_FORGOT);
    cluster.boot(n3);
    put(3);
    assertThat(read(n2)).isEqualTo(3);
    cluster.finish();
  }

  @Test
  void twoEmptiedMembersFoundNoGroupBesideTheOneThatHasData() {
    begin();
    for (SimNode node : List.of(n2, n3)) {
      node.machine().crash();
      node.machine().disk().empty();
    }
    cluster.boot(n2);
    cluster.boot(n3);
    cluster.run(40 * T);
    assertThat(cluster.leader()).isNull();
    assertThat(n2.lastIndex()).isZero();
    assertThat(n3.lastIndex()).isZero();
  }

  /**
   * n1 and n2 are put back to Monday's backup, and n3 to Tuesday's.
   *
   * @param tuesday writes between the two
   * @param leaders how often another member led meanwhile, after the first write
   * @param since writes of n1 and n2 since they are back
   * @param newLeaders how often another of them led meanwhile
   */
  private void restoreFromTwoBackups(int tuesday, int leaders, int since, int newLeaders) {
    begin();
    cluster.nodes().forEach(node -> node.machine().crash());
    SimDisk.Copy first = n1.machine().disk().copy();
    SimDisk.Copy second = n2.machine().disk().copy();
    cluster.bootAll();
    write(2, tuesday, leaders);
    until(cluster::hasConverged, "all have the same");
    cluster.world().loop().onStep(owner -> {});
    cluster.nodes().forEach(node -> node.machine().crash());
    n1.machine().disk().restore(first);
    n2.machine().disk().restore(second);
    cluster.boot(n1);
    cluster.boot(n2);
    write(100, since, newLeaders);
    cluster.boot(n3);
  }

  private void write(int first, int count, int leaders) {
    put(first);
    for (int i = 0; i < leaders; i++) {
      lead(cluster.leader() == n1 ? n2 : n1);
    }
    for (int i = 1; i < count; i++) {
      put(first + i);
    }
  }

  @ParameterizedTest(name = "{0} writes and {1} leaders on Tuesday, {2} and {3} since Monday")
  @CsvSource({
    "20, 0, 5, 0",
    "5, 0, 40, 0",
    "20, 3, 5, 0",
    "5, 3, 40, 0",
    "20, 0, 5, 3",
    "5, 0, 40, 3",
    "20, 2, 5, 3"
  })
  void aMemberFromANewerBackupThanTheOthersStaysOut(
      int tuesday, int leaders, int since, int newLeaders) {
    restoreFromTwoBackups(tuesday, leaders, since, newLeaders);

    cluster.run(20 * T);
    put(1000);
    assertThat(read(n1)).isEqualTo(1000);
    assertThat(status(n3).getState()).isEqualTo(NodeState.FAILED);
  }
}
