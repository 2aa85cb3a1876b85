package io.vertxraft.app.impl.managed;

import io.vertxraft.impl.bytes.Digests;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.pcollections.TreePMap;

/**
 * The rows of one container at one time. Immutable.
 *
 * @param bytes the length of all keys and values
 * @param checksum the sum of the rows' hashes, so it does not depend on the order of the writes
 * @param indexes those of this release, which are no part of the bytes or the checksum
 */
record Table(TreePMap<byte[], byte[]> rows, long bytes, long checksum, TableIndexes indexes) {
  static final Comparator<byte[]> ORDER = Arrays::compareUnsigned;

  static final Table EMPTY = new Table(TreePMap.empty(ORDER), 0, 0, TableIndexes.NONE);

  /** Builds a table without indexes in linear time from rows that are in order. */
  static Table ofSorted(List<Map.Entry<byte[], byte[]>> rows) {
    long bytes = 0;
    long checksum = 0;
    for (Map.Entry<byte[], byte[]> row : rows) {
      bytes += size(row.getKey(), row.getValue());
      checksum += hash(row.getKey(), row.getValue());
    }
    return new Table(treeOf(rows), bytes, checksum, TableIndexes.NONE);
  }

  static <T> TreePMap<byte[], T> treeOf(List<Map.Entry<byte[], T>> sorted) {
    return TreePMap.fromSortedMap(new Presorted<>(sorted));
  }

  /** Returns these rows with indexes like the given ones, which it builds. */
  Table indexedLike(TableIndexes other) {
    return new Table(rows, bytes, checksum, other.of(rows.entrySet()));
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
        next == null ? rows.minus(key) : rows.plus(key, next),
        bytes - size(key, current) + size(key, next),
        checksum - hash(key, current) + hash(key, next),
        indexes.with(key, current, next, isChecked));
  }

  /** Returns the rows from one key up to, but excluding, another; null is no bound. */
  static <T> TreePMap<byte[], T> range(TreePMap<byte[], T> all, byte[] low, byte[] high) {
    TreePMap<byte[], T> tail = low == null ? all : all.tailMap(low, true);
    return high == null ? tail : tail.headMap(high, false);
  }

  /** Returns the table without a {@link #range}; this one if that is empty. */
  Table without(byte[] low, byte[] high) {
    TreePMap<byte[], byte[]> some = range(rows, low, high);
    if (!some.isEmpty() && some.size() == rows.size()) {
      return EMPTY.indexedLike(indexes);
    }
    Table rest = this;
    for (Map.Entry<byte[], byte[]> row : some.entrySet()) {
      rest = rest.with(row.getKey(), row.getValue(), null);
    }
    return rest;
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

  /** Offers the two methods that {@link TreePMap#fromSortedMap} calls. */
  @SuppressWarnings("serial")
  private static final class Presorted<T> extends TreeMap<byte[], T> {
    private final List<Map.Entry<byte[], T>> rows;

    Presorted(List<Map.Entry<byte[], T>> rows) {
      super(ORDER);
      this.rows = rows;
    }

    @Override
    public Set<Map.Entry<byte[], T>> entrySet() {
      return new AbstractSet<>() {
        @Override
        public Iterator<Map.Entry<byte[], T>> iterator() {
          return rows.iterator();
        }

        @Override
        public int size() {
          return rows.size();
        }
      };
    }
  }
}
