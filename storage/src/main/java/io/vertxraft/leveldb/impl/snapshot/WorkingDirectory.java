package io.vertxraft.leveldb.impl.snapshot;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.directory.FileCalls;
import io.vertxraft.leveldb.impl.directory.FileCalls.Kind;
import io.vertxraft.leveldb.impl.directory.FileCalls.OpenFile;
import io.vertxraft.leveldb.impl.directory.FileTrees;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The directory with the working files of all groups of a storage, and the descriptors through
 * which they are read. It exists from the first file on, and is never synced. Thread-safe.
 */
public final class WorkingDirectory {
  public static final String NAME = "working-files";
  public static final int OPEN_MAX = 512;

  private static final System.Logger LOG = Logs.of(WorkingDirectory.class);

  private final FileCalls files;
  private final Path directory;

  /** The least recently read comes first. Nothing waits for the disk while it holds this lock. */
  private final Map<Path, OpenFile> open = new LinkedHashMap<>(16, 0.75f, true);

  private final Set<Path> undeleted = ConcurrentHashMap.newKeySet();

  private long names;
  private volatile boolean exists;

  public WorkingDirectory(FileCalls files, Path home) {
    this.files = files;
    this.directory = home.resolve(NAME);
  }

  /** Deletes what an earlier process has left. Call it once the storage directory is locked. */
  public static void discard(FileCalls files, Path home) throws IOException {
    FileTrees.delete(files, home.resolve(NAME));
  }

  /** Returns a path that is not in use. Blocks. */
  synchronized Path newPath(String groupId) throws IOException {
    if (!exists && files.kind(directory) == Kind.NOTHING) {
      files.createDirectory(directory);
    }
    exists = true;
    return directory.resolve(SnapshotPaths.directoryName(groupId) + "." + ++names);
  }

  /**
   * Fills an array from a position on.
   *
   * @return false if the call must be repeated, because an interrupt of any reader or an eviction
   *     has closed the file meanwhile
   */
  boolean read(Path file, long position, byte[] target) throws IOException {
    OpenFile reading = opened(file);
    try {
      if (FileTrees.read(reading, ByteBuffer.wrap(target), position) < target.length) {
        throw new FileSystemException(file.toString(), null, "it is truncated");
      }
      return true;
    } catch (IOException e) {
      if (!(e.getCause() instanceof ClosedChannelException)) {
        throw e;
      }
      synchronized (open) {
        open.remove(file, reading);
      }
      return false;
    }
  }

  private OpenFile opened(Path file) throws IOException {
    synchronized (open) {
      OpenFile known = open.get(file);
      if (known != null) {
        return known;
      }
    }
    OpenFile opened = files.read(file);
    OpenFile surplus;
    synchronized (open) {
      surplus = open.put(file, opened);
      if (open.size() > OPEN_MAX) {
        surplus = open.remove(open.keySet().iterator().next());
      }
    }
    close(surplus);
    return opened;
  }

  /** Closes a file's descriptor, if it has one. */
  void close(Path file) {
    OpenFile known;
    synchronized (open) {
      known = open.remove(file);
    }
    close(known);
  }

  /** Closes all descriptors. A later read opens its file again. */
  void closeAll() {
    List<Path> all;
    synchronized (open) {
      all = List.copyOf(open.keySet());
    }
    all.forEach(this::close);
  }

  /** Closes a file whose content does not depend on that. */
  static void close(OpenFile file) {
    try (file) {
      // Closes it unless it is null.
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "could not close a working file", e);
    }
  }

  /** Deletes a file if it exists. After a failure, it stays until a purge or the next start. */
  void delete(Path file) {
    close(file);
    try {
      FileTrees.delete(files, file);
    } catch (IOException e) {
      LOG.log(System.Logger.Level.WARNING, "could not remove " + file, e);
      undeleted.add(file);
    }
  }

  /** Repeats the deletions that have failed. Blocks. */
  public void deleteRemains() throws IOException {
    for (Path file : List.copyOf(undeleted)) {
      FileTrees.delete(files, file);
      undeleted.remove(file);
    }
  }

  /** Deletes the directory. Call it before the storage directory is unlocked. */
  public void close() {
    closeAll();
    if (exists) {
      delete(directory);
    }
  }
}
