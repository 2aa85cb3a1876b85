package io.vertxraft.scenarios.recovery;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.MembershipReport;
import io.vertxraft.NodeState;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.Survivor;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.NodeClock;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import io.vertxraft.testkit.impl.sim.SimDisk;
import io.vertxraft.testkit.impl.sim.SimMachine;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Forced recovery from one survivor, and the return of the lost members. */
class LostMajorityStoriesTest {
  private static final long T = 300;
  private static final long PATIENCE_MS = 100 * T;
  private static final RaftOptions OPTIONS =
      new RaftOptions()
          .setGroupId("sim")
          .setElectionTimeoutMs(T)
          .setHeartbeatIntervalMs(50)
          // A new member gets an earlier snapshot, which names the former group.
          .setSnapshots(new SnapshotOptions().setEntries(8).setRetainEntries(0));

  private final SimCluster cluster = new SimCluster(5, 4, 3, OPTIONS);
  private final SimNode n1 = cluster.node("n1");
  private final SimNode n2 = cluster.node("n2");
  private final SimNode n3 = cluster.node("n3");
  private final SimNode n4 = cluster.node("n4");
  private long sequence;

  private void until(BooleanSupplier condition, String what) {
    assertThat(cluster.runUntil(condition, PATIENCE_MS)).as(what).isTrue();
  }

  private void put(SimNode node) {
    Future<Buffer> put =
        node.runtime()
            .apply(new SimCommand(Operation.PUT, 9, ++sequence, 0, sequence, 0, 0).encode());
    until(put::isComplete, "there is an outcome");
    assertThat(put.cause()).isNull();
  }

  private static boolean leads(SimNode node) {
    return node.isRunning() && node.isLeader();
  }

  private RaftStatus status(SimNode node) {
    Future<RaftStatus> status = node.runtime().status();
    cluster.run(1);
    return status.result();
  }

  /** Three members that have the same, all of which end. */
  private void loseAll() {
    for (SimNode node : List.of(n1, n2, n3)) {
      cluster.boot(node);
    }
    until(() -> cluster.leader() != null, "somebody leads");
    for (int i = 0; i < 20; i++) {
      put(cluster.leader());
    }
    until(() -> cluster.hasConverged(List.of(n1, n2, n3)), "all have the same");
    cluster.run(2 * T);
    for (SimNode node : List.of(n1, n2, n3)) {
      node.machine().crash();
    }
    // The rules take all directories for those of one group.
    cluster.world().loop().onStep(owner -> {});
  }

  /** Performs the forced recovery on the directory of a stopped member. */
  private MembershipEntry force(SimNode node, long newId, boolean isCutShort) {
    SimMachine.Life life = node.machine().boot();
    GroupIdentity owner = new GroupIdentity(OPTIONS.getClusterId(), "sim", node.nodeId());
    Future<GroupStorage> opening = life.storage().open(owner, life.scheduler());
    until(opening::isComplete, "the directory is open");
    GroupStorage group = opening.result();
    Survivor survivor =
        new Survivor(
            owner, group.recovered(), group.snapshots().list().stream().findFirst().orElse(null));
    MembershipEntry alone =
        survivor.alone(
            group.incarnation(),
            group.groupIdentity(),
            newId,
            new PeerAddress(node.nodeId(), "sim", 1));
    Future<Void> written = group.write(survivor.write(alone, NodeClock.WALL_START_MS));
    until(written::isComplete, "it is written");
    assertThat(written.cause()).isNull();
    if (!isCutShort) {
      group.rememberGroup(newId);
    }
    cluster.run(T);
    node.machine().crash();
    return alone;
  }

  private void add(SimNode leader, int number) {
    Future<MembershipReport> change =
        leader
            .runtime()
            .changeMembership(new MembershipChange().add(new Member("n" + number, "sim", number)));
    until(change::isComplete, "the change is over");
    assertThat(change.cause()).isNull();
  }

  private void isRefused(SimNode node) {
    until(() -> status(node).getState() == NodeState.FAILED, node.nodeId() + " is refused");
    assertThat(status(node).getFailure())
        .contains(
            format("'%s'", node.nodeId()),
            "this group was re-created from the data of n1 (epoch 1)",
            "move it away");
  }

