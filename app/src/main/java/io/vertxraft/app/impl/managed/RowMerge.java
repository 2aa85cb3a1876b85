package io.vertxraft.app.impl.managed;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps the components that another release has stored, and that this one's classes lack, through
 * one call of a handler.
 *
 * <ol>
 *   <li>A record that the handler has read keeps its unknown values, wherever it is stored.
 *   <li>A record that the handler has built gets those of the one that it replaces.
 *   <li>The call fails if it drops an unknown value, and also stores a record that it has built of
 *       that class or its sealed family, because that may be an incomplete copy.
 * </ol>
 */
final class RowMerge {
  /** Receives each decoded record with the JSON of its unknown components, by name. */
  interface Listener {
    void decoded(RecordType type, Object record, SortedMap<String, String> unknown);
  }

  /** A parser that makes {@link RecordType} report to a listener. */
  static final class Parser extends JsonParserDelegate {
    final Listener listener;

    Parser(JsonParser parser, Listener listener) {
      super(parser);
      this.listener = listener;
    }
  }

  private record Row(Rows rows, ByteBuffer key) {}

  private record Value(Class<?> family, String name, String json) {}

  private final Predicate<String> isInWrite;
  private final IdentityHashMap<Object, SortedMap<String, String>> read = new IdentityHashMap<>();

  /** The rows that the call has read or stored, as it found them; null for a new one. */
  private final Map<Row, byte[]> found = new LinkedHashMap<>();

  /** The families of the records that the call has built and stored. */
  private final Set<Class<?>> built = new HashSet<>();

  /** Kept, because a handler might catch an exception. */
  private String loss;

  /**
   * Begins a call.
   *
   * @param isInWrite whether the call's write has a property of a name
   */
  RowMerge(Predicate<String> isInWrite) {
    this.isInWrite = isInWrite;
  }

  private static Object decode(Rows rows, byte[] bytes, Listener listener) {
    return rows.container().valueType().decode(bytes, parser -> new Parser(parser, listener));
  }

  private void note(Rows rows, byte[] key, byte[] bytes) {
    Row row = new Row(rows, ByteBuffer.wrap(key));
    if (!found.containsKey(row)) {
      found.put(row, bytes);
    }
  }

  /** Decodes a value for the handler. */
  Object read(Rows rows, byte[] key, byte[] bytes) {
    Object value = decode(rows, bytes, (type, record, unknown) -> read.put(record, unknown));
    note(rows, key, bytes);
    return value;
  }

  /** Returns the bytes of a valid value that replaces a row, or null for none. */
  byte[] store(Rows rows, byte[] key, byte[] current, Object value) {
    ValueType type = rows.container().valueType();
    IdentityHashMap<Object, SortedMap<String, String>> replaced = new IdentityHashMap<>();
    if (current != null) {
      IdentityHashMap<Object, SortedMap<String, String>> stored = new IdentityHashMap<>();
      type.alignNullable(
          decode(rows, current, (each, record, unknown) -> stored.put(record, unknown)),
          value,
          (before, after) -> replaced.put(after, stored.get(before)));
    }
    note(rows, key, current);
    JsonText out =
        new JsonText(
            (each, record) ->
                read.containsKey(record) ? read.get(record) : inherit(each, replaced.get(record)));
    type.writeOrNull(value, out);
    return out.toBytes();
  }

  private SortedMap<String, String> inherit(RecordType type, SortedMap<String, String> unknown) {
    built.add(familyOf(type.type()));
    if (unknown == null) {
      return Collections.emptySortedMap();
    }
    // The write's class has ignored the property, so the caller may have meant to unset it.
    unknown.keySet().stream().filter(isInWrite).forEach(name -> lose(type.type(), name));
    return unknown;
  }

  /** Returns the outermost sealed supertype of a class, or else the class. */
  private static Class<?> familyOf(Class<?> type) {
    return Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
        .filter(Class::isSealed)
        .findFirst()
        .<Class<?>>map(RowMerge::familyOf)
        .orElse(type);
  }

  private void lose(Class<?> type, String component) {
    loss =
        format(
            "the call could lose or misplace the component %s of %s, which another release has"
                + " stored and this one lacks: retry on a release that has the component, or that"
                + " declares its removal with discard",
            component, type.getSimpleName());
  }

  /**
   * Ends the call.
   *
   * @throws IllegalStateException if it might lose an unknown value
   */
  @SuppressWarnings({"ReferenceEquality", "ArrayEquals"})
  void requireNoLoss() {
    Map<Value, Integer> gained = new HashMap<>();
    found.forEach(
        (row, before) -> {
          byte[] after = row.rows().tree().get(row.key().array());
          if (after != before) {
            count(row.rows(), before, -1, gained);
            count(row.rows(), after, 1, gained);
          }
        });
    gained.forEach(
        (value, count) -> {
          if (count < 0 && built.contains(value.family())) {
            lose(value.family(), value.name());
          }
        });
    if (loss != null) {
      throw new IllegalStateException(loss);
    }
  }

  private static void count(Rows rows, byte[] row, int sign, Map<Value, Integer> counts) {
    if (row != null) {
      decode(
          rows,
          row,
          (type, record, unknown) ->
              unknown.forEach(
                  (name, json) ->
                      counts.merge(
                          new Value(familyOf(type.type()), name, json), sign, Integer::sum)));
    }
  }
}
