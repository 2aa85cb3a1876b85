package io.vertxraft.cli.impl.storage;

import io.vertxraft.impl.rows.KeyForm;
import io.vertxraft.impl.rows.KeyRange;
import io.vertxraft.impl.rows.RowFilter;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.rows.RowJson;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Applies a filter to the rows of a snapshot, which arrive in the order of their keys. */
final class RowSelection {
  private final String container;
  private final RowFilter filter;
  private final Consumer<byte[]> lines;
  private final KeyRange range;
  private final byte[] cursor;
  private final long limit;

  /** For the reverse order: the keys and lines of the last rows, the latest first. */
  private final Deque<Map.Entry<byte[], byte[]>> held = new ArrayDeque<>();

  private long count;
  private byte[] lastKey;

  /**
   * Creates a selection.
   *
   * @param container one of the index or of the tasks, or null for all
   * @throws IllegalArgumentException if the filter does not fit it
   */
  RowSelection(RowIndex index, String container, RowFilter filter, Consumer<byte[]> lines) {
    if (container == null && !filter.equals(RowFilter.ALL)) {
      throw new IllegalArgumentException("a filter applies to one container: add --container");
    }
    KeyForm form =
        index.containers().stream()
            .filter(each -> each.name().equals(container))
            .map(each -> KeyForm.of(container, each.keyParts(), index.types()))
            .findAny()
            .orElse(container == null ? null : KeyForm.of(container, List.of(), Map.of()));
    this.container = container;
    this.filter = filter;
    this.lines = lines;
    this.range = filter.range(form, UnaryOperator.identity());
    this.cursor = filter.cursor();
    this.limit = filter.limit() == null ? Long.MAX_VALUE : filter.limit();
  }

  void accept(RowIndex.Container of, byte[] key, byte[] value) {
    if ((container != null && !container.equals(of.name())) || !selects(key)) {
      return;
    }
    count++;
    if (filter.isReversed()) {
      held.addFirst(Map.entry(key, RowJson.line(of, key, value)));
      if (count > limit) {
        held.removeLast();
      }
      lastKey = held.getLast().getKey();
    } else if (count <= limit) {
      lines.accept(RowJson.line(of, key, value));
      lastKey = key;
    }
  }

  private boolean selects(byte[] key) {
    int direction = filter.isReversed() ? -1 : 1;
    return range.contains(key)
        && (cursor == null || direction * Arrays.compareUnsigned(key, cursor) > 0);
  }

  /** Passes on the remaining lines, and returns the position of a next page or null. */
  String end() {
    held.forEach(row -> lines.accept(row.getValue()));
    return count > limit ? HexFormat.of().formatHex(lastKey) : null;
  }
}
