package io.vertxraft.app.impl.managed;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.vertxraft.Codec;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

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

  /**
   * Derives the schema from the state's class.
   *
   * @throws IllegalArgumentException if it has anything that cannot be stored
   */
  public Schema(Class<S> type, Map<Class<?>, Codec<Object>> codecs) {
    this.type = type;
    this.components = Components.of(TypeFactory.defaultInstance().constructType(type));
    if (components == null) {
      throw new IllegalArgumentException(
          format(
              "the state %s is no record: declare a record of StateMap and StateValue components",
              type.getName()));
    }
    ValueTypes values = new ValueTypes(codecs);
    for (int i = 0; i < components.size(); i++) {
      Container container = container(components.name(i), components.type(i), values);
      containers.add(container);
      String path = "." + container.name();
      kinds.put(path, container.keyType() == null ? "StateValue" : "StateMap");
      if (container.keyType() != null) {
        container.keyType().describe(path + "[key]", kinds);
      }
      describe(container.valueType(), path + "[*]", new ArrayList<>());
    }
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
      new TreeMap<>(value.parts()).forEach((step, part) -> describe(part, path + step, enclosing));
      enclosing.remove(value);
    }
  }

  /** Returns the kind of value at each path, such as {@code .accounts[*].balance}. */
  public SortedMap<String, String> kinds() {
    return Collections.unmodifiableSortedMap(kinds);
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
    return containers.stream().map(Container::name).toList().indexOf(name);
  }

  List<Container> containers() {
    return containers;
  }

  S create(Object[] views) {
    return type.cast(components.create(views));
  }
}
