package io.vertxraft.app.impl.state;

import io.vertxraft.app.StateMap;
import io.vertxraft.app.impl.rows.Bounds;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/** All rows of a container. */
final class ManagedMap<K, V> extends ManagedRange<K, V> implements StateMap<K, V> {
  ManagedMap(Rows rows) {
    super(rows, Bounds.ALL);
  }

  @Override
  public V get(K key) {
    byte[] encoded = rows.container().key(key);
    return rows.decodeValue(encoded, rows.tree().get(encoded));
  }

  @Override
  public V getOrDefault(K key, V absent) {
    V value = get(key);
    if (value == null && absent != null && rows.state().mutations() != null) {
      rows.state().mutations().add(rows, rows.container().key(key), null, absent);
    }
    return value == null ? absent : value;
  }

  @Override
  public boolean containsKey(K key) {
    return rows.tree().get(rows.container().key(key)) != null;
  }

  @Override
  public void put(K key, V value) {
    rows.put(rows.container().key(key), value);
  }

  @Override
  public V remove(K key) {
    byte[] encoded = rows.container().key(key);
    return rows.decodeValue(encoded, rows.remove(encoded));
  }

  @Override
  public boolean delete(K key) {
    return rows.remove(rows.container().key(key)) != null;
  }

  @Override
  public V update(K key, UnaryOperator<V> change) {
    byte[] encoded = rows.container().key(key);
    V next = change.apply(rows.decodeValue(encoded, rows.tree().get(encoded)));
    if (next == null) {
      rows.remove(encoded);
    } else {
      rows.put(encoded, next);
    }
    return next;
  }

  @Override
  public V merge(K key, V value, BinaryOperator<V> combine) {
    if (value == null) {
      throw new IllegalArgumentException(
          "the value to merge into " + rows.container().name() + " is null");
    }
    return update(key, current -> current == null ? value : combine.apply(current, value));
  }
}
