package io.vertxraft.app.impl.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertxraft.app.impl.rows.RowChanges;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.Table;
import io.vertxraft.impl.rows.KeyBytes;

/**
 * A container of the library. No release declares it, so every release saves and counts its rows
 * like those of another release. Each key is one text, because earlier tools print no other key of
 * an undeclared container.
 */
record TextRows(ManagedState<?> state, String name) {
  /** The value of a row that only orders others. */
  static final byte[] PRESENT = "true".getBytes(UTF_8);

  static final int TIME_DIGITS = 15;

  static byte[] keyOf(String text) {
    return new KeyBytes().add(text).toArray();
  }

  static String textOf(byte[] key) {
    return (String) KeyBytes.parts(key).get(0);
  }

  /** Returns a log time as a text that sorts like it. */
  static String padded(long timeMs) {
    String digits = Long.toString(timeMs);
    return "0".repeat(TIME_DIGITS - digits.length()) + digits;
  }

  static long timeIn(String text, int offset) {
    return Long.parseLong(text, offset, offset + TIME_DIGITS, 10);
  }

  Table table() {
    return state.table(name);
  }

  byte[] get(String key) {
    return table().rows().get(keyOf(key));
  }

  /** Stores a row as part of the current entry, or removes it if the value is null. */
  void put(String key, byte[] value, RowChanges effects) {
    byte[] bytes = keyOf(key);
    effects.put(name, bytes, value);
    state.put(name, bytes, value);
  }
}
