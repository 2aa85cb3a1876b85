package io.vertxraft.tools.verification.capacity;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftOptions;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.impl.text.Text;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.testkit.impl.oracle.Violation;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimStateMachine;
import java.util.function.BooleanSupplier;

/** Three simulated members with default snapshot options, whose state has a given size. */
final class LimitedGroup {
  static final String RULE = "L7";

  /** The free space below which a simulated disk accepts no entries. */
  static final int LOW_BYTES = 1024 * 1024;

  /** Writes are as small beside the threshold as on a real disk. */
  private static final int CHUNK_BYTES = 32 * 1024;

  private static final long PATIENCE_MS = 300_000;

  final SimCluster cluster;
  int stateBytes;
  int entryBytes = 8_000;
  int saves;
  private int writes;

  LimitedGroup(long seed, int stateBytes) {
    this.stateBytes = stateBytes;
    RaftOptions options =
        new RaftOptions()
            .setGroupId("sim")
            .setElectionTimeoutMs(300)
            .setHeartbeatIntervalMs(50)
            .setAppendBytesMax(CHUNK_BYTES)
            .setReplicationBytesInFlightMax(2 * CHUNK_BYTES);
    cluster = new SimCluster(seed, 3, options).stateMachines(id -> new Padded());
  }

  /** Gives the disks the size that the manual recommends. */
  void limitDisks() {
    cluster.nodes().forEach(node -> node.machine().disk().capacity(recommendedBytes()));
  }

  long recommendedBytes() {
    return 3L * stateBytes + 2L * LOW_BYTES;
  }

  /** Fills the disks with log, as a release without a budget does, and stops the members. */
  void fillWithoutSnapshots() {
    snapshots(new SnapshotOptions().setEntries(0).setLogBytes(0).setIntervalMs(0));
    cluster.bootAll();
    while (!isRefusal(write())) {
      require(writes < 100_000, "the disks do not fill");
    }
    cluster.nodes().forEach(node -> node.machine().kill());
    snapshots(new SnapshotOptions());
  }

  void snapshots(SnapshotOptions options) {
    cluster.nodes().forEach(node -> node.nextOptions().setSnapshots(new SnapshotOptions(options)));
  }

  /** Overwrites a key through the leader. Returns the failure, or null. */
  Throwable write() {
    SimCommand put =
        new SimCommand(SimCommand.Operation.PUT, 9, ++writes, 0, writes, 0, entryBytes);
    Throwable failure = answer(leader().runtime().apply(put.encode())).cause();
    cluster.run(20);
    return failure;
  }

  static boolean isRefusal(Throwable failure) {
    return failure instanceof Rejected rejected
        && rejected.reason() == Rejected.Reason.STORAGE_FULL;
  }

  /** Waits until there is a leader, for which it may start the members that are down. */
  SimNode leader() {
    await("an election", () -> cluster.leader() != null);
    return cluster.leader();
  }

  <T> Future<T> answer(Future<T> call) {
    cluster.runUntil(() -> call.isComplete() || cluster.leader() == null, PATIENCE_MS);
    return call.isComplete() ? call : Future.failedFuture("the leader is gone");
  }

  /** Checks that writes succeed again, and that every member catches up. */
  void requireProgress() {
    cluster.bootAll();
    for (int attempt = 0; write() != null; attempt++) {
      require(attempt < 300, "writes do not resume");
      cluster.run(1_000);
    }
    await("catching up", cluster::hasConverged);
  }

  void await(String what, BooleanSupplier condition) {
    for (long waited = 0; !cluster.runUntil(condition, 1_000); waited += 1_000) {
      require(waited < PATIENCE_MS, what + " does not happen");
      cluster.bootAll();
    }
  }

  void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new Violation(
          RULE,
          otherwise + cluster.nodes().stream().map(this::describe).toList(),
          cluster.world().loop().seed(),
          cluster.world().loop().nowNanos(),
          null);
    }
  }

  private String describe(SimNode node) {
    return Text.format(
        "%s: %d bytes free, a state of %d, log %d to %d, snapshots %s, applied %d",
        node.nodeId(),
        node.machine().disk().freeBytes(),
        stateBytes,
        node.disk().log().firstIndex(),
        node.disk().log().lastIndex(),
        node.snapshots().list().stream().map(SnapshotManifest::lastIndex).toList(),
        node.isRunning() ? node.appliedIndex() : -1);
  }

  private final class Padded extends DelegatingStateMachine {
    Padded() {
      super(new SimStateMachine());
    }

    @Override
    public Future<Void> saveSnapshot(SnapshotWriter writer) {
      saves++;
      Future<Void> saved = super.saveSnapshot(writer);
      for (int left = stateBytes; left > 0; left -= CHUNK_BYTES) {
        String name = "padding-" + left;
        // A follower would not download a file that it has already.
        Buffer chunk =
            Buffer.buffer(new byte[Math.min(left, CHUNK_BYTES)]).setLong(0, writer.lastIndex());
        saved = saved.compose(done -> writer.write(name, chunk));
      }
      return saved;
    }
  }
}
