package io.vertxraft.app.impl.state;

import io.vertxraft.app.impl.index.IndexTree;
import io.vertxraft.app.impl.index.TableIndexes;
import io.vertxraft.app.impl.rows.ArraySpace;
import io.vertxraft.app.impl.rows.RowTree;
import io.vertxraft.impl.bytes.Digests;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * The rows of one container at one time. Immutable.
 *
 * @param bytes the length of all keys and values
 * @param padding the sum of the values' {@link ArraySpace#padding}
 * @param checksum the sum of the rows' hashes, so it does not depend on the order of the writes
 * @param indexes those of this release, which are no part of the bytes or the checksum
 */
public record Table(
    RowTree<byte[]> rows, long bytes, long padding, long checksum, TableIndexes indexes) {
  public static final Table EMPTY =
      new Table(RowTree.ofSorted(List.of()), 0, 0, 0, TableIndexes.NONE);

  /** Builds a table without indexes in linear time from rows that are in order. */
  static Table ofSorted(List<Map.Entry<byte[], byte[]>> rows) {
    long bytes = 0;
    long padding = 0;
    long checksum = 0;
    for (Map.Entry<byte[], byte[]> row : rows) {
      bytes += size(row.getKey(), row.getValue());
      padding += ArraySpace.padding(row.getValue());
      checksum += hash(row.getKey(), row.getValue());
    }
    return new Table(RowTree.ofSorted(rows), bytes, padding, checksum, TableIndexes.NONE);
  }

  /** Returns these rows with indexes like the given ones, which it builds. */
  public Table indexedLike(TableIndexes other) {
    return new Table(rows, bytes, padding, checksum, other.of(rows));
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
        rows.with(key, next),
        bytes - size(key, current) + size(key, next),
        padding - ArraySpace.padding(current) + ArraySpace.padding(next),
        checksum - hash(key, current) + hash(key, next),
        indexes.with(key, current, next, isChecked));
  }

  /** Returns the table without a {@linkplain RowTree#range range}; this one if that is empty. */
  Table without(byte[] low, byte[] high) {
    RowTree<byte[]>.Range some = rows.range(low, high, false);
    if (some.size() > 0 && some.size() == rows.size()) {
      return EMPTY.indexedLike(indexes);
    }
    Table rest = this;
    for (Map.Entry<byte[], byte[]> row : some) {
      rest = rest.with(row.getKey(), row.getValue(), null);
    }
    return rest;
  }

  /** Returns the approximate memory of the rows and their indexes. */
  public long heapBytes() {
    return bytes + padding + (long) rows.size() * RowTree.OVERHEAD_BYTES + indexHeapBytes();
  }

  long indexHeapBytes() {
    long sum = 0;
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
