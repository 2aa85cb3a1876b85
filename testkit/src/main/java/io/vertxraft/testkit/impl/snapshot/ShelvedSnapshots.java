package io.vertxraft.testkit.impl.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.SnapshotStorage;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import io.vertxraft.spi.StoredSnapshot;
import io.vertxraft.testkit.impl.snapshot.SnapshotMedium.Step;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** The snapshots on a {@link SnapshotShelf}, for as long as their group is open. */
public final class ShelvedSnapshots implements SnapshotStorage {
  private final SnapshotShelf shelf;
  private final SnapshotMedium medium;
  private final TreeMap<Long, Integer> readers = new TreeMap<>();
  private final Set<Long> doomed = new TreeSet<>();
  private int directorySyncs;

  /** The snapshots of a group that has just been opened. */
  public ShelvedSnapshots(SnapshotShelf shelf, SnapshotMedium medium) {
    this.shelf = shelf;
    this.medium = medium;
  }

  /** Removes the snapshots that were kept only for readers, when the group is closed gracefully. */
  public void closed() {
    doomed.forEach(shelf::remove);
    doomed.clear();
    readers.clear();
    shelf.dropSaving();
  }

  @Override
  public List<SnapshotManifest> list() {
    List<SnapshotManifest> list = shelf.list();
    list.removeIf(manifest -> doomed.contains(manifest.lastIndex()));
    return list;
  }

  @Override
  public Future<SnapshotDraft> save(SnapshotManifest head) {
    if (!head.files().isEmpty()) {
      return call(
          () ->
              Future.failedFuture(
                  new IllegalArgumentException(
                      "the manifest of a new snapshot must not list files")));
    }
    return call(
        () ->
            medium.carryOut(
                Step.BEGIN,
                0,
                () -> new ShelvedDraft(this, shelf, medium, shelf.beginSave(head), head)));
  }

  @Override
  public Future<SnapshotDraft> receive(SnapshotManifest manifest) {
    return call(
        () ->
            medium.carryOut(
                Step.BEGIN,
                0,
                () -> {
                  SnapshotDirectory begun = shelf.beginReceive(manifest);
                  if (begun.bytes() > 0) {
                    medium.resumed(begun.bytes());
                  }
                  return new ShelvedDraft(this, shelf, medium, begun, manifest);
                }));
  }

  @Override
  public Future<StoredSnapshot> open(long lastIndex) {
    return call(
        () -> {
          readers.merge(lastIndex, 1, Integer::sum);
          SnapshotDirectory there = doomed.contains(lastIndex) ? null : shelf.get(lastIndex);
          long bytes = there == null ? 0 : there.bytes();
          return medium
              .<StoredSnapshot>carryOut(
                  Step.VERIFY,
                  bytes,
                  () ->
                      new OpenShelvedSnapshot(this, medium, lastIndex, verified(there, lastIndex)))
              .recover(
                  e ->
                      release(lastIndex)
                          .transform(released -> Future.<StoredSnapshot>failedFuture(e)));
        });
  }

  static SnapshotDirectory verified(SnapshotDirectory directory, long lastIndex) {
    if (directory == null) {
      throw new StorageException(
          Kind.IO_ERROR,
          format("there is no snapshot at %d: list() returns the available snapshots", lastIndex));
    }
    directory.verify();
    return directory;
  }

  @Override
  public Future<Void> delete(long lastIndex) {
    return call(
        () -> {
          if (shelf.get(lastIndex) == null) {
            return Future.succeededFuture();
          }
          doomed.add(lastIndex);
          return readers.containsKey(lastIndex) ? Future.succeededFuture() : remove(lastIndex);
        });
  }

  /** Runs the fsync that makes a rename durable. */
  Future<Void> syncDirectory(Supplier<Future<Void>> sync) {
    directorySyncs++;
    return sync.get().andThen(done -> directorySyncs--);
  }

  /** Keeps or loses the renames whose fsync has failed, unless another fsync will cover them. */
  void settleFailedRenames() {
    if (shelf.isUnsure() && directorySyncs == 0) {
      shelf.settle(medium.keepsUnsure());
    }
  }

  /** Cancels the pending deletion of a snapshot that is published again. */
  void keep(long lastIndex) {
    doomed.remove(lastIndex);
  }

  /** Releases one reader's hold on a snapshot. */
  Future<Void> release(long lastIndex) {
    readers.computeIfPresent(lastIndex, (index, count) -> count == 1 ? null : count - 1);
    return doomed.contains(lastIndex) && !readers.containsKey(lastIndex)
        ? remove(lastIndex)
        : Future.succeededFuture();
  }

  private Future<Void> remove(long lastIndex) {
    SnapshotDirectory directory = shelf.get(lastIndex);
    return medium.carryOut(
        Step.REMOVE,
        directory == null ? 0 : directory.bytes(),
        () -> {
          if (doomed.contains(lastIndex) && !readers.containsKey(lastIndex)) {
            shelf.remove(lastIndex);
            doomed.remove(lastIndex);
          }
          return null;
        });
  }

  /**
   * Like {@link #call}, but succeeds if the group is closed, because closing releases everything.
   */
  Future<Void> letGo(Supplier<Future<Void>> operation) {
    return medium.call(() -> medium.refusal() == null ? operation.get() : Future.succeededFuture());
  }

  /** Runs an operation unless the medium rejects all calls. */
  <T> Future<T> call(Supplier<Future<T>> operation) {
    return medium.call(
        () -> {
          StorageException refusal = medium.refusal();
          return refusal == null ? operation.get() : Future.failedFuture(refusal);
        });
  }
}
