package io.vertxraft.app.impl.state;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.types.Container;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Finds a value that a write has changed in place, such as a {@code byte[]} or a Kotlin {@code
 * var}, although its row still has the bytes from before.
 */
final class MutationCheck {
  /**
   * A value that a handler has.
   *
   * @param row the bytes of its row at that time; null for the default of an absent key
   * @param bytes its own bytes at that time
   */
  private record Copy(Rows rows, byte[] key, byte[] row, byte[] bytes, Object value) {}

  private final List<Copy> copies = new ArrayList<>();

  /** Has only the last row of each object, so that a template may be changed between puts. */
  private final IdentityHashMap<Object, Copy> latest = new IdentityHashMap<>();

  /** Adds a value; a row of another release may have other bytes than its value has now. */
  void add(Rows rows, byte[] key, byte[] row, Object value) {
    Copy copy = new Copy(rows, key, row, rows.container().valueType().encode(value), value);
    copies.add(copy);
    latest.put(copy.value(), copy);
  }

  void clear() {
    copies.clear();
    latest.clear();
  }

  /**
   * Checks the values of one write, and forgets them.
   *
   * @throws AssertionError if a change is lost
   */
  @SuppressWarnings("ReferenceEquality")
  void requireStored() {
    try {
      for (Copy copy : copies) {
        Container container = copy.rows().container();
        if (latest.get(copy.value()) == copy
            && Arrays.equals(copy.row(), copy.rows().tree().get(copy.key()))
            && !Arrays.equals(copy.bytes(), container.valueType().encode(copy.value()))) {
          throw new AssertionError(
              format(
                  "a value of %s%s was changed after it was read or stored, but the state holds"
                      + " only a copy: put the value after the change",
                  container.name(),
                  container.keyType() == null ? "" : " at " + copy.rows().decodeKey(copy.key())));
        }
      }
    } finally {
      clear();
    }
  }
}
