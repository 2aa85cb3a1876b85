package io.vertxraft.leveldb.impl.directory;

import io.vertxraft.leveldb.impl.directory.FileCalls.Kind;
import io.vertxraft.leveldb.impl.directory.FileCalls.OpenFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;

/** Operations that combine several {@link FileCalls}. */
public final class FileTrees {
  private FileTrees() {}

  /** Creates a directory and its missing ancestors durably. */
  public static void createDirectories(FileCalls files, Path directory) throws IOException {
    if (files.kind(directory) != Kind.NOTHING) {
      return;
    }
    createDirectories(files, directory.getParent());
    files.createDirectory(directory);
    files.sync(directory.getParent());
  }

  /** Deletes a path recursively, without following links. */
  public static void delete(FileCalls files, Path path) throws IOException {
    Kind kind = files.kind(path);
    if (kind == Kind.NOTHING) {
      return;
    }
    if (kind == Kind.DIRECTORY) {
      for (Path child : files.list(path)) {
        delete(files, child);
      }
    }
    files.delete(path);
  }

  /** Visits everything below a directory except directories. */
  public static void walk(FileCalls files, Path directory, BiConsumer<Path, Kind> visitor)
      throws IOException {
    for (Path child : files.list(directory)) {
      Kind kind = files.kind(child);
      if (kind == Kind.DIRECTORY) {
        walk(files, child, visitor);
      } else {
        visitor.accept(child, kind);
      }
    }
  }

  /** Deletes the empty directories below one. Returns whether it is empty afterwards. */
  public static boolean prune(FileCalls files, Path directory) throws IOException {
    boolean empty = true;
    for (Path child : files.list(directory)) {
      if (files.kind(child) == Kind.DIRECTORY && prune(files, child)) {
        files.delete(child);
      } else {
        empty = false;
      }
    }
    return empty;
  }

  /** Writes all bytes, continuing after short writes. */
  public static void write(OpenFile file, Path path, byte[] bytes) throws IOException {
    write(file, path, ByteBuffer.wrap(bytes));
  }

  /** Writes the remaining bytes of a buffer, continuing after short writes. */
  public static void write(OpenFile file, Path path, ByteBuffer left) throws IOException {
    while (left.hasRemaining()) {
      if (file.write(left) <= 0) {
        throw new FileSystemException(path.toString(), null, "the write made no progress");
      }
    }
  }

  /** Reads until the buffer is full or the file ends. Returns the bytes read. */
  public static int read(OpenFile file, ByteBuffer into, long at) throws IOException {
    int bytes = 0;
    while (into.hasRemaining()) {
      int read = file.read(into, at + bytes);
      if (read < 0) {
        break;
      }
      bytes += read;
    }
    return bytes;
  }

  /** Syncs directories, in the given order. */
  public static void sync(FileCalls files, List<Path> directories) throws IOException {
    for (Path directory : directories) {
      files.sync(directory);
    }
  }
}
