package io.vertxraft.testkit.impl.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import io.vertxraft.testkit.impl.snapshot.SnapshotMedium.Step;
import io.vertxraft.testkit.impl.snapshot.SnapshotMedium.Work;
import java.util.Objects;
import java.util.function.Supplier;

/** A draft whose calls are executed sequentially. */
final class ShelvedDraft implements SnapshotDraft {
  private final ShelvedSnapshots owner;
  private final SnapshotShelf shelf;
  private final SnapshotMedium medium;
  private final SnapshotDirectory directory;
  private final long lastIndex;
  private Future<Void> last = Future.succeededFuture();
  private Throwable failure;
  private boolean ended;

  /** The snapshot that has this draft's name: its own, or one that was renamed first; or null. */
  private SnapshotDirectory named;

  ShelvedDraft(
      ShelvedSnapshots owner,
      SnapshotShelf shelf,
      SnapshotMedium medium,
      SnapshotDirectory directory,
      SnapshotManifest manifest) {
    this.owner = owner;
    this.shelf = shelf;
    this.medium = medium;
    this.directory = directory;
    this.lastIndex = manifest.lastIndex();
  }

  @Override
  public long bytes(String file) {
    return directory.bytes(file);
  }

  @Override
  public Future<Void> append(String file, SnapshotChunk chunk) {
    return inOrder(() -> appendNow(file, chunk));
  }

  private Future<Void> appendNow(String file, SnapshotChunk chunk) {
    Buffer content;
    try {
      content = chunk.content();
    } catch (IllegalArgumentException e) {
      return Future.failedFuture(
          new StorageException(Kind.CORRUPT, format("file '%s': %s", file, e.getMessage()), e));
    }
    try {
      directory.requireFits(file, content.length());
    } catch (IllegalArgumentException | StorageException e) {
      return Future.failedFuture(e);
    }
    return medium.carryOut(
        Step.APPEND,
        content.length(),
        new Work<>() {
          @Override
          public Void all() {
            directory.append(file, content);
            return null;
          }

          @Override
          public void part(long bytes) {
            directory.append(file, content.slice(0, (int) bytes));
          }
        });
  }

  @Override
  public Future<SnapshotManifest> publish() {
    return inOrder(
        () -> {
          owner.settleFailedRenames();
          return shelf.get(lastIndex) == null ? publishNow() : keepPublished();
        });
  }

  /** There is such a snapshot already. */
  private Future<SnapshotManifest> keepPublished() {
    shelf.drop(directory);
    ended = true;
    owner.keep(lastIndex);
    return verify(shelf.get(lastIndex));
  }

  private Future<SnapshotManifest> publishNow() {
    return medium
        .carryOut(Step.SYNC_FILES, directory.bytes(), new Sync())
        .compose(done -> step(Step.SYNC_MANIFEST, manifestBytes(), () -> {}))
        .compose(done -> step(Step.RENAME, 0, () -> shelf.rename(directory)))
        .compose(done -> owner.syncDirectory(() -> step(Step.SYNC_DIRECTORY, 0, this::settle)))
        .compose(done -> verify(named))
        .onSuccess(done -> shelf.verified())
        .onFailure(e -> withdraw());
  }

  /** Syncs all files, or only appears to if that fault is injected. */
  private final class Sync implements Work<Void> {
    @Override
    public Void all() {
      return sync(true);
    }

    @Override
    public Void seemingly() {
      return sync(false);
    }

    private Void sync(boolean really) {
      directory.markSynced(really);
      directory.complete();
      return null;
    }
  }

  private long manifestBytes() {
    return directory.manifest().encode().length();
  }

  private void settle() {
    shelf.settle(true);
    named = Objects.requireNonNullElse(shelf.get(lastIndex), directory);
    ended = true;
  }

  /** Withdraws a snapshot that turns out to be corrupt right after its publication. */
  private void withdraw() {
    if (named == directory) {
      shelf.remove(lastIndex);
    }
  }

  private Future<SnapshotManifest> verify(SnapshotDirectory published) {
    return medium.carryOut(
        Step.VERIFY,
        published.bytes(),
        () -> ShelvedSnapshots.verified(published, lastIndex).manifest());
  }

  private Future<Void> step(Step step, long bytes, Runnable change) {
    return medium.carryOut(
        step,
        bytes,
        () -> {
          change.run();
          return null;
        });
  }

  @Override
  public Future<Void> discard() {
    return end(true);
  }

  @Override
  public Future<Void> close() {
    return end(!directory.isReceived());
  }

  private Future<Void> end(boolean remove) {
    return owner.letGo(
        () ->
            last.transform(
                before -> {
                  if (ended || !remove) {
                    return Future.succeededFuture();
                  }
                  ended = true;
                  return step(Step.REMOVE, directory.bytes(), () -> shelf.drop(directory));
                }));
  }

  private <T> Future<T> inOrder(Supplier<Future<T>> operation) {
    return owner.call(
        () -> {
          Future<T> result =
              last.transform(
                  before -> failure == null ? operation.get() : Future.failedFuture(failure));
          last = result.onFailure(e -> failure = failure == null ? e : failure).mapEmpty();
          return result;
        });
  }
}
