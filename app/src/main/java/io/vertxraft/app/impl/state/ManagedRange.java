package io.vertxraft.app.impl.state;

import io.vertxraft.app.StateRange;
import io.vertxraft.app.impl.rows.Bounds;
import io.vertxraft.app.impl.rows.RowTree;
import java.util.AbstractMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The rows of a container within bounds, in the order of their keys. */
public class ManagedRange<K, V> implements StateRange<K, V> {
  public final Rows rows;
  public final Bounds bounds;

  public ManagedRange(Rows rows, Bounds bounds) {
    this.rows = rows;
    this.bounds = bounds;
  }

  // --- the order, which an index replaces -------------------------------------------------------

  public ManagedRange<K, V> with(Bounds other) {
    return new ManagedRange<>(rows, other);
  }

  public byte[] positionOf(K key) {
    return rows.container().key(key);
  }

  public byte[] start(Object[] prefix) {
    return rows.container().keyType().prefix(prefix == null ? new Object[1] : prefix);
  }

  public RowTree<?> order(Table table) {
    return table.rows();
  }

  public byte[] keyOf(Map.Entry<byte[], ?> entry) {
    return entry.getKey();
  }

  public byte[] valueOf(Map.Entry<byte[], ?> entry, byte[] key, Table table) {
    return (byte[]) entry.getValue();
  }

  // --- bounds -----------------------------------------------------------------------------------

  @Override
  public StateRange<K, V> atLeast(K key) {
    return with(bounds.from(positionOf(key)));
  }

  @Override
  public StateRange<K, V> above(K key) {
    return with(bounds.from(Bounds.after(positionOf(key))));
  }

  @Override
  public StateRange<K, V> atMost(K key) {
    return with(bounds.until(Bounds.after(positionOf(key))));
  }

  @Override
  public StateRange<K, V> below(K key) {
    return with(bounds.until(positionOf(key)));
  }

  @Override
  public StateRange<K, V> withPrefix(Object... prefix) {
    return with(bounds.within(start(prefix)));
  }

  @Override
  public StateRange<K, V> atLeastPrefix(Object... prefix) {
    return with(bounds.from(start(prefix)));
  }

  @Override
  public StateRange<K, V> abovePrefix(Object... prefix) {
    return with(bounds.from(Bounds.after(start(prefix))));
  }

  @Override
  public StateRange<K, V> atMostPrefix(Object... prefix) {
    return with(bounds.until(Bounds.after(start(prefix))));
  }

  @Override
  public StateRange<K, V> belowPrefix(Object... prefix) {
    return with(bounds.until(start(prefix)));
  }

  @Override
  public StateRange<K, V> reversed() {
    return with(bounds.reversed());
  }

  // --- rows -------------------------------------------------------------------------------------

  private Stream<Map.Entry<byte[], ?>> encoded(Table table) {
    RowTree.Range<?> range = bounds.of(order(table));
    return StreamSupport.stream(
            Spliterators.<Map.Entry<byte[], ?>>spliterator(
                range.iterator(), range.size(), Spliterator.ORDERED),
            false)
        .peek(row -> rows.state().budget().visit());
  }

  private V decodeValue(Map.Entry<byte[], ?> entry, Table table) {
    byte[] key = keyOf(entry);
    return rows.decodeValue(key, valueOf(entry, key, table));
  }

  /** Returns the class as which an entry arrives, so that a reply can hold it. */
  private Map.Entry<K, V> decode(Map.Entry<byte[], ?> entry, Table table) {
    return new AbstractMap.SimpleEntry<>(rows.decodeKey(keyOf(entry)), decodeValue(entry, table));
  }

  @Override
  public int size() {
    return bounds.of(order(rows.table())).size();
  }

  @Override
  public Map.Entry<K, V> first() {
    Table table = rows.table();
    Iterator<? extends Map.Entry<byte[], ?>> range = bounds.of(order(table)).iterator();
    return range.hasNext() ? decode(range.next(), table) : null;
  }

  @Override
  public Iterator<Map.Entry<K, V>> iterator() {
    Table table = rows.table();
    return encoded(table).map(entry -> decode(entry, table)).iterator();
  }

  @Override
  public Stream<Map.Entry<K, V>> entries() {
    Table table = rows.table();
    return DecodingStream.of(encoded(table), entry -> decode(entry, table));
  }

  @Override
  public Stream<K> keys() {
    return DecodingStream.of(encoded(rows.table()), entry -> rows.decodeKey(keyOf(entry)));
  }

  @Override
  public Stream<V> values() {
    Table table = rows.table();
    return DecodingStream.of(encoded(table), entry -> decodeValue(entry, table));
  }

  @Override
  public void clear() {
    rows.clear(bounds.low, bounds.high);
  }

  @Override
  public String toString() {
    return rows.container().name() + " (" + size() + " rows)";
  }
}
