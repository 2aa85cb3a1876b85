package io.vertxraft.app.impl.managed;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiConsumer;

/**
 * Keeps the components that another release has stored, and that this one's classes lack, through
 * one call of a handler.
 *
 * <p>A {@code put} merges with the row that it replaces: unchanged parts keep their bytes, and
 * records merge by name. Once the call has met a class with an unknown component, it fails if it
 * stores that class where there is nothing to merge with, because that may be a copy.
 */
final class RowMerge {
  private record RowId(String container, ByteBuffer key) {}

  private record Text(Class<?> type, String json) {}

  /** The name of an unknown component, by the class in which this call has met it. */
  private final Map<Class<?>, String> unknown = new HashMap<>();

  /** The rows that the handler has read, and so may be updating. */
  private final Set<RowId> read = new HashSet<>();

  /** The objects of those classes that the handler has got from a row with an unknown component. */
  private final Set<Object> incomplete = Collections.newSetFromMap(new IdentityHashMap<>());

  /** The JSON of the incomplete objects in the value that is being stored. */
  private final Set<Text> carried = new HashSet<>();

  /** Notes a value that the handler receives, from a container that may have unknown components. */
  void read(Container container, byte[] key, byte[] bytes, Object value) {
    read.add(new RowId(container.name(), ByteBuffer.wrap(key)));
    Map<Class<?>, String> found = unknownIn(container.valueType(), new String(bytes, UTF_8));
    if (!found.isEmpty()) {
      unknown.putAll(found);
      eachObject(
          container,
          value,
          (record, object) -> {
            if (found.containsKey(record.type())) {
              incomplete.add(object);
            }
          });
    }
  }

  /**
   * Returns the bytes to store.
   *
   * @param current the row that is replaced, if it may have unknown components; otherwise null
   * @param next the encoded value
   * @throws IllegalStateException if an unknown component might be lost
   */
  byte[] store(Container container, byte[] key, byte[] current, Object value, byte[] next) {
    if (current == null && unknown.isEmpty()) {
      return next;
    }
    ValueType type = container.valueType();
    String json = new String(next, UTF_8);
    if (current == null || !read.contains(new RowId(container.name(), ByteBuffer.wrap(key)))) {
      requireComplete(container, type, json);
    }
    if (current == null) {
      return next;
    }
    String stored = new String(current, UTF_8);
    unknown.putAll(unknownIn(type, stored));
    if (unknown.isEmpty()) {
      return next;
    }
    carried.clear();
    eachObject(
        container,
        value,
        (record, object) -> {
          if (incomplete.contains(object)) {
            carried.add(new Text(record.type(), new String(record.encode(object), UTF_8)));
          }
        });
    String known = new String(type.encode(type.decode(current)), UTF_8);
    return new JsonText().append(merge(container, type, stored, known, json)).toBytes();
  }

  /**
   * Merges the JSON of one part.
   *
   * @param known the stored part as these classes would write it
   */
  private String merge(
      Container container, ValueType type, String stored, String known, String next) {
    RecordType record = type.record();
    if (next.equals(known)) {
      return stored;
    } else if (!hasProperties(type, stored) || !hasProperties(type, next)) {
      return requireComplete(container, type, next);
    } else if (record != null && carried.contains(new Text(record.type(), next))) {
      throw loss(container, record);
    }
    SortedMap<String, String> before = JsonParts.properties(stored);
    SortedMap<String, String> asKnown = JsonParts.properties(known);
    SortedMap<String, String> merged = JsonParts.properties(next);
    merged.replaceAll(
        (name, json) ->
            before.containsKey(name) && asKnown.containsKey(name)
                ? merge(container, part(type, name), before.get(name), asKnown.get(name), json)
                : requireComplete(container, part(type, name), json));
    before.keySet().removeIf(name -> record == null || !record.isUnknown(name));
    merged.putAll(before);
    return JsonParts.object(merged);
  }

  private String requireComplete(Container container, ValueType type, String json) {
    eachRecord(
        type,
        json,
        (record, names) -> {
          if (unknown.containsKey(record.type())) {
            throw loss(container, record);
          }
        });
    return json;
  }

  private IllegalStateException loss(Container container, RecordType record) {
    return new IllegalStateException(
        format(
            "storing this %s in %s could lose its component %s, which another release has written"
                + " and this one lacks: retry on a release that has the component, or that declares"
                + " discard(%1$s.class, \"%3$s\")",
            record.type().getSimpleName(), container.name(), unknown.get(record.type())));
  }

  private static Map<Class<?>, String> unknownIn(ValueType type, String json) {
    Map<Class<?>, String> found = new HashMap<>();
    eachRecord(
        type,
        json,
        (record, names) ->
            names.stream()
                .filter(record::isUnknown)
                .forEach(name -> found.put(record.type(), name)));
    return found;
  }

  private static void eachObject(
      Container container, Object value, BiConsumer<RecordType, Object> visitor) {
    container.valueType().writeOrNull(value, new JsonText(visitor));
  }

  /** Visits the records in a part, with the names that they have. A null type is unknown. */
  private static void eachRecord(
      ValueType type, String json, BiConsumer<RecordType, Set<String>> visitor) {
    if (type == null) {
      return;
    }
    if (hasProperties(type, json)) {
      SortedMap<String, String> properties = JsonParts.properties(json);
      if (type.record() != null) {
        visitor.accept(type.record(), properties.keySet());
      }
      properties.forEach((name, value) -> eachRecord(part(type, name), value, visitor));
    } else if (json.startsWith("[")) {
      ValueType key = type.parts().get("[key]");
      ValueType content = type.parts().get("[*]");
      for (String element : JsonParts.elements(json)) {
        List<String> pair = key == null ? List.of("null", element) : JsonParts.elements(element);
        eachRecord(key, pair.get(0), visitor);
        eachRecord(content, pair.get(1), visitor);
      }
    }
  }

  private static boolean hasProperties(ValueType type, String json) {
    return json.startsWith("{") && (type.record() != null || type.kind().equals(SealedType.KIND));
  }

  private static ValueType part(ValueType type, String name) {
    return type.record() != null ? type.record().typeOf(name) : type.parts().get("(" + name + ")");
  }
}
