package io.vertxraft.app.impl.types;

import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The types that hold other values. Sets and maps are written in a fixed order, because that of a
 * hash table differs between members.
 */
public final class CollectionTypes {
  private CollectionTypes() {}

  /** Is written like its content, so a component may change between nullable and optional. */
  public record OptionalType(ValueType content) implements ValueType {
    @Override
    public void write(Object value, JsonText out) {
      content.write(((Optional<?>) value).orElseThrow(), out);
    }

    @Override
    public Object read(JsonReader in) throws IOException {
      return Optional.of(content.read(in));
    }

    @Override
    public int compare(Object one, Object other) {
      return content.compareNullable(
          ((Optional<?>) one).orElse(null), ((Optional<?>) other).orElse(null));
    }

    @Override
    public Object absent() {
      return Optional.empty();
    }

    @Override
    public String kind() {
      return content.kind();
    }

    @Override
    public Map<String, ValueType> parts() {
      return content.parts();
    }

    @Override
    public ValueType writtenAs() {
      return content.writtenAs();
    }

    @Override
    public boolean hasRecords() {
      return content.hasRecords();
    }
  }

  /** An {@code OptionalInt}, {@code OptionalLong} or {@code OptionalDouble}, like its content. */
  public record OptionalNumberType(OptionalNumber form, ValueType content) implements ValueType {
    @Override
    public void write(Object value, JsonText out) {
      content.write(form.unwrap(value), out);
    }

    @Override
    public Object read(JsonReader in) throws IOException {
      return form.wrap(content.read(in));
    }

    @Override
    public int compare(Object one, Object other) {
      return content.compareNullable(form.unwrap(one), form.unwrap(other));
    }

    @Override
    public Object absent() {
      return form.wrap(null);
    }

    @Override
    public String kind() {
      return content.kind();
    }
  }

  public record ListType(ValueType element) implements ValueType {
    @Override
    public void write(Object value, JsonText out) {
      out.open("[");
      for (Object each : (Collection<?>) value) {
        element.writeOrNull(each, out.next());
      }
      out.close("]");
    }

    @Override
    public Object read(JsonReader in) throws IOException {
      return Collections.unmodifiableList(readAll(element, in, new ArrayList<>()));
    }

    @Override
    public String kind() {
      return "list";
    }

    @Override
    public Map<String, ValueType> parts() {
      return Map.of("[*]", element);
    }

    @Override
    public boolean hasRecords() {
      return element.hasRecords();
    }
  }

  /** A {@code Queue} or {@code Deque}, like a list from its head to its tail. */
  record QueueType(ListType list) implements ValueType {
    @Override
    public void write(Object value, JsonText out) {
      if (value instanceof PriorityQueue || value instanceof PriorityBlockingQueue) {
        throw new IllegalArgumentException(
            "a priority queue would lose its order: use a StateMap with the priority in its key");
      }
      list.write(value, out);
    }

    @Override
    @SuppressWarnings("JdkObsolete") // an ArrayDeque has no equals, and cannot hold null
    public Object read(JsonReader in) throws IOException {
      return readAll(list.element(), in, new LinkedList<>());
    }

    @Override
    public String kind() {
      return list.kind();
    }

    @Override
    public Map<String, ValueType> parts() {
      return list.parts();
    }

    @Override
    public ValueType writtenAs() {
      return list;
    }

    @Override
    public boolean hasRecords() {
      return list.hasRecords();
    }
  }

  /** Is written like any set, so the order in which the constants are declared may change. */
  record EnumSetType(Class<?> constants, SetType set) implements ValueType {
    @Override
    public void write(Object value, JsonText out) {
      set.write(value, out);
    }

    @Override
    public Object read(JsonReader in) throws IOException {
      return copyOf(readAll(set.element(), in, new ArrayList<>()));
    }

    @SuppressWarnings("unchecked") // the class is an enum
    private <E extends Enum<E>> Set<E> copyOf(List<Object> elements) {
      if (elements.contains(null)) {
        throw new IllegalArgumentException("it has null in an EnumSet: declare a Set");
      }
      Class<E> type = (Class<E>) constants;
      Set<E> copy = EnumSet.noneOf(type);
      elements.forEach(each -> copy.add(type.cast(each)));
      return copy;
    }

