package io.vertxraft.impl.memory;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.SnapshotStorage;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import io.vertxraft.spi.StoredSnapshot;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/** The snapshots of an open group. A reader keeps a deleted snapshot alive by its reference. */
final class MemorySnapshots implements SnapshotStorage {
  /** Runs operations under the storage's lock. */
  interface Calls {
    /**
     * Runs an operation, and completes on the group's context.
     *
     * @param needsOpen whether the call fails in a closed group, or succeeds without effect
     */
    <T> Future<T> call(boolean needsOpen, Supplier<T> operation);
  }

  /** The data that survives closing the group. */
  static final class Files {
    private final NavigableMap<Long, Snapshot> published = new ConcurrentSkipListMap<>();

    /** The unfinished download, or null. */
    private Snapshot received;
  }

  /** A manifest and the files so far, which do not change once it is published. */
  private record Snapshot(SnapshotManifest manifest, Map<String, Buffer> content) {}

  private final Files files;
  private final Calls calls;

  MemorySnapshots(Files files, Calls calls) {
    this.files = files;
    this.calls = calls;
  }

  @Override
  public List<SnapshotManifest> list() {
    List<SnapshotManifest> list = new ArrayList<>();
    files.published.descendingMap().values().forEach(snapshot -> list.add(snapshot.manifest()));
    return list;
  }

  @Override
  public Future<SnapshotDraft> save(SnapshotManifest head) {
    return calls.call(
        true,
        () -> {
          if (!head.files().isEmpty()) {
            throw new IllegalArgumentException(
                "the manifest of a new snapshot must not list files");
          }
          return new Draft(new Snapshot(head, new LinkedHashMap<>()), false);
        });
  }

  @Override
  public Future<SnapshotDraft> receive(SnapshotManifest manifest) {
    return calls.call(
        true,
        () -> {
          Snapshot download = new Snapshot(manifest, new LinkedHashMap<>());
          for (SnapshotFile file : manifest.files()) {
            Buffer present = present(file);
            if (present != null) {
              download.content().put(file.name(), present.copy());
            }
          }
          files.received = download;
          return new Draft(download, true);
        });
  }

  /** Returns a file's content or its beginning if it need not be downloaded, otherwise null. */
  private Buffer present(SnapshotFile file) {
    if (file.bytes() == 0) {
      return Buffer.buffer();
    }
    for (Snapshot snapshot : files.published.values()) {
      for (SnapshotFile other : snapshot.manifest().files()) {
        if (other.bytes() == file.bytes() && other.sha256().equals(file.sha256())) {
          return snapshot.content().get(other.name());
        }
      }
    }
    Snapshot earlier = files.received;
    return earlier != null && file.equals(earlier.manifest().file(file.name()))
        ? earlier.content().get(file.name())
        : null;
  }

  @Override
  public Future<StoredSnapshot> open(long lastIndex) {
    return calls.call(
        true,
        () -> {
          Snapshot snapshot = files.published.get(lastIndex);
          if (snapshot == null) {
            throw new StorageException(
                Kind.IO_ERROR,
                format(
                    "there is no snapshot at %d: list() returns the available snapshots",
                    lastIndex));
          }
          return new Reader(snapshot);
        });
  }

  @Override
  public Future<Void> delete(long lastIndex) {
    return run(true, () -> files.published.remove(lastIndex));
  }

  private Future<Void> run(boolean needsOpen, Runnable operation) {
    return calls.call(
        needsOpen,
        () -> {
          operation.run();
          return null;
        });
  }

  private static SnapshotFile describe(String name, Buffer content) {
    return new SnapshotFile(name, content.length(), Digests.sha256Hex(content.getBytes()));
  }

  private static SnapshotFile listed(SnapshotManifest manifest, String name) {
    SnapshotFile file = manifest.file(name);
    if (file == null) {
      throw new IllegalArgumentException(
          format("the snapshot at %d has no file '%s'", manifest.lastIndex(), name));
    }
    return file;
  }

  private final class Draft implements SnapshotDraft {
    private final Snapshot snapshot;
    private final boolean isReceived;

    /** The first failure, which all later writes repeat; null if there was none. */
    private RuntimeException failure;

