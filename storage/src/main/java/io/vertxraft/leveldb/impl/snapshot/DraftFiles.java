package io.vertxraft.leveldb.impl.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.bytes.QuickChecksum;
import io.vertxraft.leveldb.impl.directory.FileCalls;
import io.vertxraft.leveldb.impl.directory.FileCalls.Kind;
import io.vertxraft.leveldb.impl.directory.FileCalls.OpenFile;
import io.vertxraft.leveldb.impl.directory.FileTrees;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The files of a draft, hashed as they are written. Confined to the snapshot thread, except for
 * {@link #bytes}.
 */
final class DraftFiles implements Closeable {
  private static final class Growing {
    final MessageDigest digest;

    /** Null if the file need not be read back. */
    final QuickChecksum quick;

    long bytes;

    /** Known once the file is complete. */
    String sha256;

    Growing(MessageDigest digest, QuickChecksum quick, long bytes) {
      this.quick = quick;
      this.digest = digest;
      this.bytes = bytes;
    }
  }

  private final FileCalls files;
  private final Path directory;
  private final SnapshotSpaceGuard room;

  /** The expected files by name; null for a local snapshot. */
  private final Map<String, SnapshotFile> expected;

  private final Map<String, Growing> growing = new LinkedHashMap<>();
  private final Map<String, Long> bytes = new ConcurrentHashMap<>();
  private final Set<Path> directories = new HashSet<>();
  private final ArrayDeque<String> unsynced = new ArrayDeque<>();
  private final OpenFiles open;
  private Exception broken;
  private boolean published;

  private DraftFiles(
      FileCalls files,
      Path directory,
      SnapshotSpaceGuard room,
      Map<String, SnapshotFile> expected) {
    this.files = files;
    this.directory = directory;
    this.room = room;
    this.expected = expected;
    // Sync before closing, or a writeback error would go unnoticed.
    this.open = new OpenFiles(files::append, OpenFile::sync);
  }

  /** Returns the files of a local snapshot, which may have any content. */
  static DraftFiles any(FileCalls files, Path directory, SnapshotSpaceGuard room) {
    return new DraftFiles(files, directory, room, null);
  }

  /** Returns files that must match a manifest. */
  static DraftFiles of(
      FileCalls files, Path directory, SnapshotSpaceGuard room, SnapshotManifest manifest) {
    Map<String, SnapshotFile> expected = new LinkedHashMap<>();
    manifest.files().forEach(file -> expected.put(file.name(), file));
    return new DraftFiles(files, directory, room, expected);
  }

  /** Returns how many bytes of a file have been written. Thread-safe. */
  long bytes(String name) {
    return bytes.getOrDefault(name, 0L);
  }

  /** Appends a chunk. After a failure every later call fails too, because it would leave a gap. */
  void append(String name, SnapshotChunk chunk) throws IOException {
    requireUnbroken();
    try {
      Growing file = growing.get(name);
      byte[] content = content(name, file == null ? 0 : file.bytes, chunk).getBytes();
      room.require(content.length);
      file = file == null ? begin(name) : file;
      if (content.length > 0) {
        Path path = SnapshotPaths.file(directory, name);
        FileTrees.write(open.get(path), path, content);
        file.digest.update(content);
        file.quick.update(content, content.length);
        file.bytes += content.length;
        bytes.put(name, file.bytes);
        completeIfExpected(name, file);
      }
    } catch (IOException | RuntimeException e) {
      broken = e;
      throw e;
    }
  }

  private void requireUnbroken() throws IOException {
    if (broken instanceof IOException e) {
      throw e;
    }
    if (broken instanceof RuntimeException e) {
      throw e;
    }
  }

  private Buffer content(String name, long offset, SnapshotChunk chunk) {
    Path path = SnapshotPaths.file(directory, name);
    long left = expected == null ? Long.MAX_VALUE : expected.get(name).bytes() - offset;
    if (chunk.length() < 0 || chunk.length() > left) {
      throw SnapshotErrors.corruptDraft(
          path, format("received %d bytes, but only %d remain", chunk.length(), left));
    }
    try {
      return chunk.content();
    } catch (IllegalArgumentException e) {
      throw SnapshotErrors.corruptDraft(path, e.getMessage());
    }
  }

  private Growing begin(String name) throws IOException {
    createDirectory(SnapshotPaths.file(directory, name).getParent());
    Path path = SnapshotPaths.file(directory, name);
    open.add(path, files.create(path));
    Growing file = new Growing(Digests.sha256(), new QuickChecksum(), 0);
    growing.put(name, file);
    return file;
  }

  /** Does not sync: all {@link #directories()} are synced together later. */
  private void createDirectory(Path path) throws IOException {
    if (!directories.contains(path)) {
      if (!path.equals(directory)) {
        createDirectory(path.getParent());
        if (files.kind(path) == Kind.NOTHING) {
          files.createDirectory(path);
        }
      }
      directories.add(path);
    }
  }

  private void completeIfExpected(String name, Growing file) throws IOException {
    SnapshotFile wanted = expected == null ? null : expected.get(name);
    if (wanted == null || file.bytes < wanted.bytes()) {
      return;
    }
    file.sha256 = FileHash.hex(file.digest);
    if (!file.sha256.equals(wanted.sha256())) {
      // The corrupt part is unknown, so the download of this file must not be resumed.
      remove(name);
      throw SnapshotErrors.corruptDraft(
          SnapshotPaths.file(directory, name),
          format("its content has the SHA-256 %s instead of %s", file.sha256, wanted.sha256()));
    }
  }

  /** Creates the expected files that are empty, which are never requested from the peer. */
  void beginEmpty() throws IOException {
    for (SnapshotFile file : expected.values()) {
      if (file.bytes() == 0 && !growing.containsKey(file.name())) {
        begin(file.name());
      }
    }
  }

  /**
   * Adopts an existing file that has been verified.
   *
   * @param quick null if it need not be read back
   * @param durable whether it has been synced
   */
  void adoptComplete(SnapshotFile wanted, QuickChecksum quick, boolean durable) {
    Growing file = new Growing(null, quick, wanted.bytes());
    file.sha256 = wanted.sha256();
    adopt(wanted.name(), file, durable);
  }

  /** Resumes a partly received file. */
  void adoptBegun(String name, FileHash hash) {
    adopt(name, new Growing(hash.digest(), hash.quick(), hash.bytes()), false);
  }

  private void adopt(String name, Growing file, boolean durable) {
    growing.put(name, file);
    bytes.put(name, file.bytes);
    if (!durable) {
      unsynced.add(name);
    }
  }

  /** Records that the directory now belongs to a published snapshot. */
  void published() {
    published = true;
  }

  boolean isPublished() {
    return published;
  }

  /** Removes a file so that it can be replaced. */
  void remove(String name) throws IOException {
    if (growing.remove(name) != null) {
      bytes.remove(name);
      unsynced.remove(name);
      Path path = SnapshotPaths.file(directory, name);
      open.close(path);
      files.delete(path);
    }
  }

  /** Returns whether an expected file is complete and verified. */
  boolean isComplete(String name) {
    Growing file = growing.get(name);
    return file != null && file.sha256 != null;
  }

  /** Creates the parent directory of a file that the caller puts in place, and returns its path. */
  Path prepare(String name) throws IOException {
    Path path = SnapshotPaths.file(directory, name);
    createDirectory(path.getParent());
    return path;
  }

  /** Returns the bytes that remain to be received. */
  long missingBytes() {
    long missing = 0;
    for (SnapshotFile file : expected.values()) {
      missing += file.bytes() - bytes(file.name());
    }
    return missing;
  }

  /** Syncs the next unsynced file. Returns true if there was none left. */
  boolean syncNext() throws IOException {
    if (!unsynced.isEmpty()) {
      Path path = SnapshotPaths.file(directory, unsynced.remove());
      open.get(path);
      open.close(path);
      return false;
    }
    return !open.closeNext();
  }

  /** Returns the final list of files, in creation order. Nothing may be appended afterwards. */
  List<SnapshotFile> seal() throws IOException {
    requireUnbroken();
    if (expected != null) {
      for (SnapshotFile file : expected.values()) {
        if (bytes(file.name()) < file.bytes() || !growing.containsKey(file.name())) {
          throw SnapshotErrors.corruptDraft(
              SnapshotPaths.file(directory, file.name()),
              format("only %d of its %d bytes have arrived", bytes(file.name()), file.bytes()));
        }
      }
      return List.copyOf(expected.values());
    }
    List<SnapshotFile> sealed = new ArrayList<>();
    growing.forEach(
        (name, file) ->
            sealed.add(
                new SnapshotFile(
                    name,
                    file.bytes,
                    file.sha256 == null ? FileHash.hex(file.digest) : file.sha256)));
    return sealed;
  }

  /** Returns the quick checksum of each sealed file that must be read back, by its name. */
  Map<String, Long> quickChecksums() {
    Map<String, Long> sums = new HashMap<>();
    growing.forEach(
        (name, file) -> {
          if (file.quick != null) {
            sums.put(name, file.quick.value());
          }
        });
    return sums;
  }

  /** Returns the directories to sync, children before parents, ending with the draft's own. */
  List<Path> directories() {
    List<Path> all = new ArrayList<>(SnapshotPaths.directories(directory, growing.keySet()));
    all.add(directory);
    return all;
  }

  /** Syncs and closes the open files. */
  void settle() throws IOException {
    while (open.closeNext()) {
      // Each call closes one file.
    }
  }

  @Override
  public void close() throws IOException {
    open.close();
  }
}
