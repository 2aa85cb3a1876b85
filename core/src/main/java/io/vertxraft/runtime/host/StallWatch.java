package io.vertxraft.runtime.host;

import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.spi.GroupCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether a host is too stalled to answer pings, so that its groups elect other leaders.
 */
final class StallWatch {
  private final GroupCatalog catalog;
  private final List<ReplicaLoop> loops = new ArrayList<>();
  private final long storageNanosMax;

  StallWatch(RaftHostOptions options, HostContexts contexts, GroupCatalog catalog) {
    RaftOptions timing = options.getGroupDefaults();
    long stallMs = timing.getStorageStallMs();
    this.catalog = catalog;
    this.storageNanosMax =
        TimeUnit.MILLISECONDS.toNanos(stallMs == 0 ? 2 * timing.getElectionTimeoutMs() : stallMs);
    int campaigns = Math.max(1, options.getCampaignsMax() / contexts.loops().size());
    contexts.loops().forEach(loop -> loops.add(new ReplicaLoop(loop, timing, campaigns)));
  }

  /** Returns the event loops that are watched, in the order of {@link HostContexts#loops()}. */
  List<ReplicaLoop> loops() {
    return loops;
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
