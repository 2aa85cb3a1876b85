package io.vertxraft.tools.verification.bugs;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftOptions;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.SnapshotOutcome;
import io.vertxraft.SnapshotResult;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import io.vertxraft.testkit.impl.snapshot.SnapshotDirectory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Three members that take snapshots on request, for the snapshot scenarios. */
final class SnapshotStage {
  private static final long PATIENCE_MS = 60_000;
  private static final int REGISTERS = 20;

  /** Every third key is a register. */
  private static final int REGISTER_STEP = 3;

  final SimCluster cluster;
  final SimNode n1;
  final SimNode n2;
  final SimNode n3;
  private long sequence;

  /** Creates a stage with no member running. */
  SnapshotStage(RaftOptions options) {
    cluster = Stories.watched(options);
    n1 = cluster.node("n1");
    n2 = cluster.node("n2");
    n3 = cluster.node("n3");
  }

  /** Snapshots by hand only, of which two are kept, and nothing of the log for anybody. */
  static RaftOptions options() {
    return Stories.options()
        .setSnapshots(
            new SnapshotOptions()
                .setEntries(0)
                .setLogBytes(0)
                .setIntervalMs(0)
                .setRetainEntries(0)
                .setRetainBytes(0)
                .setRetainForFollowersBytesMax(0)
                .setChunkBytes(64)
                .setChunksInFlightMax(2)
                .setChunkTimeoutMs(500));
  }

  /** Creates a stage on which all members are in sync and {@code leader} leads. */
  static SnapshotStage ledBy(String leader) {
    return new SnapshotStage(options()).begin(leader);
  }

  /** Starts all members, with {@code leader} as the leader and the same few entries. */
  SnapshotStage begin(String leader) {
    cluster.bootAll();
    Stories.letLead(cluster, leader);
    put(cluster.node(leader), 5);
    converge();
    return this;
  }

  /** Submits commands to a member without waiting for their replies. */
  List<Future<Buffer>> submit(SimNode node, int count) {
    List<Future<Buffer>> replies = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      sequence++;
      int key = REGISTER_STEP * (int) (sequence % REGISTERS);
      SimCommand command = new SimCommand(Operation.PUT, 9, sequence, key, sequence, 0, 0);
      replies.add(node.runtime().apply(command.encode()));
    }
    return replies;
  }

  /** Commands to a member, all of which are applied in the end. */
  void put(SimNode node, int count) {
    List<Future<Buffer>> replies = submit(node, count);
    until(() -> replies.stream().allMatch(Future::isComplete), "commands have no outcome");
    Stories.require(
        replies.stream().allMatch(Future::succeeded), Stories.LIVENESS, "commands are refused");
  }

  /** A member takes a snapshot of all that the leader has applied; where it ends. */
  long snapshot(SimNode node) {
    long applied = cluster.leader().appliedIndex();
    until(() -> node.appliedIndex() >= applied, "a member does not follow");
    Future<SnapshotResult> result = node.runtime().snapshot();
    until(result::isComplete, "a snapshot is never saved");
    Stories.require(
        result.succeeded() && result.result().getOutcome() == SnapshotOutcome.TAKEN,
        Stories.LIVENESS,
        node.nodeId() + " takes no snapshot: " + result);
    return result.result().getLastIndex();
  }

  /**
   * Takes two snapshots on a member, which compacts its log up to the first.
   *
   * @return the last index of the second snapshot
   */
  long cutLogOf(SimNode node) {
    SimNode leader = cluster.leader();
    put(leader, 20);
    snapshot(node);
    put(leader, 20);
    return snapshot(node);
  }

  /**
   * Partitions n3 while the others advance, until n1 has compacted the entries that n3 needs.
   *
   * @return the last index of n1's newest snapshot
   */
  long leaveBehind() {
    cluster.network().isolate(n3.nodeId());
    long newest = cutLogOf(n1);
    cluster.run(100);
    return newest;
  }

  /** Reconnects n3. */
  void comeBack() {
    cluster.network().healAll();
  }

  /** Runs until n3 has all bytes of a snapshot that is not published yet. */
  void untilFetched() {
    until(
        () -> {
          SnapshotDirectory draft = n3.snapshots().received();
          return draft != null && draft.bytes() == draft.manifest().bytes();
        },
        "n3 never has all of a snapshot");
    cluster.run(1);
  }

  /** Runs until a snapshot at {@code index} or later survives a power cut on n3. */
  void untilPublished(long index) {
    until(() -> n3.snapshots().newestIndex() >= index, "n3 never has a snapshot");
  }

  /** Cuts the power of n3 and restarts it. */
  void crashAndRestart() {
    n3.machine().crash();
    cluster.run(300);
    cluster.boot(n3);
  }

  /** Runs until all members have applied the same log. */
  void converge() {
    until(cluster::hasConverged, "the members' logs do not converge");
  }

  /** Runs until a condition holds. */
  void until(BooleanSupplier condition, String otherwise) {
    Stories.require(cluster.runUntil(condition, PATIENCE_MS), Stories.LIVENESS, otherwise);
  }
}
