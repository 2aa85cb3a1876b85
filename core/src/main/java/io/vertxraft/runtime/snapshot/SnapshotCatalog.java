package io.vertxraft.runtime.snapshot;

import io.vertx.core.Future;
import io.vertxraft.impl.layers.WorkingFiles;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.SnapshotStorage;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StoredSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Tracks a member's snapshots and which of them are usable. Confined to the node's context.
 *
 * <p>An unreadable snapshot is not deleted immediately, because the error may be transient and
 * there may be no better snapshot. It is deleted once a newer one exists.
 */
final class SnapshotCatalog {
  private final SnapshotStorage storage;
  private final int kept;
  private final Set<Long> unreadable = new TreeSet<>();

  /** Snapshots being published, which the storage may list although they are not yet verified. */
  private final Set<Long> publishing = new TreeSet<>();

  private List<SnapshotManifest> readable = List.of();
  private long newestBytes;
  private long olderBytes;

  private Optional<WorkingFiles> working = Optional.empty();
  private long ownBytes;

  /** The hashes of the newest snapshot's layers, if snapshots share them. */
  private Set<String> sharedLayers = Set.of();

  /** The snapshot that this process has last read back and verified. */
  private long verifiedIndex;

  private boolean keepsFallback;

  /** Snapshots that end before this index may hold a state that has diverged. */
  private long repairedIndex;

  /**
   * Creates a catalog of the snapshots that the storage lists.
   *
   * @param kept the number of snapshots to retain
   * @param unreadable the last indexes of the snapshots known to be unusable
   */
  SnapshotCatalog(SnapshotStorage storage, int kept, Set<Long> unreadable) {
    this.storage = storage;
    this.kept = kept;
    this.unreadable.addAll(unreadable);
    look();
  }

  private void look() {
    List<SnapshotManifest> found = new ArrayList<>(storage.list());
    unreadable.removeIf(index -> found.stream().noneMatch(m -> m.lastIndex() == index));
    found.removeIf(
        manifest ->
            manifest.lastIndex() < repairedIndex
                || unreadable.contains(manifest.lastIndex())
                || publishing.contains(manifest.lastIndex()));
    long before = newestIndex();
    readable = List.copyOf(found);
    newestBytes = found.isEmpty() ? 0 : found.get(0).bytes();
    if (newestIndex() != before) {
      measureNewest();
    } else {
      measureOlder();
    }
  }

  /** Counts the files that snapshots share with a state only once. */
  void shareWith(WorkingFiles files) {
    working = Optional.of(files);
    keepsFallback = !readable.isEmpty() && WorkingFiles.layerBytes(newest()) > 0;
  }

  /**
   * Returns whether no snapshot or entry may be deleted, because the layers of the start are not
   * verified yet. Opening a snapshot does not read them, and later snapshots link them unread.
   */
  boolean keepsFallback() {
    return keepsFallback;
  }

  void releaseFallback() {
    keepsFallback = false;
  }

  /** Measures the newest snapshot against the state that has just been saved as it, or loaded. */
  void measureNewest() {
    ownBytes = unsharedBytes();
    sharedLayers = ownBytes == newestBytes ? Set.of() : layersOf(newest());
    measureOlder();
  }

  private long unsharedBytes() {
    return working.isEmpty() || readable.isEmpty()
        ? newestBytes
        : working.get().unsharedBytes(newest());
  }

  private static Set<String> layersOf(SnapshotManifest snapshot) {
    return snapshot.files().stream()
        .filter(WorkingFiles::isLayer)
        .map(SnapshotFile::sha256)
        .collect(Collectors.toSet());
  }

  private void measureOlder() {
    olderBytes = 0;
    for (int i = 1; i < readable.size(); i++) {
      // A layer belongs to consecutive snapshots.
      olderBytes +=
          WorkingFiles.bytesBeyond(
              sharedLayers.isEmpty() ? Set.of() : layersOf(readable.get(i - 1)), readable.get(i));
    }
  }

  /** Returns the part of a snapshot that the newest does not share. */
  long bytesBeyondNewest(SnapshotManifest snapshot) {
    return WorkingFiles.bytesBeyond(sharedLayers, snapshot);
  }

  /** Returns what it took to write the newest snapshot, which excludes the state's own files. */
  long ownBytes() {
    return ownBytes;
  }

  /** Returns the size of the files that the state has replaced since the newest snapshot. */
  long replacedBytes() {
    return Math.max(0, unsharedBytes() - ownBytes);
  }

  /** Returns the usable snapshots, newest first. */
  List<SnapshotManifest> readable() {
    return readable;
  }

  /** Returns the newest usable snapshot, or null. */
  SnapshotManifest newest() {
    return readable.isEmpty() ? null : readable.get(0);
  }

