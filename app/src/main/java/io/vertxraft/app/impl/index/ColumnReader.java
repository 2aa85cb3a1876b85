package io.vertxraft.app.impl.index;

import io.vertxraft.app.impl.index.IndexValues.Value;
import io.vertxraft.app.impl.types.KeyType;
import io.vertxraft.app.impl.types.ValueType;
import io.vertxraft.impl.rows.KeyBytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The way from a {@linkplain TableIndexes#parse parsed} row to the values of an {@link
 * IndexColumn}. For {@code lines.sku} it is the property {@code lines}, each of its elements, their
 * property {@code sku}, and that leaf.
 */
sealed interface ColumnReader {
  /** Adds the values in a part of the row; none if that is null or has another form. */
  void read(Object json, List<Value> values);

  record Property(String name, ColumnReader inner) implements ColumnReader {
    @Override
    public void read(Object json, List<Value> values) {
      if (json instanceof Map<?, ?> properties) {
        inner.read(properties.get(name), values);
      }
    }
  }

  record Elements(ColumnReader inner) implements ColumnReader {
    @Override
    public void read(Object json, List<Value> values) {
      if (json instanceof List<?> elements) {
        elements.forEach(element -> inner.read(element, values));
      }
    }
  }

  /**
   * Chooses by the name of a subtype.
   *
   * @param known has null for a subtype without the component
   * @param unknown reads the subtype of another release like one that has it
   */
  record Subtypes(Map<String, ColumnReader> known, ColumnReader unknown) implements ColumnReader {
    @Override
    public void read(Object json, List<Value> values) {
      if (json instanceof Map<?, ?> named) {
        for (Map.Entry<?, ?> subtype : named.entrySet()) {
          ColumnReader inner = known.getOrDefault(subtype.getKey(), unknown);
          if (inner != null) {
            inner.read(subtype.getValue(), values);
          }
        }
      }
    }
  }

  record Leaf(KeyType type, ValueType stored) implements ColumnReader {
    @Override
    public void read(Object json, List<Value> values) {
      List<Object> parts = new ArrayList<>(2);
      if (type.readStored(json, stored, parts)) {
        values.add(new Value(parts));
      }
    }
  }

  /** Takes the row's encoded key instead of its value. */
  record KeyParts(int from, int to) implements ColumnReader {
    @Override
    public void read(Object key, List<Value> values) {
      values.add(new Value(KeyBytes.parts((byte[]) key).subList(from, to)));
    }
  }
}
