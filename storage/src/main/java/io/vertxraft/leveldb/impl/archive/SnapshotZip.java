package io.vertxraft.leveldb.impl.archive;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.files.FileModes;
import io.vertxraft.leveldb.impl.directory.DataDirectory;
import io.vertxraft.leveldb.impl.directory.FileCalls;
import io.vertxraft.leveldb.impl.snapshot.FileHash;
import io.vertxraft.leveldb.impl.snapshot.FileNames;
import io.vertxraft.leveldb.impl.snapshot.ReadProgress;
import io.vertxraft.leveldb.impl.snapshot.SnapshotPaths;
import io.vertxraft.leveldb.impl.snapshot.Verification;
import io.vertxraft.protocol.UnknownFormatException;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.Set;
import java.util.function.Consumer;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * Reads and writes the format of {@link io.vertxraft.leveldb.SnapshotArchive}.
 *
 * <p>The archive is read as a stream. Entry names are only compared with the manifest and never
 * used as paths, and no entry is read beyond the length that the manifest states.
 */
public final class SnapshotZip {
  /** Receives the content of an archive as it is read. An exception aborts the reading. */
  public interface Sink {
    /** Receives the manifest, before any file. */
    void manifest(SnapshotManifest manifest) throws IOException;

    /** Receives a chunk of a file. An empty file has one empty chunk. */
    void write(SnapshotFile file, Buffer piece) throws IOException;
  }

  /** Discards the content. */
  public static final Sink NOWHERE = manifests(manifest -> {});

  private static final int PIECE_BYTES = 1024 * 1024;

  private SnapshotZip() {}

  /** Returns a sink that passes on only the manifest. The reader verifies the files. */
  static Sink manifests(Consumer<SnapshotManifest> receiver) {
    return new Sink() {
      @Override
      public void manifest(SnapshotManifest manifest) {
        receiver.accept(manifest);
      }

      @Override
      public void write(SnapshotFile file, Buffer piece) {
        // Only the checksum matters.
      }
    };
  }

  /** Reads and verifies an archive. */
  public static SnapshotManifest read(Path archive, Sink sink) throws IOException {
    try (InputStream in = Files.newInputStream(archive)) {
      return read(in, archive.toString(), sink);
    }
  }

  /** Reads and verifies an archive, and closes the stream. */
  public static SnapshotManifest read(InputStream in, String name, Sink sink) throws IOException {
    ArchiveEnd end = new ArchiveEnd(in);
    try (ZipInputStream zip = new ZipInputStream(new BufferedInputStream(end, PIECE_BYTES))) {
      requireEntry(zip, name, SnapshotPaths.MANIFEST);
      SnapshotManifest manifest = manifest(zip);
      FileNames names = new FileNames();
      manifest.files().forEach(file -> names.add(file.name()));
      sink.manifest(manifest);
      ReadProgress progress = new ReadProgress(manifest);
      for (SnapshotFile file : manifest.files()) {
        requireEntry(zip, name, entryName(file));
        readFile(zip, name, file, sink, progress);
      }
      ZipEntry extra = zip.getNextEntry();
      if (extra != null) {
        throw damaged(name, "it has an entry that its manifest does not list", null);
      }
      if (!end.isComplete()) {
        throw damaged(name, "it is truncated, or has bytes after its end", null);
      }
      return manifest;
    } catch (UnknownFormatException e) {
      // Not CORRUPT, so that an intact archive is not discarded.
      throw new StorageException(
          Kind.IO_ERROR,
          format(
              "'%s' was written by a newer version: %s. Use raftctl of that version or a later one",
              name, e.getMessage()),
          e);
    } catch (ZipException | EOFException | IllegalArgumentException e) {
      throw damaged(name, String.valueOf(e.getMessage()), e);
    }
  }

  private static void requireEntry(ZipInputStream zip, String name, String expected)
      throws IOException {
    ZipEntry entry = zip.getNextEntry();
    if (entry != null && entry.getName().equals(ClusterArchive.HEAD)) {
      throw new StorageException(
          Kind.IO_ERROR,
          format(
              "'%s' is the backup of a cluster of hosts, not of one group: use 'raftctl restore'",
              name));
    }
    if (entry == null || !entry.getName().equals(expected)) {
      throw damaged(name, format("the entry '%s' is missing or out of order", expected), null);
    }
  }