  /** Returns the last index of the newest usable snapshot, or 0. */
  long newestIndex() {
    return readable.isEmpty() ? 0 : readable.get(0).lastIndex();
  }

  /** Returns the size of the newest usable snapshot, or 0; in constant time. */
  long newestBytes() {
    return newestBytes;
  }

  /** Returns what deleting the other usable snapshots frees; in constant time. */
  long olderBytes() {
    return olderBytes;
  }

  /** Records that a snapshot has been read back and verified. */
  void verified(long lastIndex) {
    verifiedIndex = lastIndex;
  }

  boolean isVerified(long lastIndex) {
    return verifiedIndex == lastIndex;
  }

  /** Returns the last index of the oldest retained snapshot, or 0 if there are fewer than two. */
  long oldestKeptIndex() {
    int count = Math.min(kept, readable.size());
    return count < 2 ? 0 : readable.get(count - 1).lastIndex();
  }

  /** Excludes a snapshot from use until it is reported as {@linkplain #published published}. */
  void publishing(long lastIndex) {
    publishing.add(lastIndex);
    look();
  }

  /** Records that a snapshot is published and verified. */
  void published(long lastIndex) {
    publishing.remove(lastIndex);
    unreadable.remove(lastIndex);
    verified(lastIndex);
    look();
  }

  /**
   * Records a failed publication. Anything it left in storage is unverified and is treated as
   * unreadable, unless another attempt has succeeded.
   */
  void notPublished(long lastIndex) {
    if (publishing.remove(lastIndex)) {
      unreadable.add(lastIndex);
      look();
    }
  }

  /** Marks a snapshot as unreadable, and returns whether it was usable until now. */
  boolean foundUnreadable(long lastIndex) {
    boolean news = readable.stream().anyMatch(manifest -> manifest.lastIndex() == lastIndex);
    unreadable.add(lastIndex);
    look();
    return news;
  }

  /**
   * Prepares for a new snapshot with the same last index as an unreadable one. The old one is
   * deleted only if it is corrupt. Otherwise it may be intact and the only one that the log
   * continues from, and publishing the new snapshot verifies it instead.
   */
  Future<Void> clear(long lastIndex) {
    if (!unreadable.contains(lastIndex)) {
      return Future.succeededFuture();
    }
    return GuardedCalls.guarded(() -> storage.open(lastIndex))
        .compose(
            StoredSnapshot::close,
            cause -> isCorrupt(cause) ? lookAfter(delete(lastIndex)) : Future.succeededFuture());
  }

  static boolean isFull(Throwable cause) {
    return cause instanceof StorageException e && e.kind() == StorageException.Kind.DISK_FULL;
  }

  static boolean isCorrupt(Throwable cause) {
    return cause instanceof StorageException e && e.kind() == StorageException.Kind.CORRUPT;
  }

  /**
   * Deletes the snapshots that exceed the retention count, are unreadable, precede a repair, or are
   * not continued by the log. The newest usable one is always kept, and so is an unreadable one
   * that is being published again.
   *
   * @param firstIndex the first index of the log
   */
  Future<Void> deleteOld(long firstIndex) {
    List<Future<Void>> deletions = new ArrayList<>();
    for (int i = 1; i < readable.size(); i++) {
      long lastIndex = readable.get(i).lastIndex();
      if (i >= kept || lastIndex + 1 < firstIndex) {
        deletions.add(delete(lastIndex));
      }
    }
    if (!readable.isEmpty()) {
      unreadable.stream()
          .filter(lastIndex -> !publishing.contains(lastIndex))
          .forEach(lastIndex -> deletions.add(delete(lastIndex)));
      storage.list().stream()
          .filter(manifest -> manifest.lastIndex() < repairedIndex)
          .forEach(manifest -> deletions.add(delete(manifest.lastIndex())));
    }
    return deletions.isEmpty()
        ? Future.succeededFuture()
        : lookAfter(Future.join(deletions).mapEmpty());
  }

  /** Deletes the snapshots that end before an index. */
  Future<Void> deleteBefore(long lastIndex) {
    List<Future<Void>> deletions =
        storage.list().stream()
            .map(SnapshotManifest::lastIndex)
            .filter(older -> older < lastIndex)
            .map(this::delete)
            .toList();
    return deletions.isEmpty()
        ? Future.succeededFuture()
        : lookAfter(Future.join(deletions).mapEmpty());
  }

  /** Stops relying on the snapshots from before a repair; {@link #deleteOld} deletes them. */
  void repairedAt(long index) {
    repairedIndex = index;
    look();
  }

  private Future<Void> delete(long lastIndex) {
    return GuardedCalls.guarded(() -> storage.delete(lastIndex));
  }

  private Future<Void> lookAfter(Future<Void> deletion) {
    look();
    return deletion.onComplete(done -> look());
  }
}
