package io.vertxraft.app.impl.state;

import io.vertxraft.app.impl.types.CallerClasses;
import io.vertxraft.app.impl.types.CollectionTypes.ListType;
import io.vertxraft.app.impl.types.CollectionTypes.MapType;
import io.vertxraft.app.impl.types.ComponentFilter;
import io.vertxraft.app.impl.types.Json;
import io.vertxraft.app.impl.types.Origins;
import io.vertxraft.app.impl.types.ValueType;
import io.vertxraft.impl.process.OutOfMemory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Finds the stored entries of a list, set or map that each of its new entries replaces. */
final class ReplacedEntries {
  private final Origins origins;

  /** Leaves the components that both this release and the caller know. */
  private final ComponentFilter known;

  ReplacedEntries(Origins origins, CallerClasses caller) {
    this.origins = origins;
    this.known = new ComponentFilter((owner, name, record) -> !caller.lacks(owner, name), true);
  }

  /**
   * Returns the replaced entries for each element or key. One that was read from the stored
   * collection replaces itself. Any other replaces the first equal one of a list, or all equal ones
   * of a set or map.
   */
  List<List<Json>> match(ValueType collection, List<?> keys, Json stored) {
    ValueType keyType =
        collection instanceof MapType map ? map.key() : collection.parts().get("[*]");
    List<Json> entries = stored.elements();
    List<Json> storedKeys =
        collection instanceof MapType
            ? entries.stream().map(pair -> pair.element(0)).toList()
            : entries;
    boolean[] isTaken = new boolean[entries.size()];
    Map<Json, Deque<Integer>> same = index(storedKeys, isTaken, json -> json);
    List<List<Json>> matches = new ArrayList<>();
    for (Object key : keys) {
      Deque<Integer> itself = same.get(origins.jsonOf(key, null));
      Integer at = itself == null ? null : itself.poll();
      if (at != null) {
        isTaken[at] = true;
        matches.add(List.of(entries.get(at)));
      } else {
        // An element that was read has its own values, and leaves those here to a built one.
        matches.add(origins.isRead(key) && collection instanceof ListType ? List.of() : null);
      }
    }
    if (matches.contains(null)) {
      Map<Json, Deque<Integer>> equal =
          index(storedKeys, isTaken, json -> knownPartOf(keyType, json));
      for (int i = 0; i < keys.size(); i++) {
        if (matches.get(i) == null) {
          Deque<Integer> found =
              equal.isEmpty() ? null : equal.get(knownPart(keyType, keys.get(i)));
          matches.set(i, take(found, collection instanceof ListType ? 1 : entries.size(), entries));
        }
      }
    }
    return matches;
  }

  private static Map<Json, Deque<Integer>> index(
      List<Json> keys, boolean[] isTaken, UnaryOperator<Json> form) {
    Map<Json, Deque<Integer>> positions = new HashMap<>();
    for (int at = 0; at < keys.size(); at++) {
      if (!isTaken[at]) {
        positions.computeIfAbsent(form.apply(keys.get(at)), key -> new ArrayDeque<>(1)).add(at);
      }
    }
    return positions;
  }

  private static List<Json> take(Deque<Integer> positions, int countMax, List<Json> entries) {
    List<Json> taken = new ArrayList<>();
    while (positions != null && !positions.isEmpty() && taken.size() < countMax) {
      taken.add(entries.get(positions.remove()));
    }
    return taken;
  }

  private Json knownPart(ValueType type, Object value) {
    return known.apply(type, Json.of(type.encode(value)));
  }

  private Json knownPartOf(ValueType type, Json stored) {
    try {
      return knownPart(type, type.decode(stored.toBytes()));
    } catch (RuntimeException unreadable) {
      OutOfMemory.rethrowFrom(unreadable);
      // It has an unknown subtype or constant, so no value of this release equals it.
      return stored;
    }
  }
}
