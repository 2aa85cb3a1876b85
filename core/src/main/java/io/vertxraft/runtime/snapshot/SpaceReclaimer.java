package io.vertxraft.runtime.snapshot;

import io.vertx.core.AsyncResult;
import io.vertxraft.runtime.apply.LogSizes;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.Room;
import io.vertxraft.spi.StoredSnapshot;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Deletes older snapshots and compacts the log when {@link DiskPressure} requires it. It deletes
 * nothing before this process has read back and verified the newest snapshot, because a restart
 * then depends on that snapshot alone. Confined to the node's context.
 */
final class SpaceReclaimer {
  /**
   * The time for a deletion to show in the measured space, and between two checks of an idle group.
   */
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The components whose data it deletes. */
  record Stores(SnapshotCatalog catalog, LogCompactor compactor, SnapshotServer server) {}

  /**
   * Alternates between {@code IDLE} and {@code VERIFYING}, until either becomes {@code STOPPED}.
   */
  private enum State {
    IDLE,
    /** The newest snapshot is being read back. */
    VERIFYING,
    STOPPED
  }

  /** The steps that free space, from the harmless one to the costly one. */
  private enum Step {
    /** Keeps the entries and the snapshots that followers are still fetching. */
    SPARE_FOLLOWERS,
    /** Deletes those too, so such a follower starts over with the newest snapshot. */
    ABANDON_FOLLOWERS
  }

  private final MemberContext parts;
  private final SnapshotCatalog catalog;
  private final LogCompactor compactor;
  private final SnapshotServer server;
  private final LogSizes sizes;
  private final Runnable checkAgain;
  private final BiConsumer<Long, Throwable> unreadable;
  private final FreedSpace freed = new FreedSpace();

  /** The snapshot index up to which each step has run since the last pause. */
  private final Map<Step, Long> doneUpTo = new EnumMap<>(Step.class);

  private State state = State.IDLE;

  /** The timer of the pause in progress, or null. */
  private RaftScheduler.Timer pause;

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
    this.catalog = stores.catalog();
    this.compactor = stores.compactor();
    this.server = stores.server();
    this.sizes = sizes;
    this.checkAgain = checkAgain;
    this.unreadable = unreadable;
  }

  void stop() {
    state = State.STOPPED;
    cancelPause();
  }

  /**
   * Frees what the budget requires. Runs after every batch, so must be cheap without pressure.
   *
   * @param logBytes the size of the entries that were applied since the newest snapshot
   * @return whether the budget also requires a new snapshot
   */
  boolean check(long logBytes) {
    Room room = parts.storage().room();
    if (room.budget() == null) {
      return false;
    }
    observe(room);
    if (catalog.keepsFallback() || !pressure(room, logBytes).isPresent()) {
      return false;
    }
    long newest = catalog.newestIndex();
    if (newest > 0 && !catalog.isVerified(newest)) {
      verify(newest);
      return false;
    }

    runOnce(Step.SPARE_FOLLOWERS, newest);
    if (pressure(room, logBytes).abandonsFollowers()) {
      runOnce(Step.ABANDON_FOLLOWERS, newest);
    }

    DiskPressure left = pressure(room, logBytes);
    if (left.needsSnapshot() || left.isWorthwhile(left.expendableBytes())) {
      checkAfterPause();
    }
    return left.needsSnapshot();
  }

  /** Deletes what precedes the newest snapshot, because a write of many files lacks space. */
  void freeExpendable() {
    long newest = catalog.newestIndex();
    if (newest == 0 || catalog.keepsFallback()) {
      return;
    }
    if (catalog.isVerified(newest)) {
      runOnce(Step.SPARE_FOLLOWERS, newest);
    } else {
      verify(newest);
    }
  }

  /** Takes note of a measurement of the disk. Call it before {@link #pressure}. */
  void observe(Room room) {
    freed.observe(room.usableBytes());
  }

  /** Returns what the budget requires of this group now. */
  DiskPressure pressure(Room room, long logBytes) {
    return new DiskPressure(
        room,
        catalog.ownBytes(),
        logBytes + catalog.replacedBytes(),
        expendableBytes(),
        freed.pendingBytes());
  }

  /**
   * Returns whether a snapshot that only the options ask for would cost a follower its download.
   */
  boolean protectsDownload(Room room) {
    return room.budget() != null
        && room.budget().headroomBytes() < 0
        && server.supersededBytes() > 0;
  }

  /** Returns the size of all that precedes the newest snapshot. */
  private long expendableBytes() {
    return catalog.olderBytes()
        + server.supersededBytes()
        + sizes.seenBetween(parts.core().log().firstIndex(), catalog.newestIndex());
  }

  /** Runs a step, unless it has run for this snapshot since the last pause. */
  private void runOnce(Step step, long snapshotIndex) {
    if (doneUpTo.getOrDefault(step, 0L) == snapshotIndex) {
      return;
    }
    doneUpTo.put(step, snapshotIndex);

    long before = expendableBytes();
    deleteBefore(snapshotIndex, step);
    long deletedBytes = before - expendableBytes();
    if (deletedBytes > 0) {
      freed.add(deletedBytes);
      // This deletion gets a whole pause to show.
      cancelPause();
      checkAfterPause();
    }
  }

  private void deleteBefore(long snapshotIndex, Step step) {
    boolean sparesFollowers = step == Step.SPARE_FOLLOWERS;
    // A follower that is still downloading asks for a chunk more often than this.
    long chunkTimeoutNanos =
        TimeUnit.MILLISECONDS.toNanos(parts.options().getSnapshots().getChunkTimeoutMs());
    catalog.deleteBefore(snapshotIndex).onFailure(cause -> checkAfterPause());
    server.closeSuperseded(sparesFollowers ? chunkTimeoutNanos : 0);
    compactor.cut(snapshotIndex, sparesFollowers);
  }

  /** Opens a snapshot, which verifies its checksums. */
  private void verify(long index) {
    if (state != State.IDLE) {
      return;
    }
    state = State.VERIFYING;
    GuardedCalls.guarded(() -> parts.storage().snapshots().open(index))
        .compose(StoredSnapshot::close)
        .onComplete(outcome -> verificationEnded(index, outcome));
  }

  private void verificationEnded(long index, AsyncResult<?> outcome) {
    if (state == State.STOPPED) {
      return;
    }
    state = State.IDLE;
    if (outcome.succeeded()) {
      catalog.verified(index);
      checkAgain.run();
    } else if (SnapshotCatalog.isCorrupt(outcome.cause())) {
      unreadable.accept(index, outcome.cause());
    } else {
      checkAfterPause();
    }
  }

  private void checkAfterPause() {
    if (pause == null && state != State.STOPPED) {
      pause = parts.scheduler().schedule(PAUSE_NANOS, this::pauseEnded);
    }
  }

  private void cancelPause() {
    if (pause != null) {
      pause.cancel();
      pause = null;
    }
  }

  private void pauseEnded() {
    pause = null;
    freed.reset();
    doneUpTo.clear();
    checkAgain.run();
  }
}
