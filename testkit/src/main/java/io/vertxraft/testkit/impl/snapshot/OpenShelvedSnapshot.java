package io.vertxraft.testkit.impl.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StoredSnapshot;
import io.vertxraft.testkit.impl.snapshot.SnapshotMedium.Step;

/** A snapshot that is open. */
final class OpenShelvedSnapshot implements StoredSnapshot {
  private final ShelvedSnapshots owner;
  private final SnapshotMedium medium;
  private final long lastIndex;
  private final SnapshotDirectory directory;
  private boolean open = true;

  OpenShelvedSnapshot(
      ShelvedSnapshots owner, SnapshotMedium medium, long lastIndex, SnapshotDirectory directory) {
    this.owner = owner;
    this.medium = medium;
    this.lastIndex = lastIndex;
    this.directory = directory;
  }

  @Override
  public SnapshotManifest manifest() {
    return directory.manifest();
  }

  @Override
  public Future<SnapshotChunk> read(String file, long offset, int bytesMax, boolean deflate) {
    return owner.call(
        () -> {
          String wrong = refuse(file, offset, bytesMax);
          if (wrong != null) {
            return Future.failedFuture(new IllegalArgumentException(wrong));
          }
          long bytes = Math.min(bytesMax, directory.bytes(file) - offset);
          return medium.carryOut(
              Step.READ,
              bytes,
              () -> {
                Buffer content = directory.read(file, offset, bytesMax);
                return deflate ? SnapshotChunk.deflate(content) : SnapshotChunk.of(content);
              });
        });
  }

  private String refuse(String file, long offset, int bytesMax) {
    if (!open) {
      return format("the snapshot at %d is closed", lastIndex);
    }
    if (manifest().file(file) == null) {
      return format("the snapshot at %d has no file '%s'", lastIndex, file);
    }
    if (offset < 0 || offset > directory.bytes(file) || bytesMax < 1) {
      return format(
          "file '%s' has %d bytes, not %d from %d", file, directory.bytes(file), bytesMax, offset);
    }
    return null;
  }

  @Override
  public Future<Void> close() {
    return owner.letGo(
        () -> {
          if (!open) {
            return Future.succeededFuture();
          }
          open = false;
          return owner.release(lastIndex);
        });
  }
}
