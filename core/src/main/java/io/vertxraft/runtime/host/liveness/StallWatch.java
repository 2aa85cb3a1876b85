package io.vertxraft.runtime.host.liveness;

import io.vertxraft.RaftOptions;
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

  StallWatch(RaftOptions timing, List<ReplicaLoop> loops, GroupCatalog catalog) {
    long stallMs = timing.getStorageStallMs();
    this.catalog = catalog;
    this.storageNanosMax =
        TimeUnit.MILLISECONDS.toNanos(stallMs == 0 ? 2 * timing.getElectionTimeoutMs() : stallMs);
    this.loops = loops;
  }

  /** Returns what has stalled, or null. */
  String check(long now) {
    long storageNanos = catalog.stalledNanos();
    if (storageNanos >= storageNanosMax) {
      return storageNanos == Long.MAX_VALUE
          ? "its storage has failed"
          : "its storage does not finish its writes";
    }
    return loops.stream().anyMatch(loop -> loop.isStalled(now))
        ? "an event loop of its groups is blocked"
        : null;
  }
}
