package io.vertxraft.app;

import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * A view of the entries of a {@link StateMap} between two bounds, in either direction.
 *
 * <pre>{@code
 * List<Order> newest = orders.withPrefix(customer).reversed().values().limit(20).toList();
 * }</pre>
 *
 * <p>Entries are decoded as they are consumed, and not at all if {@code skip} is called directly on
 * a stream. An iterator or stream sees the entries that existed when it was created, so a loop may
 * change the map. Bounds refer to the order of the keys, also in a reversed range, and only ever
 * narrow it.
 *
 * <p>Not to be implemented by applications.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
public interface StateRange<K, V> extends Iterable<Map.Entry<K, V>> {
  /** Returns the entries whose keys are this one or higher. */
  StateRange<K, V> atLeast(K key);

  /** Returns the entries whose keys are higher than this one. */
  StateRange<K, V> above(K key);

  /** Returns the entries whose keys are this one or lower. */
  StateRange<K, V> atMost(K key);

  /** Returns the entries whose keys are lower than this one. */
  StateRange<K, V> below(K key);

  /**
   * Returns the entries whose keys begin with a prefix.
   *
   * @param prefix for a key that is a record, its first components, which must match as a whole;
   *     for a key that is a string, one string
   * @throws IllegalArgumentException if no key can have such a prefix
   */
  StateRange<K, V> withPrefix(Object... prefix);

  /**
   * Returns the entries {@linkplain #withPrefix with a prefix} and all higher ones. For the key
   * {@code record Due(Instant at, UUID id)}, {@code atLeastPrefix(from).belowPrefix(to)} selects an
   * interval, whatever the ids.
   */
  default StateRange<K, V> atLeastPrefix(Object... prefix) {
    throw new UnsupportedOperationException("this range does not support atLeastPrefix");
  }

  /** Returns the entries that are higher than all keys {@linkplain #withPrefix with a prefix}. */
  default StateRange<K, V> abovePrefix(Object... prefix) {
    throw new UnsupportedOperationException("this range does not support abovePrefix");
  }

  /** Returns the entries {@linkplain #withPrefix with a prefix} and all lower ones. */
  default StateRange<K, V> atMostPrefix(Object... prefix) {
    throw new UnsupportedOperationException("this range does not support atMostPrefix");
  }

  /** Returns the entries that are lower than all keys {@linkplain #withPrefix with a prefix}. */
  default StateRange<K, V> belowPrefix(Object... prefix) {
    throw new UnsupportedOperationException("this range does not support belowPrefix");
  }

  /** Returns the same entries in the opposite direction. */
  StateRange<K, V> reversed();

  /** Returns the number of entries, without visiting them. */
  int size();

  /** Returns whether there is no entry. */
  default boolean isEmpty() {
    return size() == 0;
  }

  /** Returns the first entry, or null. */
  Map.Entry<K, V> first();

  /** Returns the entries. */
  Stream<Map.Entry<K, V>> entries();

  /** Returns the keys, without decoding the values. */
  Stream<K> keys();

  /** Returns the values. */
  Stream<V> values();

  /** Passes each key and value to an action. */
  default void forEach(BiConsumer<? super K, ? super V> action) {
    for (Map.Entry<K, V> entry : this) {
      action.accept(entry.getKey(), entry.getValue());
    }
  }

  /** Removes these entries from the map. */
  void clear();
}