    @Override
    public String kind() {
      return set.kind();
    }

    @Override
    public Map<String, ValueType> parts() {
      return set.parts();
    }
  }

  public record SetType(ValueType element) implements ValueType {
    @Override
    public void write(Object value, JsonText out) {
      writeSorted((Set<?>) value, each -> each, element, element::writeOrNull, out);
    }

    @Override
    public Object read(JsonReader in) throws IOException {
      int from = in.start();
      List<Object> elements = readAll(element, in, new ArrayList<>());
      Set<Object> set = Collections.unmodifiableSet(new LinkedHashSet<>(elements));
      Origins.noteCollection(in, from, this, set, elements, set.size());
      return set;
    }

    @Override
    public String kind() {
      return "set";
    }

    @Override
    public Map<String, ValueType> parts() {
      return Map.of("[*]", element);
    }

    @Override
    public boolean hasRecords() {
      return element.hasRecords();
    }
  }

  /** A map, as an array of pairs. */
  public record MapType(ValueType key, ValueType content) implements ValueType {
    @Override
    public void write(Object value, JsonText out) {
      writeSorted(((Map<?, ?>) value).entrySet(), Map.Entry::getKey, key, this::writePair, out);
    }

    private void writePair(Map.Entry<?, ?> pair, JsonText out) {
      key.writeOrNull(pair.getKey(), out.open("["));
      content.writeOrNull(pair.getValue(), out.append(","));
      out.close("]");
    }

    @Override
    public Object read(JsonReader in) throws IOException {
      ValueType.expect(in.currentToken(), JsonToken.START_ARRAY);
      int from = in.start();
      List<Object> keys = new ArrayList<>();
      Map<Object, Object> map = new LinkedHashMap<>();
      while (in.nextToken() != JsonToken.END_ARRAY) {
        ValueType.expect(in.currentToken(), JsonToken.START_ARRAY);
        in.nextToken();
        Object read = key.readOrAbsent(in);
        keys.add(read);
        in.nextToken();
        map.put(read, content.readOrAbsent(in));
        ValueType.expect(in.nextToken(), JsonToken.END_ARRAY);
      }
      Map<Object, Object> view = Collections.unmodifiableMap(map);
      Origins.noteCollection(in, from, this, view, keys, map.size());
      return view;
    }

    @Override
    public String kind() {
      return "map";
    }

    @Override
    public Map<String, ValueType> parts() {
      return Map.of("[key]", key, "[*]", content);
    }

    @Override
    public boolean hasRecords() {
      return key.hasRecords() || content.hasRecords();
    }
  }

  /** An element of a set or a pair of a map, with its JSON. */
  public record Written(Object key, String json) {}

  private static <T> void writeSorted(
      Collection<? extends T> elements,
      Function<T, Object> keyOf,
      ValueType keyType,
      BiConsumer<T, JsonText> write,
      JsonText out) {
    List<Written> written = new ArrayList<>();
    long length = 0;
    for (T element : elements) {
      JsonText text = out.nested();
      write.accept(element, text);
      String json = text.toString();
      length += json.length();
      JsonText.requireFits(length);
      written.add(new Written(keyOf.apply(element), json));
    }
    writeSorted(written, keyType, out);
  }

  /** Sorts by the natural order of the keys, if they have one, and then by the JSON. */
  public static void writeSorted(List<Written> written, ValueType keyType, JsonText out) {
    out.open("[");
    written.sort(
        Comparator.comparing(Written::key, keyType::compareNullable).thenComparing(Written::json));
    written.forEach(each -> out.next().append(each.json()));
    out.close("]");
  }

  private static <C extends Collection<Object>> C readAll(ValueType element, JsonReader in, C into)
      throws IOException {
    ValueType.expect(in.currentToken(), JsonToken.START_ARRAY);
    while (in.nextToken() != JsonToken.END_ARRAY) {
      into.add(element.readOrAbsent(in));
    }
    return into;
  }
}
