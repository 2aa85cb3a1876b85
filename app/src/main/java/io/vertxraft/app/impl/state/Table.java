package io.vertxraft.app.impl.state;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.index.IndexBuild;
import io.vertxraft.app.impl.index.IndexTree;
import io.vertxraft.app.impl.index.TableIndexes;
import io.vertxraft.app.impl.rows.FileHold;
import io.vertxraft.app.impl.rows.RowTree;
import io.vertxraft.app.impl.rows.ValueForm;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.layers.Rewrite;
import io.vertxraft.impl.rows.InvalidData;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * The rows of one container at one time. Immutable.
 *
 * @param bytes the length of all keys and values
 * @param checksum the sum of the rows' hashes, so it does not depend on the order of the writes
 * @param indexes those of this release, which are no part of the bytes or the checksum
 */
public record Table(RowTree<byte[]> rows, long bytes, long checksum, TableIndexes indexes) {
  public static final Table EMPTY = ofSorted(List.of());

  /** Builds a table without indexes in linear time from rows that are in order. */
  public static Table ofSorted(List<Map.Entry<byte[], byte[]>> rows) {
    long bytes = 0;
    long checksum = 0;
    for (Map.Entry<byte[], byte[]> row : rows) {
      bytes += size(row.getKey(), row.getValue());
      checksum += hash(row.getKey(), row.getValue());
    }
    return new Table(RowTree.ofSorted(rows), bytes, checksum, TableIndexes.NONE);
  }

  /** Returns these rows with indexes like the given ones, and builds those that it lacks. */
  Table indexedLike(TableIndexes other, IndexBuild build) {
    return new Table(rows, bytes, checksum, build.complete(indexes, other, rows));
  }

  /** See {@link RowTree#frozen}. */
  Table frozen(Rewrite rewrite) {
    return new Table(
        rows.frozen(ValueForm.ROWS, rewrite), bytes, checksum, indexes.frozen(rewrite));
  }

  /** Returns whether it has been frozen since it was last cleared. */
  public boolean hasFiles() {
    return rows.base().isPresent();
  }

  /** Returns the tree of the rows, and those of the indexes. */
  public List<RowTree<?>> trees() {
    List<RowTree<?>> all = new ArrayList<>(List.of(rows));
    indexes.trees().forEach(index -> all.add(index.entries()));
    return all;
  }

  /** Keeps the files of the rows and indexes of tables. */
  public static FileHold holdFiles(Collection<Table> tables) {
    FileHold hold = new FileHold();
    tables.forEach(table -> table.trees().forEach(hold::add));
    return hold;
  }

  /**
   * Returns the table with a row replaced.
   *
   * @param current the key's value in this table, or null
   * @param next null removes the key
   */
  Table with(byte[] key, byte[] current, byte[] next) {
    return with(key, current, next, false);
  }

  /** Like {@link #with}, but throws if an index refuses the row. */
  Table withChecked(byte[] key, byte[] current, byte[] next) {
    return with(key, current, next, true);
  }

  private Table with(byte[] key, byte[] current, byte[] next, boolean isChecked) {
    return new Table(
        rows.with(key, current, next),
        bytes - size(key, current) + size(key, next),
        checksum - hash(key, current) + hash(key, next),
        indexes.with(key, current, next, isChecked));
  }

  /**
   * Returns the table without a {@linkplain RowTree#range range}; this one if that is empty.
   *
   * @param heapBytesMax limits the result if it has files, because each removal then takes heap
   * @throws InvalidData if it would exceed that
   */
  Table without(byte[] low, byte[] high, long heapBytesMax) {
    RowTree.Range<byte[]> some = rows.range(low, high, false);
    int count = some.size();
    if (count > 0 && count == rows.size()) {
      return new Table(EMPTY.rows, 0, 0, indexes.cleared());
    }
    long leastBytes = (long) count * RowTree.OVERHEAD_BYTES;
    Table rest = this;
    for (Map.Entry<byte[], byte[]> row : some) {
      rest = rest.with(row.getKey(), row.getValue(), null);
      if (hasFiles() && Math.max(leastBytes, rest.heapBytes()) > heapBytesMax) {
        throw new InvalidData(
            format(
                "clearing %d rows of a map on disk takes more heap than one call may use: clear"
                    + " smaller ranges in several calls, or the whole map",
                count));
      }
    }
    return rest;
  }

  /** Returns the approximate memory of the rows and their indexes. */
  public long heapBytes() {
    return rows.heapBytes() + indexHeapBytes();
  }

  long indexHeapBytes() {
    long sum = 0;
    for (IndexTree index : indexes.trees()) {
      sum += index.entries().heapBytes();
    }
    return sum;
  }

  /** Returns the size of the rows and their indexes, counted as on the heap wherever they are. */
  public long totalBytes() {
    long sum = bytes + (long) rows.size() * RowTree.OVERHEAD_BYTES;
    for (IndexTree index : indexes.trees()) {
      sum += index.bytes() + (long) index.entries().size() * RowTree.OVERHEAD_BYTES;
    }
    return sum;
  }

  private static long size(byte[] key, byte[] value) {
    return value == null ? 0 : key.length + value.length;
  }

  /** Members of different releases compare the sum, so this function must never change. */
  static long hash(byte[] key, byte[] value) {
    if (value == null) {
      return 0;
    }
    CRC32C crc = new CRC32C();
    crc.update(key);
    long ofKey = crc.getValue();
    crc.update(value);
    return Digests.mix((ofKey << Integer.SIZE) | crc.getValue());
  }
}
