package io.vertxraft.leveldb.impl.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.bytes.QuickChecksum;
import io.vertxraft.impl.layers.WorkingFiles;
import io.vertxraft.leveldb.impl.directory.FileTrees;
import io.vertxraft.leveldb.impl.snapshot.SnapshotThread.Lane;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StoredSnapshot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A pinned, published snapshot, which is verified before it can be read. A trusted layer is
 * verified by its first read instead.
 */
final class OpenSnapshot implements StoredSnapshot, QuickChecksum.Source {
  private final GroupSnapshots group;
  private final Lane lane;
  private final SnapshotManifest manifest;
  private final Path directory;
  private final Map<String, SnapshotFile> byName = new HashMap<>();
  private final OpenFiles open;
  private Future<Void> closed;
  private final Map<String, Long> quickChecksums = new ConcurrentHashMap<>();

  /** Confined to the snapshot thread. */
  private boolean released;

  /** The names of the layers that have not been read yet. Confined to the snapshot thread. */
  private final Set<String> unread = new HashSet<>();

  /** Wraps a snapshot that the caller has pinned in {@link PublishedSnapshots}. */
  OpenSnapshot(GroupSnapshots group, Lane lane, SnapshotManifest manifest) {
    this.group = group;
    this.lane = lane;
    this.manifest = manifest;
    this.directory = group.paths().snapshot(manifest.lastIndex());
    this.open = new OpenFiles(group.files()::read, file -> {});
    manifest.files().forEach(file -> byName.put(file.name(), file));
  }

  Lane lane() {
    return lane;
  }

  /** Verifies the whole snapshot, and unpins it if that fails. */
  Future<StoredSnapshot> verify() {
    Verification verification =
        new Verification(group.files(), directory, manifest)
            .knowing(group.registry().quickChecksums(manifest.lastIndex()))
            .skipping(file -> group.trusts(manifest, file) && unread.add(file.name()));
    SteppedTask<StoredSnapshot> work =
        new SteppedTask<>() {
          @Override
          public void failed(Throwable cause) throws IOException {
            try {
              verification.close();
            } finally {
              release();
            }
          }
        };
    work.repeat(verification::step);
    work.then(
        () -> {
          quickChecksums.putAll(verification.quickChecksums());
          group.registry().verified(manifest.lastIndex(), quickChecksums);
          group.thread().opened(open);
        });
    work.result(this);
    return group.submit(lane, "Opening a snapshot", work);
  }

  /** Returns whether this process has hashed a file. */
  boolean hasHashed(SnapshotFile file) {
    return quickChecksums.containsKey(file.name());
  }

  Path path(SnapshotFile file) {
    return SnapshotPaths.file(directory, file.name());
  }

  @Override
  public long quickChecksum(String file) {
    return quickChecksums.get(file);
  }

  @Override
  public SnapshotManifest manifest() {
    return manifest;
  }

  @Override
  public Future<SnapshotChunk> read(String file, long offset, int bytesMax, boolean deflate) {
    if (group.isClosed()) {
      return Future.failedFuture(group.closedFailure());
    }
    if (closed != null) {
      return Future.failedFuture(
          new IllegalStateException(
              format("the snapshot at index %d has been closed", manifest.lastIndex())));
    }
    SnapshotFile described = byName.get(file);
    if (described == null || offset < 0 || offset > described.bytes() || bytesMax < 1) {
      return Future.failedFuture(
          new IllegalArgumentException(
              format(
                  "%d bytes at %d of '%s' are not in the snapshot at index %d",
                  bytesMax, offset, file, manifest.lastIndex())));
    }
    FileCheck check =
        new FileCheck(group.files(), path(described), described).knowing(quickChecksums.get(file));
    SteppedTask<SnapshotChunk> work =
        new SteppedTask<>() {
          @Override
          public void failed(Throwable cause) throws IOException {
            if (WorkingFiles.isLayer(described) && SnapshotErrors.isCorrupt(cause)) {
              group.foundCorrupt(described, cause);
            }
            check.close();
          }
        };
    work.repeat(() -> !unread.contains(file) || verifyLayer(file, check));
    work.then(() -> work.result(readNow(described, offset, bytesMax, deflate)));
    return group.submit(lane, "Reading a snapshot", work);
  }

  private boolean verifyLayer(String file, FileCheck check) throws IOException {
    if (!check.step()) {
      return false;
    }
    unread.remove(file);
    quickChecksums.put(file, check.quick().value());
    return true;
  }

  private SnapshotChunk readNow(SnapshotFile file, long offset, int bytesMax, boolean deflate)
      throws IOException {
    Path path = path(file);
    ByteBuffer piece = ByteBuffer.allocate((int) Math.min(bytesMax, file.bytes() - offset));
    if (piece.hasRemaining()) {
      try {
        if (FileTrees.read(open.get(path), piece, offset) < piece.capacity()) {
          throw SnapshotErrors.corrupt(path, "it was truncated after it was verified");
        }
      } catch (FileSystemException e) {
        throw SnapshotErrors.unreadable(directory, e);
      }
    }
    Buffer data = Buffer.buffer(piece.array());
    return deflate ? SnapshotChunk.deflate(data) : SnapshotChunk.of(data);
  }

  @Override
  public Future<Void> close() {
    if (closed == null && group.isClosed()) {
      return Future.succeededFuture();
    }
    if (closed == null) {
      group.forget(this);
      closed = group.submit(lane, "Closing a snapshot", SteppedTask.once(this::release));
    }
    return closed;
  }

  /** Closes the files and unpins the snapshot. Runs on the snapshot thread. */
  void release() throws IOException {
    if (released) {
      return;
    }
    released = true;
    try {
      group.thread().close(open);
    } finally {
      group.release(manifest.lastIndex());
    }
  }
}