    Draft(Snapshot snapshot, boolean isReceived) {
      this.snapshot = snapshot;
      this.isReceived = isReceived;
    }

    @Override
    public long bytes(String file) {
      Buffer content = snapshot.content().get(file);
      return content == null ? 0 : content.length();
    }

    @Override
    public Future<Void> append(String file, SnapshotChunk chunk) {
      return write(() -> appendNow(file, chunk)).mapEmpty();
    }

    private Buffer appendNow(String name, SnapshotChunk chunk) {
      Buffer data;
      try {
        data = chunk.content();
      } catch (IllegalArgumentException e) {
        throw new StorageException(Kind.CORRUPT, format("file '%s': %s", name, e.getMessage()), e);
      }
      SnapshotFile wanted = isReceived ? listed(snapshot.manifest(), name) : null;
      if (wanted == null) {
        SnapshotFile.requireName(name);
      } else if (bytes(name) + data.length() > wanted.bytes()) {
        throw corrupt(name, format("is longer than its %d bytes", wanted.bytes()));
      }
      Buffer file = snapshot.content().computeIfAbsent(name, created -> Buffer.buffer());
      file.appendBuffer(data);
      if (wanted != null
          && file.length() == wanted.bytes()
          && !describe(name, file).equals(wanted)) {
        snapshot.content().remove(name);
        throw corrupt(name, "does not match its manifest");
      }
      return file;
    }

    @Override
    public Future<SnapshotManifest> publish() {
      return write(
          () -> {
            Snapshot published =
                files.published.computeIfAbsent(
                    snapshot.manifest().lastIndex(),
                    index -> new Snapshot(completeManifest(), snapshot.content()));
            drop();
            return published.manifest();
          });
    }

    private SnapshotManifest completeManifest() {
      if (isReceived) {
        // Each file was verified when it reached its length.
        for (SnapshotFile file : snapshot.manifest().files()) {
          if (bytes(file.name()) != file.bytes()) {
            throw corrupt(file.name(), "does not match its manifest");
          }
        }
        return snapshot.manifest();
      }
      List<SnapshotFile> list = new ArrayList<>();
      snapshot.content().forEach((name, content) -> list.add(describe(name, content)));
      return snapshot.manifest().withFiles(list);
    }

    private <T> Future<T> write(Supplier<T> operation) {
      return calls.call(
          true,
          () -> {
            if (failure != null) {
              throw failure;
            }
            try {
              return operation.get();
            } catch (StorageException | IllegalArgumentException e) {
              failure = e;
              throw e;
            }
          });
    }

    private StorageException corrupt(String name, String what) {
      return new StorageException(
          Kind.CORRUPT,
          format("snapshot at %d: file '%s' %s", snapshot.manifest().lastIndex(), name, what));
    }

    @Override
    public Future<Void> discard() {
      return run(false, this::drop);
    }

    @SuppressWarnings("ReferenceEquality") // A later download may have equal content.
    private void drop() {
      if (files.received == snapshot) {
        files.received = null;
      }
    }

    @Override
    public Future<Void> close() {
      return run(false, () -> {});
    }
  }

  private final class Reader implements StoredSnapshot {
    private final Snapshot snapshot;
    private boolean open = true;

    Reader(Snapshot snapshot) {
      this.snapshot = snapshot;
    }

    @Override
    public SnapshotManifest manifest() {
      return snapshot.manifest();
    }

    @Override
    public Future<SnapshotChunk> read(String file, long offset, int bytesMax, boolean deflate) {
      return calls.call(
          true,
          () -> {
            if (!open) {
              throw new IllegalArgumentException(
                  format("the snapshot at %d is closed", manifest().lastIndex()));
            }
            long length = listed(manifest(), file).bytes();
            if (offset < 0 || offset > length || bytesMax < 1) {
              throw new IllegalArgumentException(
                  format("file '%s' has %d bytes, not %d from %d", file, length, bytesMax, offset));
            }
            int end = (int) Math.min(length, offset + bytesMax);
            Buffer data = snapshot.content().get(file).getBuffer((int) offset, end);
            return deflate ? SnapshotChunk.deflate(data) : SnapshotChunk.of(data);
          });
    }

    @Override
    public Future<Void> close() {
      return run(false, () -> open = false);
    }
  }
}
