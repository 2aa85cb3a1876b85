package io.vertxraft.app.impl.json.graph;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonToken;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Shareable;
import io.vertxraft.app.impl.json.graph.Marks.Mark;
import io.vertxraft.app.impl.json.values.ContainerTypes;
import io.vertxraft.app.impl.json.values.Fingerprint;
import io.vertxraft.app.impl.json.values.Sharing.Role;
import java.io.IOException;
import java.math.BigDecimal;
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
 * A state as a tree for a migration. A value keeps its mark if the migration moves or copies it. A
 * new one gets the mark of the value that it has replaced.
 */
public final class MarkedTree {
  /** The number in an {@code "@id"} or {@code "@ref"}. A copy of the tree keeps its class. */
  @SuppressWarnings("serial")
  private static final class Link extends BigInteger {
    private final transient Mark mark;

    Link(Mark mark) {
      super(Integer.toString(mark.id()));
      this.mark = mark;
    }
  }

  /** A map, a list or a marked scalar as it was read. Its path is a hash. */
  private record Origin(Mark mark, long path, Object scalar, int size) {}

  /** A map whose deep copy has the same origin. */
  @SuppressWarnings("serial")
  private final class Entries extends LinkedHashMap<String, Object> implements Shareable {
    @Override
    public Shareable copy() {
      return copied(this, new JsonObject(this).copy());
    }
  }

  /** A list whose deep copy has the same origin. */
  @SuppressWarnings("serial")
  private final class Elements extends ArrayList<Object> implements Shareable {
    @Override
    public Shareable copy() {
      return copied(this, new JsonArray(this).copy());
    }
  }

  private final IdentityHashMap<Object, Origin> origins = new IdentityHashMap<>();

  /** By their paths; after the migration, only those that it has removed. */
  private final Map<Long, Origin> replaceable = new HashMap<>();

  /** The first value that was written with each id. */
  private final Map<Integer, Object> shared = new HashMap<>();

  /** Unless the state had {@link NullKeys#NAME}, a migration that writes it means null. */
  private boolean hadReservedName;

  /** Reads the state at the current token. */
  @SuppressWarnings("unchecked") // as it was read
  public JsonObject read(Marks.Input in) throws IOException {
    return new JsonObject((Map<String, Object>) read(in, 0));
  }

  private Object read(Marks.Input in, long path) throws IOException {
    Mark mark = GraphReader.markAt(in);
    boolean isScalar = in.currentToken().isScalarValue();
    Object value = readContent(in, mark, path);
    if (value == null || (isScalar && mark == Mark.NONE)) {
      return value;
    }
    value = distinct(value);
    Origin origin =
        new Origin(
            mark, path, isScalar ? value : null, value instanceof List<?> list ? list.size() : 0);
    origins.put(value, origin);
    // Another object may take the place of a linked one.
    if (mark.role() == Role.COPY && (mark != Mark.NONE || value instanceof List)) {
      replaceable.put(path, origin);
    }
    return value;
  }

  /** Returns an instance that no other place has. */
  @SuppressWarnings({"removal", "deprecation", "BoxedPrimitiveConstructor"}) // valueOf has a cache
  private static Object distinct(Object value) {
    if (value instanceof Integer number) {
      return new Integer(number);
    }
    if (value instanceof Boolean flag) {
      return new Boolean(flag);
    }
    if (value instanceof BigDecimal number) {
      return new BigDecimal(number.unscaledValue(), number.scale());
    }
    return value instanceof String text ? new String(text) : value;
  }

  private Shareable copied(Object original, Shareable copy) {
    origins.put(ContainerTypes.contentOf(copy), origins.get(original));
    return copy;
  }

