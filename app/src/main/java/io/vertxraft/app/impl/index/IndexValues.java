package io.vertxraft.app.impl.index;

import io.vertxraft.app.impl.types.KeyType;
import java.util.Collections;
import java.util.List;

/**
 * What one row has in the columns of an index. For an index by tags and time, an article with two
 * tags has two values in the first column and one in the second, and so two entries.
 */
public record IndexValues(List<List<Value>> columns) {
  /** A value as the parts of a key: one for a scalar, and several for a record. */
  public record Value(List<Object> parts) {
    static Value nullOf(KeyType type) {
      return new Value(Collections.nCopies(type.partCount(), null));
    }
  }

  /** Returns whether the row has an entry, which takes a value in each column. */
  public boolean isListed() {
    return !columns.contains(List.of());
  }
}
