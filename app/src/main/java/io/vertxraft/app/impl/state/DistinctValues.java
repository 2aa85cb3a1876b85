package io.vertxraft.app.impl.state;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.databind.util.ClassUtil;
import io.vertxraft.app.ValueCount;
import io.vertxraft.app.impl.index.IndexColumn;
import io.vertxraft.app.impl.index.IndexDefinition;
import io.vertxraft.app.impl.index.IndexTree;
import io.vertxraft.app.impl.index.IndexValues.Value;
import io.vertxraft.app.impl.rows.Bounds;
import io.vertxraft.impl.rows.KeyBytes;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The distinct values of the column that follows a prefix. Each takes a few searches in the tree,
 * which skip the entries that share it.
 *
 * @param <T> the type of the column
 */
final class DistinctValues<T> {
  /** The entries that have one value, with the first of them and their common bytes. */
  private record Run(Value value, int count, Map.Entry<byte[], Integer> first, byte[] start) {}

  private final Rows rows;
  private final Table table;
  private final IndexTree tree;
  private final IndexColumn column;
  private final byte[] prefix;

  /**
   * Selects the column of an index, as it is now.
   *
   * @throws IllegalArgumentException if none follows the prefix, or it has another type
   */
  DistinctValues(Rows rows, int position, Class<T> type, Object[] leading) {
    this.rows = rows;
    this.table = rows.table();
    this.tree = table.indexes().trees().get(position);
    IndexDefinition index = tree.definition();
    if (leading.length >= index.by().size()) {
      throw new IllegalArgumentException(
          format(
              "distinct has %d values, which leave no component of the index %s by %s: pass fewer",
              leading.length, index.name(), index.by()));
    }
    this.column = index.columns().get(leading.length);
    this.prefix = index.prefix(leading);
    Class<?> actual = column.type().rawClass();
    if (!(type.isPrimitive() ? ClassUtil.wrapperType(type) : type).isAssignableFrom(actual)) {
      throw new IllegalArgumentException(
          format(
              "'%s' of the index %s is no %s: pass %s.class",
              index.by().get(leading.length),
              index.name(),
              type.getSimpleName(),
              actual.getSimpleName()));
    }
  }

  Stream<ValueCount<T>> stream() {
    return Stream.iterate(
            runFrom(prefix), Objects::nonNull, run -> runFrom(Bounds.after(run.start())))
        .map(run -> new ValueCount<>(create(run), run.count()));
  }

  /** Returns the first run at or after a position, or null. */
  private Run runFrom(byte[] low) {
    rows.state().budget().lookUp();
    Iterator<Map.Entry<byte[], Integer>> rest =
        Bounds.ALL.within(prefix).from(low).of(tree.entries()).iterator();
    if (!rest.hasNext()) {
      return null;
    }
    Map.Entry<byte[], Integer> first = rest.next();
    byte[] columns = Arrays.copyOfRange(first.getKey(), prefix.length, first.getValue());
    rows.state().budget().decode(columns);
    List<Object> parts = KeyBytes.parts(columns).subList(0, column.type().partCount());
    KeyBytes own = KeyBytes.unlimited();
    parts.forEach(own::add);
    byte[] start = IndexDefinition.join(prefix, own.toArray());
    return new Run(
        new Value(parts), Bounds.ALL.within(start).of(tree.entries()).size(), first, start);
  }

  @SuppressWarnings("unchecked") // the constructor has checked the type
  private T create(Run run) {
    Value value =
        tree.definition().needsRow(run.value(), column.type().rawClass())
            ? fromRow(run)
            : run.value();
    return value.parts().contains(null) ? null : (T) column.type().read(value.parts().iterator());
  }

  private Value fromRow(Run run) {
    byte[] entry = run.first().getKey();
    byte[] key = Arrays.copyOfRange(entry, run.first().getValue(), entry.length);
    byte[] row = table.rows().get(key);
    rows.state().budget().decode(row);
    byte[] own = Arrays.copyOfRange(run.start(), prefix.length, run.start().length);
    return column.valuesOf(key, table.indexes().parse(row)).stream()
        .filter(value -> Arrays.equals(tree.definition().encode(value), own))
        .findFirst()
        .orElseThrow();
  }
}
