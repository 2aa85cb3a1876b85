package io.vertxraft.app.scenarios.transactional;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The three rules of the manual on plain trees, without the library. */
final class ReferenceRows {
  /** A record of any release. Sets, maps, lists and scalars stand for themselves. */
  record Node(String type, Map<String, Object> parts) {}

  private static final String UNKNOWN = "note";

  final Map<Integer, Object> rows = new TreeMap<>();
  private final Class<?> release;
  private final Map<Object, Node> read = new IdentityHashMap<>();

  /** The stored entries for which a set's element or a map's key stands. */
  private final Map<Object, Map<Object, Object>> equal = new IdentityHashMap<>();

  /** Creates rows for the records that are nested in a class, which lack {@link #UNKNOWN}. */
  ReferenceRows(Class<?> release) {
    this.release = release;
  }

  static Object treeOf(Object value) {
    return new ReferenceRows(null).store(value, null);
  }

  Object get(int key) {
    return decode(rows.get(key));
  }

  void put(int key, Object value) {
    rows.put(key, store(value, rows.get(key)));
  }

  private Object store(Object value, Object replaced) {
    if (value instanceof Optional<?> optional) {
      return store(optional.orElse(null), replaced);
    } else if (value instanceof Record) {
      return read.containsKey(value) ? read.get(value) : built(value, replaced);
    } else if (value instanceof List<?> list) {
      List<Object> others = new ArrayList<>(replaced instanceof List<?> old ? old : List.of());
      list.forEach(each -> others.remove(read.get(each)));
      List<Object> stored = new ArrayList<>();
      for (Object each : list) {
        Object same =
            others.stream()
                .filter(old -> !read.containsKey(each) && decode(old).equals(each))
                .findFirst()
                .orElse(null);
        others.remove(same);
        stored.add(store(each, same));
      }
      return stored;
    } else if (value instanceof Set<?> set) {
      return entries(asMap(set), asMap(replaced)).keySet();
    }
    return value instanceof Map<?, ?> map ? entries(map, asMap(replaced)) : value;
  }

  private Node built(Object record, Object replaced) {
    String type = record.getClass().getSimpleName();
    Map<String, Object> old =
        replaced instanceof Node node && node.type().equals(type) ? node.parts() : Map.of();
    Map<String, Object> parts = new TreeMap<>();
    parts.put(UNKNOWN, old.get(UNKNOWN));
    for (RecordComponent each : record.getClass().getRecordComponents()) {
      try {
        each.getAccessor().setAccessible(true);
        parts.put(
            each.getName(), store(each.getAccessor().invoke(record), old.get(each.getName())));
      } catch (ReflectiveOperationException e) {
        throw new LinkageError(type, e);
      }
    }
    return new Node(type, parts);
  }

  private Map<Object, Object> entries(Map<?, ?> map, Map<Object, Object> replaced) {
    Map<Object, Object> stored = new LinkedHashMap<>();
    map.forEach(
        (key, value) -> {
          Map<Object, Object> same = new LinkedHashMap<>(replaced);
          same.keySet().removeIf(old -> !decode(old).equals(key));
          Map<Object, Object> kept = equal.getOrDefault(key, same);
          Object seen =
              kept.size() > 1
                  ? last(kept.values())
                  : same.getOrDefault(read.get(key), last(same.values()));
          stored.putAll(kept);
          stored.put(kept.isEmpty() ? store(key, null) : last(kept.keySet()), store(value, seen));
        });
    return stored;
  }

  private Object decode(Object tree) {
    if (tree instanceof Node node) {
      Object record = create(node);
      read.put(record, node);
      return record;
    } else if (tree instanceof List<?> list) {
      return list.stream().map(this::decode).toList();
    } else if (!(tree instanceof Set || tree instanceof Map)) {
      return tree;
    }
    Map<Object, Object> map = new LinkedHashMap<>();
    Map<Object, Map<Object, Object>> groups = new HashMap<>();
    asMap(tree)
        .forEach(
            (key, value) -> {
              Object decoded = decode(key);
              map.put(decoded, decode(value));
              groups.computeIfAbsent(decoded, first -> new LinkedHashMap<>()).put(key, value);
            });
    equal.putAll(groups);
    return tree instanceof Set ? new LinkedHashSet<>(map.keySet()) : map;
  }

  private Object create(Node node) {
    try {
      Class<?> type = Class.forName(release.getName() + "$" + node.type());
      Constructor<?> constructor = type.getDeclaredConstructors()[0];
      constructor.setAccessible(true);
      return constructor.newInstance(
          Arrays.stream(type.getRecordComponents())
              .map(
                  each -> {
                    Object part = decode(node.parts().get(each.getName()));
                    return each.getType() == Optional.class ? Optional.ofNullable(part) : part;
                  })
              .toArray());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(node.type(), e);
    }
  }

  /** A set counts as a map without values. */
  private static Map<Object, Object> asMap(Object collection) {
    Map<Object, Object> map = new LinkedHashMap<>();
    if (collection instanceof Set<?> set) {
      set.forEach(each -> map.put(each, null));
    } else if (collection instanceof Map<?, ?> entries) {
      map.putAll(entries);
    }
    return map;
  }

  private static Object last(Iterable<Object> values) {
    Object last = null;
    for (Object each : values) {
      last = each;
    }
    return last;
  }
}
