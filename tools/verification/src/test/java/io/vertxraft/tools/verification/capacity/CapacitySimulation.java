package io.vertxraft.tools.verification.capacity;

import io.vertxraft.testkit.impl.oracle.Violation;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.StorageCallMoment;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.List;

/**
 * Overwrites a state on disks of the recommended size, and checks L7: a group whose state fits
 * always resumes, and without crashes it refuses no write. The other invariants hold throughout, so
 * no crash finds a disk from which its member cannot restart.
 */
public final class CapacitySimulation {
  /** The id of the invariant. */
  public static final String RULE = LimitedGroup.RULE;

  /** What happens besides the writes. */
  public enum Trouble {
    /** A follower is cut off repeatedly. */
    SLOW_FOLLOWER,
    /** Snapshots may be slow, and members lose power within them and within compactions. */
    CRASHES,
    /** The same, on disks that were full at the start. */
    FILLED
  }

  private final LimitedGroup group;
  private final SimCluster cluster;
  private final SimRandom random;

  private CapacitySimulation(long seed) {
    group = new LimitedGroup(seed, 0);
    cluster = group.cluster;
    random = cluster.world().loop().random("capacity");
    group.entryBytes = (int) random.between(4_000, 20_000);
  }

  /** Returns the id and the report of the violated invariant, or an empty list. */
  public static List<String> run(long seed, String trouble) {
    try {
      new CapacitySimulation(seed).run(Trouble.valueOf(trouble));
      return List.of();
    } catch (Violation e) {
      return List.of(e.oracleId(), e.getMessage());
    }
  }

  private void run(Trouble trouble) {
    // A full disk has space for a snapshot of less than half the low-space threshold.
    int stateBytesMax = trouble == Trouble.FILLED ? 400_000 : 1_500_000;
    group.stateBytes = (int) random.between(1_000, stateBytesMax);
    group.limitDisks();
    if (trouble == Trouble.FILLED) {
      group.fillWithoutSnapshots();
      cluster.bootAll();
      cluster.nodes().forEach(this::schedulePowerCut);
    } else {
      cluster.bootAll();
      cluster.run(2_000);
      group.write();
      // The size of a snapshot is unknown until there is one.
      cluster.nodes().forEach(node -> group.answer(node.runtime().snapshot()));
    }
    if (trouble == Trouble.CRASHES) {
      long nanosPerByte = random.below(4_000);
      cluster.nodes().forEach(node -> node.machine().disk().nanosPerSnapshotByte(nanosPerByte));
    }
    for (int round = 0; round < 6; round++) {
      if (trouble == Trouble.SLOW_FOLLOWER) {
        overwriteWithoutAFollower();
      } else {
        overwriteWithACrash();
      }
    }
    cluster.nodes().forEach(node -> node.machine().cancelStorageCrash());
    group.requireProgress();
    cluster.finish();
  }

  private void overwriteWithoutAFollower() {
    SimNode node = pick(cluster.nodes());
    if (node != group.leader() && random.chance(0.6)) {
      cluster.network().isolate(node.nodeId());
    }
    for (long left = writesOfARound(); left > 0; left--) {
      Throwable failure = group.write();
      group.require(!LimitedGroup.isRefusal(failure), "a write is refused: " + failure);
    }
    cluster.network().healAll();
    group.await("catching up", cluster::hasConverged);
  }

  private void overwriteWithACrash() {
    cluster.bootAll();
    schedulePowerCut(pick(cluster.nodes()));
    for (long left = writesOfARound(); left > 0; left--) {
      if (group.write() != null) {
        cluster.bootAll();
      }
    }
  }

  private void schedulePowerCut(SimNode node) {
    StorageCallMoment moment = pick(List.of(StorageCallMoment.values()));
    node.machine().cancelStorageCrash();
    if (random.chance(0.7)) {
      node.machine().crashAtSnapshotStep((int) random.between(1, 40), moment);
    } else {
      node.machine().crashAtStorageCall((int) random.between(1, 100), moment);
    }
  }

  private long writesOfARound() {
    return random.below(group.recommendedBytes() / group.entryBytes);
  }

  private <T> T pick(List<T> all) {
    return all.get((int) random.below(all.size()));
  }
}
