package io.vertxraft.leveldb.impl.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.leveldb.impl.directory.FileCalls;
import io.vertxraft.leveldb.impl.directory.FileCalls.Kind;
import io.vertxraft.leveldb.impl.directory.FileCalls.OpenFile;
import io.vertxraft.leveldb.impl.directory.FileTrees;
import io.vertxraft.protocol.UnknownFormatException;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Reads and writes the manifest in a directory of a snapshot. */
public final class ManifestFile {
  private ManifestFile() {}

  /**
   * Reads the manifest of a snapshot or draft.
   *
   * @throws StorageException CORRUPT if it is missing or not intact
   * @throws UnknownFormatException if a later release has written it
   * @throws IOException if it cannot be read
   */
  public static SnapshotManifest read(FileCalls files, Path directory) throws IOException {
    Path file = SnapshotPaths.manifest(directory);
    Kind kind = files.kind(file);
    if (kind != Kind.FILE) {
      throw SnapshotErrors.corrupt(
          file, kind == Kind.NOTHING ? "it is missing" : "it is not a regular file");
    }
    try (OpenFile open = files.read(file)) {
      long bytes = open.bytes();
      if (bytes > SnapshotManifest.ENCODED_BYTES_MAX) {
        throw SnapshotErrors.corrupt(
            file,
            format(
                "it has %d bytes, more than the manifest limit of %d",
                bytes, SnapshotManifest.ENCODED_BYTES_MAX));
      }
      ByteBuffer content = ByteBuffer.allocate((int) bytes);
      FileTrees.read(open, content, 0);
      return SnapshotManifest.decode(Buffer.buffer(content.array()).slice(0, content.position()));
    } catch (UnknownFormatException e) {
      throw new UnknownFormatException(format("in '%s', %s", directory, e.getMessage()));
    } catch (IllegalArgumentException e) {
      throw SnapshotErrors.corrupt(file, e.getMessage());
    }
  }

  /**
   * Reads the manifest of a published snapshot and checks that it matches its location.
   *
   * @throws StorageException CORRUPT if it is missing, corrupt, or belongs to another snapshot
   */
  public static SnapshotManifest read(
      FileCalls files, Path directory, String clusterId, String groupId, long lastIndex)
      throws IOException {
    SnapshotManifest manifest = read(files, directory);
    if (!manifest.clusterId().equals(clusterId)
        || !manifest.groupId().equals(groupId)
        || manifest.lastIndex() != lastIndex) {
      throw SnapshotErrors.corrupt(
          SnapshotPaths.manifest(directory),
          format(
              "it is the manifest of index %d of group '%s' of cluster '%s'",
              manifest.lastIndex(), manifest.groupId(), manifest.clusterId()));
    }
    return manifest;
  }

  /** Writes and syncs a manifest, without syncing its directory. */
  static void write(FileCalls files, Path directory, SnapshotManifest manifest) throws IOException {
    Buffer encoded = manifest.encode();
    if (encoded.length() > SnapshotManifest.ENCODED_BYTES_MAX) {
      throw new StorageException(
          StorageException.Kind.IO_ERROR,
          format(
              "the manifest of a snapshot with %d files in '%s' has %d bytes, more than the"
                  + " limit of %d: write fewer and larger files",
              manifest.files().size(),
              directory,
              encoded.length(),
              SnapshotManifest.ENCODED_BYTES_MAX));
    }
    // Write to a temporary file first, so that a manifest is never seen incomplete.
    Path temporary = directory.resolve("manifest.tmp");
    FileTrees.delete(files, temporary);
    try (OpenFile open = files.create(temporary)) {
      FileTrees.write(open, temporary, encoded.getBytes());
      open.sync();
    }
    files.move(temporary, SnapshotPaths.manifest(directory));
  }
}
