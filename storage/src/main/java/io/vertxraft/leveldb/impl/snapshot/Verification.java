package io.vertxraft.leveldb.impl.snapshot;

import io.vertxraft.leveldb.impl.directory.FileCalls;
import io.vertxraft.leveldb.impl.directory.FileCalls.Kind;
import io.vertxraft.leveldb.impl.directory.FileTrees;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Verifies a published snapshot against its manifest: the set of files and every byte. Works in
 * steps, so that other tasks can run in between.
 */
public final class Verification implements Closeable {
  /** Receives the content of the files as they are verified. */
  public interface Visitor {
    /** Starts a file, and returns the sink for its content. */
    FileHash.Sink begin(SnapshotFile file) throws IOException;
  }

  private final FileCalls files;
  private final Path directory;
  private final SnapshotManifest manifest;
  private final Visitor visitor;
  private final ReadProgress progress;

  /** The quick checksums of the files whose content has matched its hash, by name. */
  private final Map<String, Long> proven = new HashMap<>();

  private ArrayDeque<SnapshotFile> left;
  private Predicate<SnapshotFile> skips = file -> false;
  private FileCheck current;

  /**
   * Creates a verification without reading anything.
   *
   * @param manifest the expected manifest, which the one on disk must equal
   */
  public Verification(FileCalls files, Path directory, SnapshotManifest manifest, Visitor visitor) {
    this.files = files;
    this.directory = directory;
    this.manifest = manifest;
    this.visitor = visitor;
    this.progress = new ReadProgress(manifest);
  }

  public Verification(FileCalls files, Path directory, SnapshotManifest manifest) {
    this(files, directory, manifest, file -> piece -> {});
  }

  /** Recognizes files by the quick checksums of content that has been hashed before. */
  Verification knowing(Map<String, Long> checksums) {
    proven.putAll(checksums);
    return this;
  }

  /** Checks only the length of some files. */
  Verification skipping(Predicate<SnapshotFile> unread) {
    skips = unread;
    return this;
  }

  /** Returns the quick checksums of the files whose content is known to match. */
  Map<String, Long> quickChecksums() {
    return proven;
  }

  /**
   * Verifies the next chunk.
   *
   * @return true if it was the last, and the snapshot is intact
   * @throws StorageException CORRUPT, naming the file, the problem and the remedy
   */
  public boolean step() throws IOException {
    try {
      return next();
    } catch (FileSystemException e) {
      throw SnapshotErrors.unreadable(directory, e);
    }
  }

  private boolean next() throws IOException {
    if (left == null) {
      requireExactly();
      left = new ArrayDeque<>(manifest.files());
    } else if (current == null) {
      begin(left.getFirst());
    } else if (current.step()) {
      proven.put(left.removeFirst().name(), current.quick().value());
      current = null;
    }
    return left.isEmpty();
  }

  private void requireExactly() throws IOException {
    SnapshotManifest found =
        ManifestFile.read(
            files, directory, manifest.clusterId(), manifest.groupId(), manifest.lastIndex());
    if (!found.equals(manifest)) {
      throw SnapshotErrors.corrupt(
          SnapshotPaths.manifest(directory), "it has changed since it was written or first read");
    }
    requireFiles();
  }

  private void requireFiles() throws IOException {
    for (Path child : files.list(directory)) {
      String name = child.getFileName().toString();
      if (!name.equals(SnapshotPaths.MANIFEST) && !name.equals(SnapshotPaths.FILES)) {
        throw SnapshotErrors.corrupt(child, "it does not belong to the snapshot");
      }
    }
    Map<String, Kind> found = new TreeMap<>();
    Path root = SnapshotPaths.files(directory);
    if (files.kind(root) != Kind.DIRECTORY) {
      throw SnapshotErrors.corrupt(root, "the directory is missing");
    }
    FileTrees.walk(files, root, (file, kind) -> found.put(SnapshotPaths.name(root, file), kind));
    for (SnapshotFile file : manifest.files()) {
      Kind kind = found.remove(file.name());
      Path path = SnapshotPaths.file(directory, file.name());
      if (kind == null) {
        throw SnapshotErrors.corrupt(path, "it is missing");
      }
      if (kind != Kind.FILE) {
        throw SnapshotErrors.corrupt(path, "it is a link or not a regular file");
      }
    }
    for (String extra : found.keySet()) {
      throw SnapshotErrors.corrupt(
          SnapshotPaths.file(directory, extra), "the manifest does not list it");
    }
  }

  private void begin(SnapshotFile file) throws IOException {
    Path path = SnapshotPaths.file(directory, file.name());
    if (skips.test(file)) {
      new FileCheck(files, path, left.removeFirst()).requireLength();
    } else {
      FileHash.Sink sink = visitor.begin(file);
      FileHash.Sink counted =
          piece -> {
            progress.add(piece.remaining());
            sink.write(piece);
          };
      current = new FileCheck(files, path, file, counted).knowing(proven.get(file.name()));
    }
  }

  @Override
  public void close() throws IOException {
    FileCheck open = current;
    current = null;
    if (open != null) {
      open.close();
    }
  }
}
