package io.vertxraft.app;

import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/**
 * A sorted map in the state of a {@linkplain RaftModel#transactional transactional} or managed
 * model. It holds its entries in encoded form: {@link #put} stores a copy, and every read returns a
 * new value with unmodifiable collections. To change a value, put a changed one.
 *
 * <p>Keys are in their natural order, except that enums are ordered by name. A record is ordered by
 * its components, from first to last. Decimals that differ only in trailing zeros are the same key,
 * and are returned without those zeros. An encoded key has at most 4 KiB, and a value 1 MiB.
 *
 * <p>A set or map inside a value is returned in its natural order, whatever order it had. A record
 * need not copy it; if it does so with {@code Set.copyOf} or {@code Map.copyOf}, the order differs
 * between members, and handlers must not depend on it.
 *
 * <p>Only the handler of a write may change the map; elsewhere a change throws {@link
 * IllegalStateException}. A key or value that is null, too large or not encodable throws {@link
 * IllegalArgumentException}.
 *
 * <p>Not to be implemented by applications.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
public interface StateMap<K, V> extends StateRange<K, V> {
  /** Returns the value of a key, or null. */
  V get(K key);

  /** Returns the value of a key, or {@code absent}. */
  V getOrDefault(K key, V absent);

  /** Returns whether a key has a value, without decoding it. */
  boolean containsKey(K key);

  /** Stores a value. */
  void put(K key, V value);

  /** Removes a key, and returns its value or null. */
  V remove(K key);

  /**
   * Removes a key, and returns whether it had a value. Unlike {@link #remove}, it does not decode
   * the value, so it is faster, and also removes a row that this release cannot read.
   */
  default boolean delete(K key) {
    boolean exists = containsKey(key);
    atLeast(key).atMost(key).clear();
    return exists;
  }

  /**
   * Replaces the value of a key.
   *
   * @param change gets the current value or null, and returns the new one, or null to remove it
   * @return the result of {@code change}
   */
  V update(K key, UnaryOperator<V> change);

  /**
   * Stores a value, or combines it with the current one, like {@link java.util.Map#merge}.
   *
   * @return the new value; null if {@code combine} has returned null, which removes the key
   */
  V merge(K key, V value, BinaryOperator<V> combine);
}
