package io.vertxraft.leveldb.impl.engine;

import io.vertxraft.leveldb.impl.directory.Presence;
import java.lang.ref.SoftReference;
import java.nio.file.Path;
import java.util.List;

/** An immutable sorted table file, as the MANIFEST describes it. */
final class Table {
  final long number;
  final long bytes;
  final Cell first;
  final Cell last;

  /** The decoded index block, which the garbage collector may evict. */
  volatile SoftReference<List<Cell>> index = new SoftReference<>(null);

  Table(long number, long bytes, Cell first, Cell last) {
    this.number = number;
    this.bytes = bytes;
    this.first = first;
    this.last = last;
  }

  /** Returns the path at which both engines expect a table. */
  static Path file(Path directory, long number) {
    return directory.resolve(LevelDbManifest.name(number, "sst"));
  }

  /**
   * Returns the path at which this table is, or should be. LevelDB 1.14 and later use the suffix
   * "ldb". If there are both files, the one of the wrong size is left from an interrupted flush.
   */
  Path find(Path directory) {
    Path sst = file(directory, number);
    Path ldb = directory.resolve(LevelDbManifest.name(number, "ldb"));
    boolean isLdb =
        Presence.isFile(ldb) && (!Presence.exists(sst) || (hasSize(ldb) && !hasSize(sst)));
    return isLdb ? ldb : sst;
  }

  private boolean hasSize(Path file) {
    return file.toFile().length() == bytes;
  }

  /** Returns whether the key range of this table intersects another, both inclusive. */
  boolean overlaps(byte[] from, byte[] to) {
    return first.compareKeyTo(to) <= 0 && last.compareKeyTo(from) >= 0;
  }
}
