package io.vertxraft.app.impl.rows;

import io.vertxraft.impl.layers.Rewrite;

/** Receives changes of rows as bytes, by the name of their container. */
public interface RowChanges {
  /** Stores a row, or removes it if the value is null. */
  void put(String container, byte[] key, byte[] value);

  /** Removes the rows from one key up to, but excluding, another; null is no bound. */
  void clear(String container, byte[] low, byte[] high);

  /**
   * Moves the rows and index entries that are on the heap to files. It changes no row.
   *
   * @param rewrite the files that are written again, without replaced and removed rows
   */
  default void freeze(String container, Rewrite rewrite) {}
}
