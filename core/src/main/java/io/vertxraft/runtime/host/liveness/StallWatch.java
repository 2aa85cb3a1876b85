package io.vertxraft.runtime.host.liveness;

import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.Eligibility;
import io.vertxraft.spi.GroupCatalog;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether a host is too stalled to answer pings, so that its groups elect other leaders.
 */
final class StallWatch {
  private final GroupCatalog catalog;
  private final List<ReplicaLoop> loops;
  private final long storageNanosMax;
  private boolean isDiskSlow;
  private long slowUntil;
  private boolean isStorageStalled;

  StallWatch(RaftOptions timing, List<ReplicaLoop> loops, GroupCatalog catalog) {
    long stallMs = timing.getStorageStallMs();
    this.catalog = catalog;
    this.storageNanosMax =
        TimeUnit.MILLISECONDS.toNanos(stallMs == 0 ? 2 * timing.getElectionTimeoutMs() : stallMs);
    this.loops = loops;
  }

  /** Returns whether a write is taking, or has recently taken, a quarter of the stall limit. */
  boolean isDiskSlow() {
    return isDiskSlow;
  }

  /**
   * Returns what has stalled, or null.
   *
   * @param arePeersSlow whether most other hosts have slow disks too. Elections in all idle groups
   *     would then only add writes, so each group decides when it is next written to.
   */
  String check(boolean arePeersSlow, long now) {
    long storageNanos = catalog.stalledNanos();
    boolean isStuck = storageNanos / Eligibility.STUCK_STALLS >= storageNanosMax;
    if (storageNanos >= storageNanosMax / 4 && !isStuck) {
      isDiskSlow = true;
      // Bridges the start of the next write, and lasts until the peers have finished theirs.
      slowUntil = now + Math.max(storageNanos, storageNanosMax);
    }
    isDiskSlow = isDiskSlow && now - slowUntil < 0;
    isStorageStalled =
        storageNanos >= storageNanosMax && (isStorageStalled || isStuck || !arePeersSlow);
    if (isStorageStalled) {
      return storageNanos == Long.MAX_VALUE
          ? "its storage has failed"
          : "its storage does not finish its writes";
    }
    return loops.stream().anyMatch(loop -> loop.isStalled(now))
        ? "an event loop of its groups is blocked"
        : null;
  }
}
