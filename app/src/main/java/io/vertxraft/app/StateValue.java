package io.vertxraft.app;

import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/**
 * A single value in the state of a {@linkplain RaftModel#transactional transactional} or managed
 * model, such as a counter. It is unset at first, and follows the rules of a value in a {@link
 * StateMap}.
 *
 * <p>Not to be implemented by applications.
 *
 * @param <V> the type of the value
 */
public interface StateValue<V> {
  /** Returns the value, or null. */
  V get();

  /** Returns the value, or {@code absent}. */
  V getOrDefault(V absent);

  /** Stores a value; null removes it. */
  void set(V value);

  /** Replaces the value and returns the new one; see {@link StateMap#update}. */
  V update(UnaryOperator<V> change);

  /** Stores or combines a value and returns the new one; see {@link StateMap#merge}. */
  V merge(V value, BinaryOperator<V> combine);
}
