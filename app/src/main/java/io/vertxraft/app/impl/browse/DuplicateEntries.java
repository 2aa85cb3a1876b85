package io.vertxraft.app.impl.browse;

import io.vertxraft.app.impl.rows.RowTree;
import io.vertxraft.impl.rows.KeyBytes;
import io.vertxraft.impl.rows.RowFilter;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/**
 * Finds the entries of an index whose term another has. As for a unique index, null equals nothing.
 * It counts all of them, but keeps only those that follow a filter's cursor most closely.
 */
final class DuplicateEntries {
  private final byte[] cursor;
  private final boolean isReversed;
  private final int keptMax;
  private final Deque<Map.Entry<byte[], Integer>> kept = new ArrayDeque<>();
  private Map.Entry<byte[], Integer> previous;
  private boolean isPreviousFound;
  private int total;
  private int beforeCursor;

  DuplicateEntries(RowFilter filter, int keptMax) {
    this.cursor = filter.cursor();
    this.isReversed = filter.isReversed();
    this.keptMax = keptMax;
  }

  /** Takes the next entry of the index, in ascending order. */
  void add(Map.Entry<byte[], Integer> entry) {
    int termBytes = entry.getValue();
    boolean isDuplicate =
        previous != null
            && Arrays.mismatch(previous.getKey(), entry.getKey()) >= termBytes
            && !KeyBytes.parts(Arrays.copyOf(entry.getKey(), termBytes)).contains(null);
    if (isDuplicate) {
      (isPreviousFound ? List.of(entry) : List.of(previous, entry)).forEach(this::found);
    }
    previous = entry;
    isPreviousFound = isDuplicate;
  }

  private void found(Map.Entry<byte[], Integer> entry) {
    total++;
    int direction = isReversed ? -1 : 1;
    if (cursor != null && direction * RowTree.ORDER.compare(entry.getKey(), cursor) <= 0) {
      beforeCursor++;
    } else if (kept.size() < keptMax) {
      kept.add(entry);
    } else if (isReversed) {
      kept.remove();
      kept.add(entry);
    }
  }

  int total() {
    return total;
  }

  int beforeCursor() {
    return beforeCursor;
  }

  RowTree<Integer> afterCursor() {
    return RowTree.ofSorted(List.copyOf(kept));
  }
}