  private Object readContent(Marks.Input in, Mark mark, long path) throws IOException {
    return switch (in.currentToken()) {
      case START_OBJECT -> {
        Map<String, Object> object = new Entries();
        for (String name; (name = in.nextFieldName()) != null; ) {
          in.nextToken();
          hadReservedName |= name.equals(NullKeys.NAME);
          object.put(name, read(in, Fingerprint.mix(path, Fingerprint.hash(name))));
        }
        if (mark.definesObject() || mark.role() == Role.REFERENCE) {
          object.put(mark.definesObject() ? Mark.ID : Mark.REF, new Link(mark));
        }
        yield object;
      }
      case START_ARRAY -> {
        List<Object> array = new Elements();
        while (in.nextToken() != JsonToken.END_ARRAY) {
          array.add(read(in, Fingerprint.mix(path, array.size())));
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
  public void write(JsonObject state, Marks.Output out) throws IOException {
    findKept(state);
    write(state, out, 0, false);
  }

  private void findKept(Object value) {
    Object content = ContainerTypes.contentOf(value);
    if (origins.get(content) != null) {
      replaceable.remove(origins.get(content).path());
    }
    if (content instanceof Map<?, ?> map) {
      map.values().forEach(this::findKept);
    } else if (content instanceof List<?> list) {
      list.forEach(this::findKept);
    }
  }

  /** Returns the mark of a value that the migration has created. */
  private Mark inherited(Object content, Origin replaced, boolean isShifted) {
    boolean isScalar = !(content instanceof Map || content instanceof List);
    if (replaced == null
        || !Objects.equals(replaced.scalar(), isScalar ? content : null)
        || content == null) {
      return content instanceof Long ? new Mark("Long", 0, 0, Role.COPY, null) : Mark.NONE;
    }
    return isShifted ? new Mark(null, 0, 0, Role.COPY, replaced.mark().kind()) : replaced.mark();
  }

  /**
   * Copies of a shared value stay shared if the migration has left them equal.
   *
   * @param isShifted whether the path leads through a list whose length has changed
   */
  private void write(Object value, Marks.Output out, long path, boolean isShifted)
      throws IOException {
    Object content = ContainerTypes.contentOf(value);
    Origin own = origins.get(content);
    Origin origin = own == null ? replaceable.get(path) : own;
    Mark link = linkOf(content);
    Mark mark =
        link != null ? link : own != null ? own.mark() : inherited(content, origin, isShifted);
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
    boolean isResized =
        content instanceof List<?> list && (origin == null || origin.size() != list.size());
    writeContent(
        content,
        mark,
        out,
        own == null ? path : own.path(),
        isResized || (isShifted && own == null));
  }

  /** Returns the mark of a definition or a reference; null for any other value. */
  private Mark linkOf(Object content) {
    Object number =
        content instanceof Map<?, ?> map && !(map instanceof SortedMap)
            ? map.get(map.containsKey(Mark.REF) ? Mark.REF : Mark.ID)
            : content instanceof List<?> list && list.size() > 1 ? list.get(1) : null;
    Origin origin = origins.get(content);
    Mark mark =
        number instanceof Link link ? link.mark : origin == null ? Mark.NONE : origin.mark();
    return mark.role() == Role.COPY ? null : mark;
  }

  /** Compares two values, of which one may define an object to which the other refers. */
  private boolean areSame(Object one, Object other) {
    Object first = ContainerTypes.contentOf(one);
    Object second = ContainerTypes.contentOf(other);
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

  private void writeContent(Object value, Mark mark, Marks.Output out, long path, boolean isShifted)
      throws IOException {
    if (value instanceof Map<?, ?> map
        && map.keySet().stream().allMatch(String.class::isInstance)) {
      out.writeStartObject();
      out.mark(mark.kind());
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        String name = (String) entry.getKey();
        // The generator has written the id.
        if (!mark.definesObject() || !name.equals(Mark.ID)) {
          out.hasNullKeys |= !hadReservedName && name.equals(NullKeys.NAME);
          out.writeFieldName(name);
          write(entry.getValue(), out, Fingerprint.mix(path, Fingerprint.hash(name)), isShifted);
        }
      }
      out.writeEndObject();
    } else if (value instanceof List<?> list) {
      out.writeStartArray();
      out.mark(mark.kind());
      int position = 0;
      for (Object element : list) {
        write(element, out, Fingerprint.mix(path, position++), isShifted);
      }
      out.writeEndArray();
    } else if (value instanceof String text) {
      out.writeString(text);
    } else {
      out.writeObject(value);
    }
  }
}
