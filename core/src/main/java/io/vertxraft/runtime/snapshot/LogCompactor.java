package io.vertxraft.runtime.snapshot;

import io.vertxraft.SnapshotOptions;
import io.vertxraft.consensus.LogView;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.spi.RaftScheduler;
import java.util.concurrent.TimeUnit;

/**
 * Decides how far to compact the log. Unless disk space is short, it compacts only up to the oldest
 * retained snapshot, and only if there are at least two, so that the older one and the log can
 * replace a corrupt newest snapshot. Confined to the node's context.
 */
final class LogCompactor {
  /** The interval for checking whether a follower that delays compaction has caught up. */
  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final MemberContext parts;
  private final SnapshotOptions options;
  private final SnapshotCatalog catalog;
  private final Applier applier;
  private RaftScheduler.Timer nextLook;
  private boolean stopped;

  LogCompactor(MemberContext parts, SnapshotCatalog catalog, Applier applier) {
    this.parts = parts;
    this.options = parts.options().getSnapshots();
    this.catalog = catalog;
    this.applier = applier;
  }

  void stop() {
    stopped = true;
    if (nextLook != null) {
      nextLook.cancel();
    }
  }

  /** Compacts the log as far as allowed. */
  void cut() {
    long oldest = catalog.oldestKeptIndex();
    cut(oldest, true);
  }

  /**
   * Compacts the log up to a verified snapshot.
   *
   * @param retains whether to retain the entries that followers need, or soon may
   */
  void cut(long snapshotIndex, boolean retains) {
    LogView log = parts.core().log();
    if (stopped || snapshotIndex == 0) {
      return;
    }
    // A snapshot may include committed entries that are not yet durable in the local log.
    long end = Math.min(snapshotIndex, Math.min(parts.core().appliedIndex(), log.durableIndex()));
    // Later code may lack a conversion, so a member that is behind one gets a snapshot instead.
    long afterConversion = applier.convertedIndex(end) + 1;
    long first = retains ? Math.max(withMargin(end + 1), afterConversion) : end + 1;
    long forFollowers = retains ? forFollowers(first, afterConversion) : first;
    if (forFollowers < first) {
      lookAgain();
      first = forFollowers;
    }
    if (first > log.firstIndex()) {
      long wanted = first;
      parts.host().step(raft -> raft.snapshots().compact(wanted));
    }
  }

  private long withMargin(long first) {
    long byCount = first - Math.min(first - 1, options.getRetainEntries());
    long byBytes = applier.sizes().firstWithin(first - 1, options.getRetainBytes());
    return Math.max(byCount, byBytes);
  }

  private long forFollowers(long first, long neededMin) {
    long now = parts.scheduler().nanoTime();
    long needed = Math.max(parts.core().snapshots().retainFrom(now), neededMin);
    if (needed < first) {
      long byBytes =
          applier.sizes().firstWithin(first - 1, options.getRetainForFollowersBytesMax());
      needed = Math.max(needed, byBytes);
    }
    // A follower fetching a snapshot needs the entries after it, regardless of the limit, or it
    // would have to start over.
    needed = Math.min(needed, parts.core().snapshots().retainForInstalls(now));
    return Math.min(first, needed);
  }

  private void lookAgain() {
    if (nextLook == null) {
      nextLook =
          parts
              .scheduler()
              .schedule(
                  LOOK_NANOS,
                  () -> {
                    nextLook = null;
                    cut();
                  });
    }
  }
}
