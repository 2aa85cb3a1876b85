package io.vertxraft.app.impl.state;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateRange;
import io.vertxraft.app.ValueCount;
import io.vertxraft.app.impl.index.IndexDefinition;
import io.vertxraft.app.impl.rows.Bounds;
import io.vertxraft.app.impl.rows.RowTree;
import java.util.AbstractMap;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;

/** The rows of a container in the order of an index, between two encoded entries. */
final class ManagedIndex<K, V> extends ManagedRange<K, V> implements StateIndex<K, V> {
  private final IndexDefinition definition;

  /** The position among the indexes of the container. */
  private final int position;

  /** The term that all entries of this range have, or null. */
  private final byte[] term;

  ManagedIndex(Rows rows, IndexDefinition definition, int position) {
    super(rows, Bounds.ALL);
    this.definition = definition;
    this.position = position;
    this.term = null;
  }

  private ManagedIndex(ManagedIndex<K, V> wider, Bounds bounds, byte[] term) {
    super(wider.rows, bounds);
    this.definition = wider.definition;
    this.position = wider.position;
    this.term = term;
  }

  @Override
  public V find(Object... values) {
    Table table = rows.table();
    byte[] key = keyWith(values, table);
    return key == null ? null : rows.decodeValue(key, table.rows().get(key));
  }

  @Override
  public Map.Entry<K, V> findEntry(Object... values) {
    Table table = rows.table();
    byte[] key = keyWith(values, table);
    return key == null
        ? null
        : new AbstractMap.SimpleEntry<K, V>(
            rows.decodeKey(key), rows.decodeValue(key, table.rows().get(key)));
  }

  private byte[] keyWith(Object[] values, Table table) {
    if (values != null && values.length != definition.by().size()) {
      throw new IllegalArgumentException(
          format(
              "find has %d values, but the index %s needs one for each of %s",
              values.length, definition.name(), definition.by()));
    }
    return table.indexes().trees().get(position).find(start(values));
  }

  @Override
  public StateRange<K, V> startingWith(Object... prefix) {
    return with(bounds.within(definition.textPrefix(valuesOf(prefix))));
  }

  @Override
  public <T> Stream<ValueCount<T>> distinct(Class<T> type, Object... prefix) {
    return new DistinctValues<>(rows, position, type, valuesOf(prefix)).stream();
  }

  @Override
  public StateRange<K, V> withPrefix(Object... prefix) {
    byte[] start = start(prefix);
    boolean isTerm = prefix.length == definition.by().size();
    return new ManagedIndex<>(this, bounds.within(start), isTerm ? start : term);
  }

  @Override
  public ManagedRange<K, V> with(Bounds other) {
    return new ManagedIndex<>(this, other, term);
  }

  @Override
  public byte[] start(Object[] prefix) {
    return definition.prefix(valuesOf(prefix));
  }

  /** Java passes a lone null argument as the array itself. */
  private static Object[] valuesOf(Object[] arguments) {
    return arguments == null ? new Object[1] : arguments;
  }

  @Override
  public byte[] positionOf(K key) {
    if (term == null) {
      throw new IllegalStateException(
          format(
              "the index %s is not ordered by key: first call withPrefix with a value for each of"
                  + " %s, or bound it by a prefix, as with abovePrefix",
              definition.name(), definition.by()));
    }
    return IndexDefinition.join(term, super.positionOf(key));
  }

  @Override
  public RowTree<?> order(Table table) {
    return table.indexes().trees().get(position).entries();
  }

  @Override
  public byte[] keyOf(Map.Entry<byte[], ?> entry) {
    return Arrays.copyOfRange(entry.getKey(), (Integer) entry.getValue(), entry.getKey().length);
  }

  @Override
  public byte[] valueOf(Map.Entry<byte[], ?> entry, byte[] key, Table table) {
    rows.state().budget().lookUp();
    return table.rows().get(key);
  }

  /** Removes each row by its key, because other members may lack this index. */
  @Override
  public void clear() {
    rows.state().requireWritable(rows.position());
    bounds.of(order(rows.table())).forEach(entry -> rows.remove(keyOf(entry)));
  }

  @Override
  public String toString() {
    return definition.name() + " (" + size() + " entries)";
  }
}
