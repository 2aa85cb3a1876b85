package io.vertxraft.app.impl.json.graph;

import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import io.vertxraft.app.impl.json.values.ContainerTypes;
import io.vertxraft.app.impl.json.values.Unordered;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Makes one load reverse the order of hash tables, to find handlers that depend on it. Another
 * capacity would not do, because small numbers and short strings keep their order in any table.
 */
public final class HashOrder {
  private final Predicate<String> reverses;
  private final Map<String, List<Object>> tables = new TreeMap<>();

  /** Selects the tables to reverse by their property, such as {@code Pool.load}. */
  public HashOrder(Predicate<String> reverses) {
    this.reverses = reverses;
  }

  /** Returns the properties in which the load has found hash tables. */
  public Set<String> properties() {
    return tables.keySet();
  }

  /** Returns the substitute for an empty container; null if it has none. */
  Object replace(Object empty, JavaType declared, BeanProperty property) {
    if (!ContainerTypes.isHashed(empty)) {
      return null;
    }
    String name =
        property == null || property.getMember() == null
            ? "an untyped value"
            : property.getMember().getDeclaringClass().getSimpleName() + "." + property.getName();
    Object table = empty instanceof Map ? new Unordered.Concurrent<>() : new Unordered.Elements<>();
    if (declared.hasRawClass(ConcurrentHashMap.class)) {
      // No subclass can change the order of its keys, so another capacity has to do.
      table = new ConcurrentHashMap<>(reverses.test(name) ? 256 : 1);
    } else if (!declared.getRawClass().isInstance(table)) {
      return null;
    }
    tables.computeIfAbsent(name, first -> new ArrayList<>()).add(table);
    return table;
  }

  /** Reverses the selected tables, once they are filled. */
  public void apply() {
    tables.keySet().stream()
        .filter(reverses)
        .flatMap(name -> tables.get(name).stream())
        .forEach(HashOrder::reverse);
  }

  @SuppressWarnings("unchecked") // each gets its own elements back
  private static void reverse(Object table) {
    Map<Object, Object> map = table instanceof Map ? (Map<Object, Object>) table : null;
    Set<Object> keys = map == null ? (Set<Object>) table : map.keySet();
    List<Object> reversed = new ArrayList<>(keys);
    Collections.reverse(reversed);
    if (map == null) {
      keys.clear();
      keys.addAll(reversed);
    } else {
      reversed.forEach(key -> map.put(key, map.remove(key)));
    }
  }
}
