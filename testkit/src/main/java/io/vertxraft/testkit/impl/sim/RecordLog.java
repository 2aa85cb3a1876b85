package io.vertxraft.testkit.impl.sim;

import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The tail of the disk's write-ahead log, in which each write is a batch with its own checksum.
 * Unsynced batches are only in the page cache, so readers see them intact until a power loss. Each
 * may then be complete, missing or torn, independently of the others. Recovery truncates the log at
 * the first incomplete batch.
 */
final class RecordLog {
  /** A batch and the number of its bytes that reached the disk. */
  private record Survivor(DiskRecord record, long bytes) {
    boolean isWhole() {
      return bytes == record.bytes;
    }
  }

  private final SimLoop loop;
  private final SimRandom random;
  private final int owner;
  private final ArrayDeque<DiskRecord> cached = new ArrayDeque<>();
  private final List<Survivor> survivors = new ArrayList<>();
  private boolean syncFailed;

  RecordLog(SimLoop loop, SimRandom random, int owner) {
    this.loop = loop;
    this.random = random;
    this.owner = owner;
  }

  /** Adds the unsynced batches of a process that has ended on a running machine. */
  void addWritten(Collection<DiskRecord> batches) {
    for (DiskRecord batch : batches) {
      if (batch.change != null) {
        cached.add(batch);
      }
    }
  }

  /**
   * Adds batches whose fsync failed. The page cache considers them clean, so another fsync would
   * succeed without writing them, and it may evict them at any time.
   */
  void addFailed(Collection<DiskRecord> batches) {
    syncFailed = true;
    addWritten(batches);
  }

  /** Clears the log, because the disk was replaced. */
  void forget() {
    cached.clear();
    survivors.clear();
    syncFailed = false;
  }

  /** Drops the page cache. Unsynced batches may or may not be on the disk. */
  void powerCut() {
    settle();
  }

  /**
   * Decides independently whether each unsynced batch is complete, missing or torn. The
   * probabilities vary between calls.
   */
  private void settle() {
    double survival = cached.isEmpty() ? 0 : random.fraction();
    while (!cached.isEmpty()) {
      DiskRecord batch = cached.poll();
      survivors.add(new Survivor(batch, drawBytes(batch, survival)));
    }
    syncFailed = false;
  }

  private long drawBytes(DiskRecord batch, double survival) {
    if (random.chance(survival)) {
      return batch.bytes;
    }
    return random.chance(0.5) ? 0 : 1 + random.below(batch.bytes - 1);
  }

  /**
   * Keeps the batches before the first incomplete one, and truncates the rest.
   *
   * @return the recovered batches that are only in the page cache; they must be rewritten, because
   *     after a failed fsync no later one writes them
   */
  List<DiskRecord> recover() {
    if (syncFailed && random.chance(0.5)) {
      settle();
    }
    List<DiskRecord> unsynced = new ArrayList<>(cached);
    cached.clear();
    syncFailed = false;
    if (!survivors.isEmpty()) {
      recoverSurvivors();
    }
    return unsynced;
  }

  private void recoverSurvivors() {
    int kept = 0;
    while (kept < survivors.size() && survivors.get(kept).isWhole()) {
      DiskRecord batch = survivors.get(kept).record();
      batch.change.makeDurable(batch.volume);
      loop.reached(WorldMark.UNSYNCED_KEPT);
      kept++;
    }
    for (Survivor lost : survivors.subList(kept, survivors.size())) {
      loop.reached(WorldMark.UNSYNCED_LOST);
      if (lost.isWhole()) {
        loop.reached(WorldMark.LATER_BATCH_SURVIVED_EARLIER_LOST);
      } else if (lost.bytes() > 0) {
        loop.reached(WorldMark.TORN_BATCH_CUT);
      }
    }
    int of = survivors.size();
    loop.record(TraceKind.DISK_FAULT, owner, kept, of, new Recovery(kept, of));
    survivors.clear();
  }

  private record Recovery(int kept, int of) {
    @Override
    public String toString() {
      return "recovery keeps " + kept + " of " + of + " un-synced writes";
    }
  }
}
