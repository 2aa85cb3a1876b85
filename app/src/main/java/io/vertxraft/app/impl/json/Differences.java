package io.vertxraft.app.impl.json;

import java.util.HashMap;
import java.util.Map;

/**
 * Counts where the JSON of one write differs from this release's classes.
 *
 * @param absent the components of stored classes that have no property
 * @param further the properties that have no component
 */
record Differences(Map<Name, Integer> absent, Map<Name, Integer> further) {
  /** A component or property of a class. */
  record Name(Class<?> owner, String text) {}

  Differences() {
    this(new HashMap<>(), new HashMap<>());
  }

  void addAbsent(Class<?> owner, String component) {
    absent.merge(new Name(owner, component), 1, Integer::sum);
  }

  void addFurther(Class<?> owner, String property) {
    further.merge(new Name(owner, property), 1, Integer::sum);
  }

  /** Returns the differences that occur more often here than in another JSON of the same write. */
  Differences minus(Differences other) {
    return new Differences(minus(absent, other.absent), minus(further, other.further));
  }

  private static Map<Name, Integer> minus(Map<Name, Integer> counts, Map<Name, Integer> others) {
    Map<Name, Integer> rest = new HashMap<>(counts);
    rest.replaceAll((name, count) -> count - others.getOrDefault(name, 0));
    rest.values().removeIf(count -> count <= 0);
    return rest;
  }
}
