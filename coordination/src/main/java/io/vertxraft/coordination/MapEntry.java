package io.vertxraft.coordination;

import io.vertx.codegen.annotations.Nullable;
import io.vertx.codegen.annotations.VertxGen;

/**
 * An entry of a {@link CoordinationMap}, or in a {@link MapWatch} its removal.
 *
 * @param <K> the key type
 * @param <V> the value type
 */
@VertxGen
public interface MapEntry<K, V> {
  /** Returns the key. */
  K key();

  /** Returns the value; null for a removal. */
  @Nullable
  V value();

  /** Returns the version, which is greater than that of every earlier state of the key. */
  long version();

  /** Returns whether the entry was removed or has expired. */
  boolean isRemoved();
}
