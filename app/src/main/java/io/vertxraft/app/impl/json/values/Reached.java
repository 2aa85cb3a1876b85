package io.vertxraft.app.impl.json.values;

import java.util.ArrayList;
import java.util.List;

/**
 * Maps objects by identity. Unlike an {@code IdentityHashMap}, it only appends references, which
 * for a million objects spares the collector most of its work.
 *
 * @param <V> the values
 */
final class Reached<V> {
  private static final int CHUNK = 4_096;

  /** The objects and their values in turn. */
  private final List<Object[]> chunks = new ArrayList<>();

  /** Open addressing; an object's hash above its position plus one. */
  private long[] table = new long[64];

  private int size;

  /** Returns the value of an object, or adds it and returns null. */
  @SuppressWarnings("unchecked") // the odd positions hold values
  V putIfAbsent(Object object, V value) {
    int hash = System.identityHashCode(object);
    int at = hash & (table.length - 1);
    for (; table[at] != 0; at = (at + 1) & (table.length - 1)) {
      int position = 2 * ((int) table[at] - 1);
      if ((int) (table[at] >>> Integer.SIZE) == hash
          && chunks.get(position / CHUNK)[position % CHUNK] == object) {
        return (V) chunks.get(position / CHUNK)[position % CHUNK + 1];
      }
    }
    int position = 2 * size++;
    if (position % CHUNK == 0) {
      chunks.add(new Object[CHUNK]);
    }
    chunks.get(position / CHUNK)[position % CHUNK] = object;
    chunks.get(position / CHUNK)[position % CHUNK + 1] = value;
    table[at] = ((long) hash << Integer.SIZE) | size;
    if (size > table.length / 4 * 3) {
      grow();
    }
    return null;
  }

  private void grow() {
    long[] old = table;
    table = new long[2 * old.length];
    for (long entry : old) {
      int at = (int) (entry >>> Integer.SIZE) & (table.length - 1);
      while (entry != 0 && table[at] != 0) {
        at = (at + 1) & (table.length - 1);
      }
      table[at] |= entry;
    }
  }
}
