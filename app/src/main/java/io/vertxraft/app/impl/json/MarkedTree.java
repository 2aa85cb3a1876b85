package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.core.JsonToken;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.impl.json.Marks.Mark;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A state as a tree for a migration. A map or list keeps its mark if the migration moves it, or
 * replaces it by a copy.
 */
final class MarkedTree {
  private final IdentityHashMap<Object, ContainerKind> kinds = new IdentityHashMap<>();

  /** The same marks by a hash of their path. */
  private final Map<Long, ContainerKind> kindsAt = new HashMap<>();

  /** The mark of a value, which for a scalar applies only while that is unchanged. */
  private record Marked(Mark mark, Object value) {}

  /** The marks of maps and lists, and those of scalars by their container and their key. */
  private final IdentityHashMap<Object, Mark> ofContainers = new IdentityHashMap<>();

  private final IdentityHashMap<Object, Map<Object, Marked>> ofScalars = new IdentityHashMap<>();
  private final Map<Long, Marked> marksAt = new HashMap<>();

  /** The first value that was written with each id. */
  private final Map<Integer, Object> shared = new HashMap<>();

  /** Reads the object at the current token; the path of the root is 0. */
  Map<String, Object> readObject(Marks.Input in, long path) throws IOException {
    Map<String, Object> object = marked(new LinkedHashMap<>(), in, path);
    for (String name; (name = in.nextFieldName()) != null; ) {
      in.nextToken();
      object.put(name, read(object, name, in, Fingerprint.mix(path, Fingerprint.hash(name))));
    }
    return object;
  }

  private Object read(Object owner, Object key, Marks.Input in, long path) throws IOException {
    Mark mark = GraphReader.markAt(in);
    boolean isScalar = in.currentToken().isScalarValue();
    Object value = read(in, path);
    if (mark != Mark.NONE) {
      Marked marked = new Marked(mark, isScalar ? value : null);
      marksAt.put(path, marked);
      if (isScalar) {
        ofScalars.computeIfAbsent(owner, first -> new HashMap<>()).put(key, marked);
      } else {
        ofContainers.put(value, mark);
      }
    }
    return value;
  }

  /** Copies of a shared value stay shared if the migration has left them equal. */
  private void write(Object owner, Object key, Object value, Marks.Output out, long path)
      throws IOException {
    Object content = GraphWriter.contentOf(value);
    boolean isScalar = !(content instanceof Map || content instanceof List);
    Marked found = ofScalars.getOrDefault(owner, Map.of()).getOrDefault(key, marksAt.get(path));
    boolean applies = found != null && Objects.equals(found.value(), isScalar ? value : null);
    Mark mark = ofContainers.getOrDefault(content, applies ? found.mark() : null);
    if (mark != null && mark.id() != 0) {
      Object first = shared.computeIfAbsent(mark.id(), id -> content);
      boolean isEqual = first == content || JsonArray.of(first).equals(JsonArray.of(content));
      mark = isEqual ? mark : new Mark(mark.type(), mark.tableBits(), 0);
    }
    out.markNext(mark);
    write(value, out, path);
  }

  private Object read(Marks.Input in, long path) throws IOException {
    return switch (in.currentToken()) {
      case START_OBJECT -> readObject(in, path);
      case START_ARRAY -> {
        List<Object> array = marked(new ArrayList<>(), in, path);
        while (in.nextToken() != JsonToken.END_ARRAY) {
          array.add(read(array, array.size(), in, Fingerprint.mix(path, array.size())));
        }
        yield array;
      }
      case VALUE_NUMBER_INT -> in.getNumberValue();
      // A BigDecimal has no negative zero.
      case VALUE_NUMBER_FLOAT ->
          in.getText().equals("-0.0") ? (Object) (-0.0) : in.getDecimalValue();
      case VALUE_TRUE, VALUE_FALSE -> in.getBooleanValue();
      case VALUE_NULL -> null;
      default -> in.getText();
    };
  }

  private <T> T marked(T container, Marks.Input in, long path) {
    if (in.kind() != null) {
      kinds.put(container, in.kind());
      kindsAt.put(path, in.kind());
    }
    return container;
  }

  void write(Object value, Marks.Output out, long path) throws IOException {
    if (value instanceof JsonObject object) {
      write(object.getMap(), out, path);
    } else if (value instanceof JsonArray array) {
      write(array.getList(), out, path);
    } else if (value instanceof Map<?, ?> map
        && map.keySet().stream().allMatch(String.class::isInstance)) {
      out.writeStartObject();
      mark(map, out, path);
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        String name = (String) entry.getKey();
        out.writeFieldName(name);
        write(map, name, entry.getValue(), out, Fingerprint.mix(path, Fingerprint.hash(name)));
      }
      out.writeEndObject();
    } else if (value instanceof List<?> list) {
      out.writeStartArray();
      mark(list, out, path);
      int position = 0;
      for (Object element : list) {
        write(list, position, element, out, Fingerprint.mix(path, position));
        position++;
      }
      out.writeEndArray();
    } else if (value instanceof String text) {
      out.writeString(text);
    } else {
      out.writeObject(value);
    }
  }

  private void mark(Object container, Marks.Output out, long path) {
    ContainerKind kind = kinds.getOrDefault(container, kindsAt.get(path));
    if (kind != null) {
      out.mark(kind);
    }
  }
}
