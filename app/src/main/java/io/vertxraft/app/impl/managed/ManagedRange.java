package io.vertxraft.app.impl.managed;

import io.vertxraft.app.StateRange;
import java.util.AbstractMap;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.pcollections.TreePMap;

/** The rows of a container from one encoded key up to, but excluding, another. */
class ManagedRange<K, V> implements StateRange<K, V> {
  /** No part of a key begins with this byte, and no character does. */
  private static final byte ABOVE_ALL = (byte) 0xff;

  final Rows rows;

  /** Null if there is no such bound. */
  private final byte[] low;

  private final byte[] high;
  private final boolean isReversed;

  ManagedRange(Rows rows, byte[] low, byte[] high, boolean isReversed) {
    this.rows = rows;
    this.low = low;
    this.high = high;
    this.isReversed = isReversed;
  }

  @Override
  public StateRange<K, V> atLeast(K key) {
    return from(rows.container().key(key));
  }

  @Override
  public StateRange<K, V> above(K key) {
    return from(after(rows.container().key(key)));
  }

  @Override
  public StateRange<K, V> atMost(K key) {
    return until(after(rows.container().key(key)));
  }

  @Override
  public StateRange<K, V> below(K key) {
    return until(rows.container().key(key));
  }

  @Override
  public StateRange<K, V> withPrefix(Object... prefix) {
    byte[] start = start(prefix);
    return from(start).until(after(start));
  }

  @Override
  public StateRange<K, V> atLeastPrefix(Object... prefix) {
    return from(start(prefix));
  }

  @Override
  public StateRange<K, V> abovePrefix(Object... prefix) {
    return from(after(start(prefix)));
  }

  @Override
  public StateRange<K, V> atMostPrefix(Object... prefix) {
    return until(after(start(prefix)));
  }

  @Override
  public StateRange<K, V> belowPrefix(Object... prefix) {
    return until(start(prefix));
  }

  private byte[] start(Object[] prefix) {
    return rows.container().keyType().prefix(prefix == null ? new Object[1] : prefix);
  }

  /** Returns a bound just above all keys that begin with these bytes. */
  private static byte[] after(byte[] start) {
    byte[] bound = Arrays.copyOf(start, start.length + 1);
    bound[start.length] = ABOVE_ALL;
    return bound;
  }

  private ManagedRange<K, V> from(byte[] bound) {
    boolean narrows = low == null || Arrays.compareUnsigned(bound, low) > 0;
    return new ManagedRange<>(rows, narrows ? bound : low, high, isReversed);
  }

  private ManagedRange<K, V> until(byte[] bound) {
    boolean narrows = high == null || Arrays.compareUnsigned(bound, high) < 0;
    return new ManagedRange<>(rows, low, narrows ? bound : high, isReversed);
  }

  @Override
  public StateRange<K, V> reversed() {
    return new ManagedRange<>(rows, low, high, !isReversed);
  }

  /** Returns the current rows of this range as a tree of their own, in logarithmic time. */
  private TreePMap<byte[], byte[]> tree() {
    TreePMap<byte[], byte[]> tree = Table.range(rows.tree(), low, high);
    return isReversed ? tree.descendingMap() : tree;
  }

  private Stream<Map.Entry<byte[], byte[]>> encoded() {
    return StreamSupport.stream(
            Spliterators.spliterator(tree().entrySet(), Spliterator.ORDERED), false)
        .peek(row -> rows.state().budget().visit());
  }

  /** Returns the class as which an entry arrives, so that a reply can hold it. */
  private Map.Entry<K, V> decode(Map.Entry<byte[], byte[]> row) {
    return new AbstractMap.SimpleEntry<>(
        rows.decodeKey(row.getKey()), rows.decodeValue(row.getKey(), row.getValue()));
  }

  @Override
  public int size() {
    return tree().size();
  }

  @Override
  public Map.Entry<K, V> first() {
    TreePMap<byte[], byte[]> tree = tree();
    return tree.isEmpty() ? null : decode(tree.firstEntry());
  }

  @Override
  public Iterator<Map.Entry<K, V>> iterator() {
    return encoded().map(this::decode).iterator();
  }

  @Override
  public Stream<Map.Entry<K, V>> entries() {
    return DecodingStream.of(encoded(), this::decode);
  }

  @Override
  public Stream<K> keys() {
    return DecodingStream.of(encoded(), row -> rows.decodeKey(row.getKey()));
  }

  @Override
  public Stream<V> values() {
    return DecodingStream.of(encoded(), row -> rows.decodeValue(row.getKey(), row.getValue()));
  }

  @Override
  public void clear() {
    rows.clear(low, high);
  }

  @Override
  public String toString() {
    return rows.container().name() + " (" + size() + " rows)";
  }
}
