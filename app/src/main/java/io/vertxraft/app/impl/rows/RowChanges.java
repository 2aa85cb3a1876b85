package io.vertxraft.app.impl.rows;

/** Receives changes of rows as bytes, by the name of their container. */
public interface RowChanges {
  /** Stores a row, or removes it if the value is null. */
  void put(String container, byte[] key, byte[] value);

  /** Removes the rows from one key up to, but excluding, another; null is no bound. */
  void clear(String container, byte[] low, byte[] high);
}
