package io.vertxraft.leveldb.impl.recovery;

import io.vertxraft.leveldb.impl.directory.Presence;
import io.vertxraft.leveldb.impl.engine.LevelDbManifest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Copies a database for inspection, because LevelDB modifies every database that it opens.
 *
 * <p>The logs and the MANIFEST are copied up to their first defect, so the copy is a consistent
 * earlier state without gaps. The immutable tables are linked, but only those in the MANIFEST,
 * because LevelDB may reuse any other name for a new table.
 */
public final class DatabaseCopy {
  private DatabaseCopy() {}

  /**
   * Creates the copy.
   *
   * @param tail the intact part of {@code database}; any corruption must be in a log
   * @param to a directory that does not exist
   */
  public static void make(Path database, TornTail tail, Path to) throws IOException {
    Files.createDirectories(to);
    Files.copy(database.resolve("CURRENT"), to.resolve("CURRENT"));
    Path manifest = LevelDbManifest.current(database);
    if (manifest != null) {
      copy(manifest, tail.keepBytes(manifest), to);
      for (Path table : LevelDbManifest.read(manifest).tables(database)) {
        link(table, to.resolve(table.getFileName()));
      }
    }
    for (Path log : tail.usableLogs(database)) {
      copy(log, tail.keepBytes(log), to);
    }
  }

  private static void copy(Path file, long bytes, Path to) throws IOException {
    try (InputStream in = Files.newInputStream(file);
        OutputStream out = Files.newOutputStream(to.resolve(file.getFileName()))) {
      byte[] buffer = new byte[64 * 1024];
      long left = bytes;
      while (left > 0) {
        int read = in.read(buffer, 0, (int) Math.min(left, buffer.length));
        if (read < 0) {
          return;
        }
        out.write(buffer, 0, read);
        left -= read;
      }
    }
  }

  private static void link(Path table, Path link) throws IOException {
    if (!Presence.exists(table)) {
      // LevelDB reports the missing table.
      return;
    }
    if (!tryLink(table, link)) {
      Files.copy(table, link);
    }
  }

  private static boolean tryLink(Path table, Path link) {
    try {
      // Wine reports success without creating a link.
      return Files.isSymbolicLink(Files.createSymbolicLink(link, table.toAbsolutePath()));
    } catch (UnsupportedOperationException | IOException e) {
      return false;
    }
  }
}
