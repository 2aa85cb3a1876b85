package io.vertxraft.app.impl.managed;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.vertxraft.Codec;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The containers of a managed state, and their types. Immutable and thread-safe.
 *
 * @param <S> the type of the state
 */
public final class Schema<S> {
  /** The kinds of whole numbers, from narrow to wide. Those in one list have the same bytes. */
  private static final List<List<String>> WHOLE =
      List.of(
          List.of("byte", "short", "int", "long"),
          List.of("Byte", "Short", "Integer", "Long", "BigInteger"));

  /** Bounds the description of types that contain each other in many ways. */
  private static final int PATHS_MAX = 10_000;

  private final Class<S> type;
  private final Components components;
  private final List<Container> containers = new ArrayList<>();
  private final SortedMap<String, String> kinds = new TreeMap<>();
  private final Map<String, Integer> positions = new HashMap<>();
  private final Set<String> discardedPaths = new TreeSet<>();
  private final Set<Class<?>> records = new HashSet<>();
  private final Map<Class<?>, StoredClass> classes = new HashMap<>();
  private final boolean isEvolving;

  /**
   * Derives the schema from the state's class.
   *
   * @throws IllegalArgumentException if it has anything that cannot be stored
   */
  public Schema(Class<S> type, Map<Class<?>, Codec<Object>> codecs) {
    this(type, codecs, null);
  }

  /**
   * Derives the schema of a transactional state, whose rows may come from other releases.
   *
   * @param discarded the names of the removed components whose values need not be kept
   */
  public static <S> Schema<S> evolving(
      Class<S> type, Map<Class<?>, Codec<Object>> codecs, Map<Class<?>, Set<String>> discarded) {
    Schema<S> schema = new Schema<>(type, codecs, discarded);
    discarded.getOrDefault(type, Set.of()).forEach(name -> schema.discardedPaths.add("." + name));
    for (Class<?> owner : discarded.keySet()) {
      if (owner != type && !schema.records.contains(owner)) {
        throw new IllegalArgumentException(
            format(
                "discard names %s, which is no record in the values of %s: pass the class that had"
                    + " the component",
                owner.getName(), type.getSimpleName()));
      }
    }
    for (String path : schema.discardedPaths) {
      if (schema.kinds.containsKey(path)) {
        throw new IllegalArgumentException(
            format(
                "discard names %s%s, which still exists: remove the component or the call",
                type.getSimpleName(), path));
      }
    }
    return schema;
  }

  private Schema(
      Class<S> type, Map<Class<?>, Codec<Object>> codecs, Map<Class<?>, Set<String>> discarded) {
    this.type = type;
    this.isEvolving = discarded != null;
    this.components = Components.of(TypeFactory.defaultInstance().constructType(type));
    if (components == null) {
      throw new IllegalArgumentException(
          format(
              "the state %s is no record: declare a record of StateMap and StateValue components",
              type.getName()));
    }
    ValueTypes values = new ValueTypes(codecs, discarded);
    for (int i = 0; i < components.size(); i++) {
      Container container = container(components.name(i), components.type(i), values);
      containers.add(container);
      positions.put(container.name(), i);
      String path = "." + container.name();
      kinds.put(path, container.keyType() == null ? "StateValue" : "StateMap");
      if (container.keyType() != null) {
        container.keyType().describe(path + "[key]", kinds);
        container
            .keyType()
            .records()
            .forEach(key -> classes.put(key.rawClass(), new StoredClass(key, Set.of())));
      }
      describe(container.valueType(), path + "[*]", new ArrayList<>());
    }
    values.records().forEach(record -> classes.put(record.type(), record.stored()));
  }

  private Container container(String name, JavaType declared, ValueTypes values) {
    String path = type.getSimpleName() + "." + name;
    JavaType first = declared.containedTypeOrUnknown(0);
    if (declared.hasRawClass(StateValue.class)) {
      return new Container(name, null, values.of(first, path));
    } else if (declared.hasRawClass(StateMap.class)) {
      return new Container(
          name,
          KeyType.of(first, path + "[key]"),
          values.of(declared.containedTypeOrUnknown(1), path + "[*]"));
    }
    throw new IllegalArgumentException(
        format(
            "%s is a %s, which would not be saved: declare a StateMap or a StateValue",
            path, declared.toCanonical()));
  }

  private void describe(ValueType value, String path, List<ValueType> enclosing) {
    kinds.put(path, value.kind());
    if (!enclosing.contains(value) && kinds.size() < PATHS_MAX) {
      enclosing.add(value);
      if (value.writtenAs() instanceof RecordType record) {
        records.add(record.type());
        record.discarded().forEach(name -> discardedPaths.add(path + "." + name));
      }
      new TreeMap<>(value.parts()).forEach((step, part) -> describe(part, path + step, enclosing));
      enclosing.remove(value);
    }
  }

  /** Returns the kind of value at each path, such as {@code .accounts[*].balance}. */
  public SortedMap<String, String> kinds() {
    return Collections.unmodifiableSortedMap(kinds);
  }

  /** Returns the records in the keys and values. */
  public Map<Class<?>, StoredClass> classes() {
    return Collections.unmodifiableMap(classes);
  }

  /** Returns whether a value has the same bytes in two kinds, if it fits both. */
  static boolean isSameForm(String one, String other) {
    return holds(one, other) || holds(other, one);
  }

  /** Returns whether one kind reads every value of another, from the same bytes. */
  public static boolean holds(String wide, String narrow) {
    return wide.equals(narrow)
        || WHOLE.stream()
            .anyMatch(
                kinds -> kinds.contains(narrow) && kinds.indexOf(wide) > kinds.indexOf(narrow));
  }

  /** Returns whether a path is that of a container, or lies within it. */
  static boolean isWithin(String path, String container) {
    return path.equals("." + container) || path.startsWith("." + container + "[");
  }

  /** Returns the position of a container, or -1. */
  int positionOf(String name) {
    return positions.getOrDefault(name, -1);
  }

  boolean isEvolving() {
    return isEvolving;
  }

  /** Returns whether {@link #kinds} omits paths, because there are too many. */
  boolean isTruncated() {
    return kinds.size() >= PATHS_MAX;
  }

  /** Returns whether a path is that of a discarded component, or lies within one. */
  public boolean discards(String path) {
    return discardedPaths.stream()
        .anyMatch(
            each ->
                path.startsWith(each)
                    && (path.equals(each) || ".[(=".indexOf(path.charAt(each.length())) >= 0));
  }

  Set<String> discardedPaths() {
    return discardedPaths;
  }

  List<Container> containers() {
    return containers;
  }

  S create(Object[] views) {
    return type.cast(components.create(views));
  }
}