  @Test
  void aSurvivorContinuesAloneAndOthersJoinItWithEmptyDirectories() {
    loseAll();
    long last = n1.lastIndex();
    force(n1, 77, false);
    cluster.boot(n1);
    until(() -> leads(n1), "n1 leads alone");
    put(n1);
    assertThat(n1.appliedIndex()).isGreaterThan(last);
    assertThat(status(n1).getFirstIndex()).as("where the log begins").isGreaterThan(1);

    n2.machine().disk().empty();
    cluster.boot(n2);
    cluster.boot(n4);
    add(n1, 2);
    add(n1, 4);
    assertThat(status(n2).getGroupIdentity()).isEqualTo("000000000000004d");
    assertThat(status(n4).getGroupIdentity()).isEqualTo("000000000000004d");
    n1.machine().crash();
    until(() -> cluster.leader() != null, "the others go on");
    put(cluster.leader());
    cluster.boot(n1);
    until(() -> cluster.hasConverged(List.of(n1, n2, n4)), "all have the same");
  }

  @Test
  void returningMembersFailWithTheRemedyAndCannotContinueWithoutTheSurvivor() {
    loseAll();
    force(n1, 77, false);
    cluster.boot(n1);
    until(() -> leads(n1), "n1 leads alone");
    cluster.boot(n2);
    cluster.boot(n3);

    isRefused(n2);
    isRefused(n3);
    put(n1);
    n2.machine().kill();
    n2.machine().disk().empty();
    cluster.boot(n2);
    cluster.run(T);
    add(n1, 2);
  }

  @Test
  void aMemberThatIsIsolatedAtItsStartIsFencedLater() {
    loseAll();
    force(n1, 77, false);
    cluster.boot(n1);
    until(() -> leads(n1), "n1 leads alone");
    n2.machine().disk().empty();
    cluster.boot(n2);
    add(n1, 2);
    SimDisk.Copy old = n3.machine().disk().copy();
    n3.machine().disk().empty();
    cluster.boot(n3);
    add(n1, 3);
    n3.machine().crash();
    n3.machine().disk().restore(old);

    cluster.network().isolate("n3");
    cluster.boot(n3);
    until(n3::isRunning, "n3 has started");
    cluster.run(3 * T);
    cluster.network().healAll();
    isRefused(n3);
  }

  @Test
  void aCommandThatWasInterruptedLeavesTheNewGroup() {
    loseAll();
    force(n1, 77, true);
    cluster.boot(n1);
    until(n1::isRunning, "n1 is up");
    assertThat(status(n1).getGroupIdentity()).isEqualTo("000000000000004d");
    until(() -> leads(n1), "n1 leads alone");
    cluster.boot(n2);
    isRefused(n2);
    n1.machine().crash();
    cluster.boot(n1);
    until(() -> leads(n1), "n1 leads alone");
    assertThat(status(n1).getGroupIdentity()).isEqualTo("000000000000004d");
  }

  @Test
  void twoThatWereBothForcedRefuseEachOther() {
    loseAll();
    force(n1, 77, false);
    force(n2, 78, false);
    cluster.boot(n1);
    cluster.boot(n2);
    until(() -> leads(n1) && leads(n2), "each leads itself");
    Future<MembershipReport> change =
        n1.runtime().changeMembership(new MembershipChange().add(new Member("n2", "sim", 2)));
    cluster.run(5 * T);
    until(change::isComplete, "it is refused");
    assertThat(change.cause())
        .hasMessageContaining(
            "n2 has data of another group of this name (identity 000000000000004e)")
        .hasMessageContaining("move its directory away and keep it");
    assertThat(n2.isLeader()).isTrue();
    put(n1);
    put(n2);
  }

  @Test
  void aMajorityThatWorksIsNotStoppedByAMemberThatWasForcedByMistake() {
    loseAll();
    cluster.boot(n2);
    cluster.boot(n3);
    until(() -> cluster.leader() != null, "two go on");
    force(n1, 77, false);
    cluster.boot(n1);
    until(() -> leads(n1), "n1 leads alone");
    SimNode leader = n2.isLeader() ? n2 : n3;
    SimNode follower = leader == n2 ? n3 : n2;
    put(leader);
    follower.machine().crash();
    cluster.boot(follower);
    cluster.run(10 * T);
    assertThat(status(follower).getState()).isEqualTo(NodeState.RUNNING);
    put(leader);
  }
}
