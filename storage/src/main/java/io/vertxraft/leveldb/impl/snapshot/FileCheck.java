package io.vertxraft.leveldb.impl.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.bytes.QuickChecksum;
import io.vertxraft.leveldb.impl.directory.FileCalls;
import io.vertxraft.spi.SnapshotFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Compares one file with its description, in steps. */
final class FileCheck implements Closeable {
  private final FileCalls files;
  private final Path path;
  private final SnapshotFile file;
  private final FileHash.Sink sink;

  /** The quick checksum of content that has matched the hash; null if there is none. */
  private Long known;

  private FileHash hash;

  /** Creates a check that passes the content to {@code sink}, without reading anything. */
  FileCheck(FileCalls files, Path path, SnapshotFile file, FileHash.Sink sink) {
    this.files = files;
    this.path = path;
    this.file = file;
    this.sink = sink;
  }

  FileCheck(FileCalls files, Path path, SnapshotFile file) {
    this(files, path, file, piece -> {});
  }

  /** Recognizes the content by a quick checksum instead of the hash, unless that is null. */
  FileCheck knowing(Long checksum) {
    known = checksum;
    return this;
  }

  /** Returns the quick checksum, once the file is verified. */
  QuickChecksum quick() {
    return hash.quick();
  }

  /** Checks only the length, in one step. */
  void requireLength() throws IOException {
    try (this) {
      step();
    }
  }

  /**
   * Opens the file, or verifies its next chunk.
   *
   * @return true if the file is intact; it is then closed
   * @throws StorageException CORRUPT, naming the file, the problem and the remedy
   */
  boolean step() throws IOException {
    try {
      if (hash == null) {
        begin();
        return false;
      }
      if (!hash.step()) {
        return false;
      }
      close();
    } catch (NoSuchFileException e) {
      throw SnapshotErrors.corrupt(path, "it is missing");
    } catch (FileSystemException e) {
      throw SnapshotErrors.unreadable(path, e);
    }
    requireContent();
    return true;
  }

  private void begin() throws IOException {
    hash = new FileHash(files, path, sink);
    if (known != null) {
      hash.onlyQuick();
    }
    if (hash.bytes() != file.bytes()) {
      throw SnapshotErrors.corrupt(
          path, format("it has %d bytes, the manifest says %d", hash.bytes(), file.bytes()));
    }
  }

  private void requireContent() {
    String sha256 = known == null ? hash.sha256Hex() : file.sha256();
    if (known != null && known != hash.quick().value()) {
      throw SnapshotErrors.corrupt(path, "its content has changed since it was hashed");
    } else if (!sha256.equals(file.sha256())) {
      throw SnapshotErrors.corrupt(
          path,
          format("its content has the SHA-256 %s, the manifest says %s", sha256, file.sha256()));
    }
  }

  /** Idempotent. */
  @Override
  public void close() throws IOException {
    if (hash != null) {
      hash.close();
    }
  }
}
