package io.vertxraft.app.impl.json;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonToken;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.impl.json.Marks.Mark;
import io.vertxraft.app.impl.json.Marks.Role;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A state as a tree for a migration. A map or list keeps its mark if the migration moves it, or
 * replaces it by a copy.
 */
final class MarkedTree {
  /** The number in an {@code "@id"} or {@code "@ref"}. A copy of the tree keeps its class. */
  @SuppressWarnings("serial")
  private static final class Link extends BigInteger {
    private final transient Mark mark;

    Link(Mark mark) {
      super(Integer.toString(mark.id()));
      this.mark = mark;
    }
  }

  /** The mark of a value, which for a scalar applies only while that is unchanged. */
  private record Marked(Mark mark, Object value) {}

  /** The marks of maps and lists, and those of scalars by their container and their key. */
  private final IdentityHashMap<Object, Mark> ofContainers = new IdentityHashMap<>();

  private final IdentityHashMap<Object, Map<Object, Marked>> ofScalars = new IdentityHashMap<>();
  private final Map<Long, Marked> marksAt = new HashMap<>();

  /** The first value that was written with each id. */
  private final Map<Integer, Object> shared = new HashMap<>();

  /** Reads the state at the current token. */
  @SuppressWarnings("unchecked") // as it was read
  JsonObject read(Marks.Input in) throws IOException {
    return new JsonObject((Map<String, Object>) read(this, "", in, 0));
  }

  /** Reads the value at the current token; {@code path} is a hash. */
  private Object read(Object owner, Object key, Marks.Input in, long path) throws IOException {
    Mark mark = GraphReader.markAt(in);
    boolean isScalar = in.currentToken().isScalarValue();
    Object value = readContent(in, mark, path);
    if (mark != Mark.NONE) {
      Marked marked = new Marked(mark, isScalar ? value : null);
      // Another object may take the place of a linked one.
      if (mark.role() == Role.COPY) {
        marksAt.put(path, marked);
      }
      if (isScalar) {
        ofScalars.computeIfAbsent(owner, first -> new HashMap<>()).put(key, marked);
      } else {
        ofContainers.put(value, mark);
      }
    }
    return value;
  }

  private Object readContent(Marks.Input in, Mark mark, long path) throws IOException {
    return switch (in.currentToken()) {
      case START_OBJECT -> {
        Map<String, Object> object = new LinkedHashMap<>();
        for (String name; (name = in.nextFieldName()) != null; ) {
          in.nextToken();
          object.put(name, read(object, name, in, Fingerprint.mix(path, Fingerprint.hash(name))));
        }
        if (mark.definesObject() || mark.role() == Role.REFERENCE) {
          object.put(mark.definesObject() ? Mark.ID : Mark.REF, new Link(mark));
        }
        yield object;
      }
      case START_ARRAY -> {
        List<Object> array = new ArrayList<>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
          array.add(read(array, array.size(), in, Fingerprint.mix(path, array.size())));
        }
        if (mark.role() == Role.REFERENCE) {
          array.set(1, new Link(mark));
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

  /** Writes the converted state. */
  void write(JsonObject state, Marks.Output out) throws IOException {
    write(this, "", state, out, 0);
  }

  /** Copies of a shared value stay shared if the migration has left them equal. */
  private void write(Object owner, Object key, Object value, Marks.Output out, long path)
      throws IOException {
    Object content = GraphWriter.contentOf(value);
    boolean isScalar = !(content instanceof Map || content instanceof List);
    Marked found = ofScalars.getOrDefault(owner, Map.of()).getOrDefault(key, marksAt.get(path));
    boolean applies = found != null && Objects.equals(found.value(), isScalar ? value : null);
    Mark link = linkOf(content);
    Mark mark =
        link != null
            ? link
            : ofContainers.getOrDefault(content, applies ? found.mark() : Mark.NONE);
    Object first =
        mark.id() == 0 || mark.role() == Role.REFERENCE
            ? null
            : shared.putIfAbsent(mark.id(), content);
    if (mark.role() == Role.REFERENCE || (link != null && first != null)) {
      boolean isIntact =
          first != null
              ? haveSameContent(first, content)
              : content instanceof Map<?, ?> map
                  ? map.size() == 1
                  : ((List<?>) content).size() == 2;
      if (!isIntact) {
        throw new IOException(
            format(
                "the migration has changed a \"@ref\" or a copy of the object %d: change the object only where it is defined",
                mark.id()));
      }
      out.writeReference(mark, content instanceof List);
      return;
    }
    out.markNext(
        mark == Mark.NONE
            ? null
            : first == null || areSame(first, content) ? mark : mark.as(Role.COPY, 0));
    writeContent(content, mark, out, path);
  }

  /** Returns the mark of a definition or a reference; null for any other value. */
  private Mark linkOf(Object content) {
    Object number =
        content instanceof Map<?, ?> map && !(map instanceof SortedMap)
            ? map.get(map.containsKey(Mark.REF) ? Mark.REF : Mark.ID)
            : content instanceof List<?> list && list.size() > 1 ? list.get(1) : null;
    Mark mark =
        number instanceof Link link ? link.mark : ofContainers.getOrDefault(content, Mark.NONE);
    return mark.role() == Role.COPY ? null : mark;
  }

  /** Compares two values, of which one may define an object to which the other refers. */
  private boolean areSame(Object one, Object other) {
    Object first = GraphWriter.contentOf(one);
    Object second = GraphWriter.contentOf(other);
    return (linkOf(first) == null || linkOf(second) == null)
        ? haveSameContent(first, second)
        : linkOf(first).id() == linkOf(second).id();
  }

  private boolean haveSameContent(Object one, Object other) {
    if (one instanceof Map<?, ?> first && other instanceof Map<?, ?> second) {
      // A copy has the name of its class only where a sealed supertype is declared.
      return Stream.concat(first.keySet().stream(), second.keySet().stream())
          .distinct()
          .allMatch(
              key ->
                  (first.containsKey(key) && second.containsKey(key))
                      ? areSame(first.get(key), second.get(key))
                      : Mark.TYPE.equals(key));
    }
    if (one instanceof List<?> first && other instanceof List<?> second) {
      return first.size() == second.size()
          && IntStream.range(0, first.size())
              .allMatch(at -> areSame(first.get(at), second.get(at)));
    }
    return new JsonArray().add(one).equals(new JsonArray().add(other));
  }

  private void writeContent(Object value, Mark mark, Marks.Output out, long path)
      throws IOException {
    if (value instanceof Map<?, ?> map
        && map.keySet().stream().allMatch(String.class::isInstance)) {
      out.writeStartObject();
      out.mark(mark.kind());
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        String name = (String) entry.getKey();
        // The generator has written the id.
        if (!mark.definesObject() || !name.equals(Mark.ID)) {
          out.writeFieldName(name);
          write(map, name, entry.getValue(), out, Fingerprint.mix(path, Fingerprint.hash(name)));
        }
      }
      out.writeEndObject();
    } else if (value instanceof List<?> list) {
      out.writeStartArray();
      out.mark(mark.kind());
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
}
