package io.vertxraft.scenarios.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.SnapshotOutcome;
import io.vertxraft.SnapshotResult;
import io.vertxraft.SnapshotStatus;
import io.vertxraft.consensus.Probe;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.scenarios.BlobStateMachine;
import io.vertxraft.spi.StorageException;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.MessageRule;
import io.vertxraft.testkit.impl.sim.SimLoop;
import io.vertxraft.testkit.impl.snapshot.SnapshotDirectory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Three members n1, n2, n3 with large states, which take snapshots on request. */
final class SnapshotGroup {
  static final long T = 500;
  static final long MS = 1_000_000;
  private static final long PATIENCE_MS = 60_000;

  final SimCluster cluster;
  final SimNode n1;
  final SimNode n2;
  final SimNode n3;
  private final Map<String, BlobStateMachine> states = new HashMap<>();

  /** Creates a group with no member running. */
  SnapshotGroup(SnapshotOptions snapshots) {
    RaftOptions options =
        new RaftOptions()
            .setGroupId("sim")
            .setElectionTimeoutMs(T)
            .setHeartbeatIntervalMs(50)
            .setSnapshots(snapshots);
    cluster = new SimCluster(11, 3, options);
    n1 = cluster.node("n1");
    n2 = cluster.node("n2");
    n3 = cluster.node("n3");
    cluster.probes(node -> new SelfWatch(cluster.world().loop()));
    cluster.stateMachines(nodeId -> remembered(nodeId, new BlobStateMachine()));
  }

  /** By hand only; two are kept, and nothing of the log for anybody. */
  static SnapshotOptions byHand() {
    return new SnapshotOptions()
        .setEntries(0)
        .setLogBytes(0)
        .setIntervalMs(0)
        .setRetainEntries(0)
        .setRetainBytes(0)
        .setRetainForFollowersBytesMax(0)
        .setChunkBytes(1_000)
        .setChunksInFlightMax(2)
        .setChunkTimeoutMs(300);
  }

  /** Disks may fail; for anything else a member must not. */
  private record SelfWatch(SimLoop loop) implements Probe {
    @Override
    public boolean failed(Throwable cause) {
      if (!(cause instanceof StorageException)) {
        loop.fail("SELF", "a member failed by itself: " + cause, cause);
      }
      return true;
    }
  }

  BlobStateMachine remembered(String nodeId, BlobStateMachine state) {
    states.put(nodeId, state);
    return state;
  }

  /** Returns the state of the member's current state machine. */
  Buffer contentOf(SimNode node) {
    return states.get(node.nodeId()).content();
  }

  /** Starts all members, elects n1, and waits until they are in sync. */
  SnapshotGroup begin() {
    cluster.bootAll();
    letLead(n1);
    put(3, 100);
    converge();
    return this;
  }

  /** Elects the member, and waits until it has applied the first entry of its term. */
  void letLead(SimNode next) {
    elect(next);
    until(() -> next.runtime().core().isReady());
  }

  /** Elects the member while no other one campaigns. */
  void elect(SimNode next) {
    List<MessageRule> quiet = new ArrayList<>();
    for (SimNode node : cluster.nodes()) {
      if (node != next) {
        quiet.add(cluster.network().drop(PreVoteRequest.class).from(node.nodeId()));
      }
    }
    until(() -> next.isRunning() && next.isLeader());
    quiet.forEach(MessageRule::stop);
  }

  /** Applies commands of this size through the current leader. */
  void put(int count, int bytes) {
    List<Future<Buffer>> replies = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      byte[] payload = new byte[bytes];
      payload[0] = (byte) i;
      replies.add(cluster.leader().runtime().apply(Buffer.buffer(payload)));
    }
    until(() -> replies.stream().allMatch(Future::isComplete));
    assertThat(replies).allMatch(Future::succeeded);
  }

  /** A member takes a snapshot. */
  SnapshotResult snapshot(SimNode node) {
    Future<SnapshotResult> result = node.runtime().snapshot();
    until(result::isComplete);
    assertThat(result.succeeded()).as("%s", result.cause()).isTrue();
    assertThat(result.result().getOutcome()).isEqualTo(SnapshotOutcome.TAKEN);
    return result.result();
  }

  /**
   * Takes two snapshots on each member, which compacts their logs up to the first.
   *
   * @param bytes of the state added in between
   * @return the second snapshot of the first of them
   */
  SnapshotResult cutLogsOf(int bytes, SimNode... members) {
    put(10, bytes / 20);
    cluster.run(200);
    for (SimNode member : members) {
      snapshot(member);
    }
    put(10, bytes / 20);
    cluster.run(200);
    List<SnapshotResult> second = new ArrayList<>();
    for (SimNode member : members) {
      second.add(snapshot(member));
    }
    return second.get(0);
  }

  /** Partitions n3, and lets the others compact their logs beyond its last entry. */
  SnapshotResult leaveBehind(int bytes) {
    cluster.network().isolate("n3");
    SnapshotResult newest = cutLogsOf(bytes, n1, n2);
    cluster.run(T);
    return newest;
  }

  /** n3 is reached again. */
  void comeBack() {
    cluster.network().healAll();
  }

  void crashAndRestart(SimNode node) {
    node.machine().crash();
    cluster.run(100);
    cluster.boot(node);
  }

  /** One bit of a published snapshot turns. */
  static void damage(SimNode node, long index) {
    SnapshotDirectory files = node.snapshots().get(index);
    files.flip(files.names().get(0), 5);
    node.snapshots().noteDamage();
  }

  /** Bytes of a snapshot that n3 has so far and has not published. */
  long bytesFetched() {
    SnapshotDirectory draft = n3.snapshots().received();
    return draft == null ? 0 : draft.bytes();
  }

  /** Runs until n3 has so many bytes of a snapshot. */
  void untilFetched(long bytes) {
    until(() -> bytesFetched() >= bytes);
  }

  RaftStatus status(SimNode node) {
    Future<RaftStatus> status = node.runtime().status();
    cluster.run(1);
    return status.result();
  }

  SnapshotStatus snapshots(SimNode node) {
    return status(node).getSnapshots();
  }

  void until(BooleanSupplier condition) {
    assertThat(cluster.runUntil(condition, PATIENCE_MS)).as("it happens in time").isTrue();
  }

  /** Waits for equal logs and states, and checks all invariants. */
  void converge() {
    until(cluster::hasConverged);
    cluster.run(10);
    for (SimNode node : cluster.nodes()) {
      assertThat(contentOf(node)).as("state of %s", node.nodeId()).isEqualTo(contentOf(n1));
    }
    cluster.finish();
  }
}