  private static SnapshotManifest manifest(ZipInputStream zip) throws IOException {
    // Parsing takes several times the size of the text, which may be compressed a thousandfold.
    int bytesMax =
        (int) Math.min(SnapshotManifest.ENCODED_BYTES_MAX, Runtime.getRuntime().maxMemory() / 12);
    byte[] encoded = zip.readNBytes(bytesMax + 1);
    if (encoded.length > bytesMax) {
      throw new IllegalArgumentException(
          bytesMax == SnapshotManifest.ENCODED_BYTES_MAX
              ? "its manifest is too long"
              : format(
                  "its manifest is too long for this heap (over %d bytes; see -Xmx)", bytesMax));
    }
    return SnapshotManifest.decode(Buffer.buffer(encoded));
  }

  private static void readFile(
      ZipInputStream zip, String name, SnapshotFile file, Sink sink, ReadProgress progress)
      throws IOException {
    MessageDigest digest = Digests.sha256();
    long left = file.bytes();
    byte[] piece = new byte[(int) Math.min(PIECE_BYTES, left)];
    do {
      int bytes = zip.readNBytes(piece, 0, (int) Math.min(piece.length, left));
      if (bytes < Math.min(piece.length, left)) {
        throw damaged(
            name, format("'%s' has fewer than its %d bytes", file.name(), file.bytes()), null);
      }
      digest.update(piece, 0, bytes);
      left -= bytes;
      progress.add(bytes);
      sink.write(file, Buffer.buffer().appendBytes(piece, 0, bytes));
    } while (left > 0);
    if (zip.read() >= 0) {
      throw damaged(
          name, format("'%s' has more than its %d bytes", file.name(), file.bytes()), null);
    }
    if (!FileHash.hex(digest).equals(file.sha256())) {
      throw damaged(name, format("'%s' has a checksum mismatch", file.name()), null);
    }
  }

  private static String entryName(SnapshotFile file) {
    return SnapshotPaths.FILES + "/" + file.name();
  }

  private static StorageException damaged(String name, String nature, Throwable cause) {
    return new StorageException(
        Kind.CORRUPT,
        format(
            "'%s' is not a valid snapshot archive: %s. Use another copy, or export it again",
            name, nature),
        cause);
  }

  /** Writes a new archive and verifies it by reading it back. Deletes the file on failure. */
  public static void write(FileCalls files, Path snapshot, SnapshotManifest manifest, Path archive)
      throws IOException {
    try (FileChannel channel = create(archive)) {
      try {
        write(files, snapshot, manifest, Channels.newOutputStream(channel), channel);
        if (!read(archive, NOWHERE).equals(manifest)) {
          throw damaged(archive.toString(), "its manifest is not the one that was written", null);
        }
      } catch (Throwable e) {
        Files.delete(archive);
        throw e;
      }
    }
    DataDirectory.sync(archive.toAbsolutePath().getParent());
  }

  private static FileChannel create(Path archive) throws IOException {
    try {
      return FileChannel.open(
          archive,
          Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
          FileModes.of(archive, "rw-------"));
    } catch (FileAlreadyExistsException e) {
      throw new IllegalArgumentException(
          format("'%s' already exists and is not overwritten: choose another file name", archive),
          e);
    }
  }

  private static void write(
      FileCalls files,
      Path snapshot,
      SnapshotManifest manifest,
      OutputStream out,
      FileChannel channel)
      throws IOException {
    // Do not close the stream: that would close the channel before the fsync.
    ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(out, PIECE_BYTES));
    zip.setLevel(Deflater.BEST_SPEED);
    zip.putNextEntry(new ZipEntry(SnapshotPaths.MANIFEST));
    zip.write(manifest.encode().getBytes());
    try (Verification verification =
        new Verification(
            files,
            snapshot,
            manifest,
            file -> {
              zip.putNextEntry(new ZipEntry(entryName(file)));
              return piece -> zip.write(piece.array(), piece.position(), piece.remaining());
            })) {
      while (!verification.step()) {
        // Each step copies one chunk.
      }
    }
    zip.finish();
    zip.flush();
    channel.force(true);
  }
}
