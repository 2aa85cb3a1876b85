package io.vertxraft.app.impl.rows;

import io.vertxraft.impl.layers.SortedKeys;

/**
 * Searches for the furthest key that has the same rank as another, so that only removals lie
 * between the two. Not thread-safe.
 */
final class RankSearch {
  private final RowTree<?> tree;
  private final int rank;
  private final int direction;
  private byte[] nearest;

  /** Begins at a key that has no entry. */
  RankSearch(RowTree<?> tree, byte[] from, boolean isReversed) {
    this.tree = tree;
    this.rank = tree.rank(from);
    this.direction = isReversed ? -1 : 1;
    this.nearest = from;
  }

  boolean isReversed() {
    return direction < 0;
  }

  /** Returns the key that is nearest to the next entry so far. */
  byte[] nearest() {
    return nearest;
  }

  /** Moves to the furthest of some keys that has the rank, if that is a step forward. */
  void among(SortedKeys keys) {
    int low = 0;
    int high = keys.size() - 1;
    while (low <= high) {
      int at = (low + high) >>> 1;
      byte[] key = keys.keyAt().apply(isReversed() ? keys.size() - 1 - at : at);
      if (direction * RowTree.ORDER.compare(key, nearest) <= 0) {
        low = at + 1;
      } else if (tree.rank(key) == rank) {
        nearest = key;
        low = at + 1;
      } else {
        high = at - 1;
      }
    }
  }
}
