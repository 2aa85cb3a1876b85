package io.vertxraft.runtime.snapshot;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.StoredSnapshot;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDateTime;
import java.util.Iterator;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Encodes an open snapshot as a zip archive, one chunk at a time: the entry {@code manifest}, then
 * {@code files/NAME} in manifest order. Confined to the node's context, which is why the chunks are
 * small and not compressed.
 */
final class ArchiveWriter implements BackupStream.Source {
  private static final int CHUNK_BYTES = 64 * 1024;

  /** The manifest has the real time. A fixed one makes archives of one snapshot identical. */
  private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

  private final StoredSnapshot snapshot;
  private final Iterator<SnapshotFile> files;
  private final ByteArrayOutputStream encoded = new ByteArrayOutputStream();
  private final ZipOutputStream zip = new ZipOutputStream(encoded);
  private boolean begun;
  private boolean closed;

  /** The file being copied, or null between files. */
  private CheckedFile file;

  private interface ZipCall {
    void run() throws IOException;
  }

  ArchiveWriter(StoredSnapshot snapshot) {
    this.snapshot = snapshot;
    this.files = snapshot.manifest().files().iterator();
    zip.setLevel(Deflater.NO_COMPRESSION);
  }

  /** Returns whether the last bytes have been returned. */
  @Override
  public boolean isComplete() {
    return closed;
  }

  /** Returns the next bytes, which may be none. One call may be in flight at a time. */
  @Override
  public Future<Buffer> next() {
    return GuardedCalls.guarded(this::advance).map(advanced -> take());
  }

  private Future<Void> advance() {
    if (!begun) {
      begun = true;
      begin("manifest");
      write(snapshot.manifest().encode());
    } else if (file != null && !file.isAtEnd()) {
      return snapshot
          .read(file.name(), file.offset(), CHUNK_BYTES, false)
          .map(
              chunk -> {
                Buffer content = chunk.content();
                file.take(content);
                write(content);
                return null;
              });
    } else if (files.hasNext()) {
      file = new CheckedFile(files.next(), snapshot);
      begin("files/" + file.name());
    } else {
      closed = true;
      call(zip::close);
    }
    return Future.succeededFuture();
  }

  private void begin(String name) {
    ZipEntry entry = new ZipEntry(name);
    entry.setTimeLocal(ENTRY_TIME);
    call(() -> zip.putNextEntry(entry));
  }

  private void write(Buffer content) {
    call(() -> zip.write(content.getBytes()));
  }

  private Buffer take() {
    Buffer bytes = Buffer.buffer(encoded.toByteArray());
    encoded.reset();
    return bytes;
  }

  /** Releases the snapshot and the deflater's native memory. */
  @Override
  public void release() {
    call(zip::close);
    snapshot.close();
  }

  @Override
  public long lastIndex() {
    return snapshot.manifest().lastIndex();
  }

  @Override
  public long bytes() {
    return snapshot.manifest().bytes();
  }

  private static void call(ZipCall call) {
    try {
      call.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
