package io.vertxraft.runtime.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.impl.layers.WorkingFiles;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.StoredSnapshot;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Deletes the entries, snapshots and working files of one member that precede an index, once a
 * verified snapshot has replaced them. Confined to the node's context.
 */
final class ReplicaPurge {
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** How long it waits while no snapshot is saved, fetched or loaded, and no entry is applied. */
  private static final long PATIENCE_SECONDS = 60;

  private final MemberContext parts;
  private final SnapshotExecutor snapshots;
  private final SpaceReclaimer.Stores stores;
  private final long index;
  private final Promise<Void> ended = Promise.promise();

  /** The working files of the state as of {@link #snapshotIndex}. */
  private final Set<String> suspects = new HashSet<>();

  /** The minimum last index of the snapshot; 0 until {@link #index} is applied. */
  private long snapshotIndex;

  private long seenIndex;
  private long waitedNanos;

  ReplicaPurge(
      MemberContext parts, SnapshotExecutor snapshots, SpaceReclaimer.Stores stores, long index) {
    this.parts = parts;
    this.snapshots = snapshots;
    this.stores = stores;
    this.index = index;
  }

  Future<Void> run() {
    attempt();
    return ended.future();
  }

  private void attempt() {
    GuardedCalls.guarded(this::advance).onComplete(this::attempted, ended::fail);
  }

  private void attempted(Optional<String> awaited) {
    long applied = Math.min(index, parts.core().appliedIndex());
    waitedNanos += applied > seenIndex || snapshots.isBusy() ? 0 : PAUSE_NANOS;
    seenIndex = applied;
    if (awaited.isEmpty()) {
      ended.complete();
    } else if (waitedNanos < TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS)) {
      parts.scheduler().schedule(PAUSE_NANOS, this::attempt);
    } else {
      ended.fail(format("it has waited %d s for %s", PATIENCE_SECONDS, awaited.get()));
    }
  }

  /** Does what is possible now, and returns what is still awaited. */
  private Future<Optional<String>> advance() {
    snapshots.requireSaves();
    long applied = parts.core().appliedIndex();
    if (applied < index) {
      return awaits("entry " + index + " to be applied");
    }
    if (snapshotIndex == 0) {
      snapshotIndex = applied;
      suspects.addAll(workingFiles());
      snapshots.saveForPurge(snapshotIndex);
    }
    SnapshotCatalog catalog = stores.catalog();
    long newest = catalog.newestIndex();
    if (newest < snapshotIndex) {
      return awaits(
          parts.core().witnesses().safeIndex() < snapshotIndex
              ? "a member with data, which is down or lacks entries that this witness keeps"
              : "a snapshot, which fails or has no disk space");
    }
    if (catalog.keepsFallback()) {
      return awaits("the verification of its layers, which follows a start");
    }
    if (!catalog.isVerified(newest)) {
      return parts
          .storage()
          .snapshots()
          .open(newest)
          .compose(StoredSnapshot::close)
          .onSuccess(closed -> catalog.verified(newest))
          .compose(closed -> advance());
    }
    if (parts.core().snapshots().retainFrom(parts.scheduler().nanoTime()) <= index) {
      return awaits("a follower that needs the earlier entries");
    }
    return deleteEarlier();
  }

  private Future<Optional<String>> deleteEarlier() {
    // A file that the state had before the snapshot, and that the snapshot lacks, is obsolete.
    suspects.retainAll(workingFiles());
    stores.catalog().newest().files().stream().map(SnapshotFile::sha256).forEach(suspects::remove);
    if (!suspects.isEmpty()) {
      return awaits("a query that reads earlier layers");
    }
    Future<Void> deleted = stores.catalog().deleteBefore(index);
    stores.server().closeSuperseded(0);
    stores.compactor().cut(index, false);
    return deleted
        .compose(done -> parts.storage().purge(index))
        .compose(
            isDone ->
                isDone && parts.events().history().purge()
                    ? Future.succeededFuture(Optional.empty())
                    : awaits(
                        "the deletion of earlier snapshots and entries, which a backup may use"));
  }

  private Set<String> workingFiles() {
    return WorkingFiles.of(parts.storage()).map(WorkingFiles::checksums).orElse(Set.of());
  }

  private static Future<Optional<String>> awaits(String what) {
    return Future.succeededFuture(Optional.of(what));
  }
}
