package io.vertxraft.runtime.snapshot;

import io.vertxraft.runtime.apply.LogSizes;
import io.vertxraft.runtime.context.GuardedCalls;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.Room;
import io.vertxraft.spi.StoredSnapshot;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Frees the disk space that {@link DiskPressure} asks for and that takes no new snapshot. It gives
 * up nothing before this process has read back and verified the newest snapshot, from which a
 * restart then continues. Confined to the node's context.
 */
final class SpaceReclaimer {
  /**
   * The time for a deletion to show in the measured space, and between two checks of an idle group.
   */
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The components whose data it deletes. */
  record Stores(SnapshotCatalog catalog, LogCompactor compactor, SnapshotServer server) {}

  private final MemberContext parts;
  private final Stores stores;
  private final SnapshotCatalog catalog;
  private final LogSizes sizes;
  private final Runnable checkAgain;
  private final BiConsumer<Long, Throwable> unreadable;
  private RaftScheduler.Timer timer;

  /** What it has given up, less the growth of the measured space since then. */
  private long freeingBytes;

  private long usableBytes;

  /**
   * The snapshots up to which it has freed space since the last pause, for each of the two steps.
   */
  private long reducedIndex;

  private long abandonedIndex;
  private boolean isVerifying;
  private boolean stopped;

  /**
   * Creates a reclaimer.
   *
   * @param checkAgain leads to another {@link #check}
   * @param unreadable receives the last index of a snapshot that proves unreadable, and the cause
   */
  SpaceReclaimer(
      MemberContext parts,
      Stores stores,
      LogSizes sizes,
      Runnable checkAgain,
      BiConsumer<Long, Throwable> unreadable) {
    this.parts = parts;
    this.stores = stores;
    this.catalog = stores.catalog();
    this.sizes = sizes;
    this.checkAgain = checkAgain;
    this.unreadable = unreadable;
  }

  void stop() {
    stopped = true;
    cancelCheck();
  }

  /**
   * Frees what the budget requires. Runs after every batch, so must be cheap without pressure.
   *
   * @param logBytes the size of the entries that were applied since the newest snapshot
   * @return whether the budget also requires a new snapshot
   */
  boolean check(long logBytes) {
    Room room = parts.storage().room();
    if (room.budget() == null || !pressure(room, logBytes).isPresent()) {
      return false;
    }
    long newest = catalog.newestIndex();
    if (newest > 0 && !catalog.isVerified(newest)) {
      verify(newest);
      return false;
    }
    if (reducedIndex != newest) {
      reducedIndex = newest;
      free(newest, false);
    }
    if (abandonedIndex != newest && pressure(room, logBytes).abandonsFollowers()) {
      abandonedIndex = newest;
      free(newest, true);
    }
    DiskPressure left = pressure(room, logBytes);
    if (left.needsSnapshot() || left.isWorthwhile(left.expendableBytes())) {
      checkLater();
    }
    return left.needsSnapshot();
  }

  /**
   * Returns whether a snapshot that only the options ask for would cost a follower its download.
   */
  boolean protectsDownload(Room room) {
    return room.budget() != null
        && room.budget().headroomBytes() < 0
        && stores.server().supersededBytes() > 0;
  }

  DiskPressure pressure(Room room, long logBytes) {
    freeingBytes = Math.max(0, freeingBytes - Math.max(0, room.usableBytes() - usableBytes));
    usableBytes = room.usableBytes();
    return new DiskPressure(room, catalog.newestBytes(), logBytes, expendableBytes(), freeingBytes);
  }

  private long expendableBytes() {
    return catalog.olderBytes()
        + stores.server().supersededBytes()
        + sizes.seenBetween(parts.core().log().firstIndex(), catalog.newestIndex());
  }

  private void free(long newest, boolean abandonsFollowers) {
    long before = expendableBytes();
    // A follower that is still downloading asks for a chunk more often than this.
    long chunkTimeoutMs = parts.options().getSnapshots().getChunkTimeoutMs();
    catalog.deleteBefore(newest).onFailure(cause -> checkLater());
    stores
        .server()
        .closeSuperseded(abandonsFollowers ? 0 : TimeUnit.MILLISECONDS.toNanos(chunkTimeoutMs));
    stores.compactor().cut(newest, !abandonsFollowers);
    long freed = before - expendableBytes();
    if (freed > 0) {
      freeingBytes += freed;
      cancelCheck();
      checkLater();
    }
  }

  private void verify(long index) {
    if (isVerifying) {
      return;
    }
    isVerifying = true;
    GuardedCalls.guarded(() -> parts.storage().snapshots().open(index))
        .compose(StoredSnapshot::close)
        .onComplete(
            done -> {
              isVerifying = false;
              if (stopped) {
                return;
              }
              if (done.succeeded()) {
                catalog.verified(index);
                checkAgain.run();
              } else if (SnapshotCatalog.isCorrupt(done.cause())) {
                unreadable.accept(index, done.cause());
              } else {
                checkLater();
              }
            });
  }

  private void cancelCheck() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  private void checkLater() {
    if (timer == null && !stopped) {
      timer = parts.scheduler().schedule(PAUSE_NANOS, this::pauseEnded);
    }
  }

  private void pauseEnded() {
    timer = null;
    freeingBytes = 0;
    reducedIndex = 0;
    abandonedIndex = 0;
    checkAgain.run();
  }
}
