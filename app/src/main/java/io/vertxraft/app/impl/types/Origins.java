package io.vertxraft.app.impl.types;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** Remembers the stored JSON of each record, set and map that one call of a handler has read. */
public final class Origins {
  private record Span(byte[] row, int from, int to) {
    Json json() {
      return Json.of(Arrays.copyOfRange(row, from, to));
    }
  }

  /** The entries of a set or map that this release's classes read as one. */
  private record Collapsed(ValueType collection, List<Json> entries) {}

  /** Makes the value types report what they decode. */
  private final class Parser extends JsonReader {
    private final byte[] row;

    Parser(byte[] row) {
      super(row);
      this.row = row;
    }

    Span note(int from, Object value) {
      Span span = new Span(row, from, end());
      spans.put(value, span);
      return span;
    }

    void noteCollapsed(ValueType collection, List<Object> keys, List<Json> entries) {
      Map<Object, List<Json>> byKey = new HashMap<>();
      for (int i = 0; i < keys.size(); i++) {
        byKey.computeIfAbsent(keys.get(i), key -> new ArrayList<>()).add(entries.get(i));
      }
      byKey.forEach((key, equal) -> collapsed.put(key, new Collapsed(collection, equal)));
    }
  }

  private final IdentityHashMap<Object, Span> spans = new IdentityHashMap<>();
  private final IdentityHashMap<Object, Collapsed> collapsed = new IdentityHashMap<>();

  /** Decodes a row for the handler. */
  public Object decode(ValueType type, byte[] row) {
    return type.decode(new Parser(row));
  }

  /** Reports a record that extends from an offset to the current token. */
  static void noteRecord(JsonReader in, int from, Object record) {
    if (in instanceof Parser parser) {
      parser.note(from, record);
    }
  }

  /**
   * Like {@link #noteRecord}, for a set or map.
   *
   * @param keys the element or key of each stored entry
   * @param size the number of distinct ones
   */
  static void noteCollection(
      JsonReader in, int from, ValueType type, Object collection, List<Object> keys, int size) {
    if (in instanceof Parser parser) {
      Span span = parser.note(from, collection);
      if (size < keys.size()) {
        parser.noteCollapsed(type, keys, span.json().elements());
      }
    }
  }

  public boolean isRead(Object value) {
    return spans.containsKey(value);
  }

  /** Returns the JSON of a value that was read; for any other, the second argument. */
  public Json jsonOf(Object value, Json otherwise) {
    Span span = spans.get(value);
    return span == null ? otherwise : span.json();
  }

  /**
   * Returns the stored entries for which an element or key stands, if there are several and they
   * fit the given set or map; otherwise none.
   */
  public List<Json> entriesOf(Object key, ValueType collection) {
    Collapsed found = collapsed.get(key);
    return found != null && found.entries().size() > 1 && found.collection().equals(collection)
        ? found.entries()
        : List.of();
  }
}
