package io.vertxraft.compatibility;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Routes or metrics with their properties, one per line: {@code name} or {@code name: property
 * property}. A later release may add both.
 */
final class Names {
  private final Map<String, Set<String>> properties = new TreeMap<>();

  static Names parse(List<String> lines) {
    Names names = new Names();
    for (String line : lines) {
      String[] parts = line.split(": ", 2);
      names.add(parts[0], parts.length == 1 ? List.of() : List.of(parts[1].split(" ", -1)));
    }
    return names;
  }

  void add(String name, Collection<String> more) {
    properties.computeIfAbsent(name, absent -> new TreeSet<>()).addAll(more);
  }

  /** Removes what the others have, so that only missing names and properties remain. */
  void removeAll(Names others) {
    others.properties.forEach(
        (name, found) -> {
          Set<String> wanted = properties.get(name);
          if (wanted != null) {
            wanted.removeAll(found);
            if (wanted.isEmpty()) {
              properties.remove(name);
            }
          }
        });
  }

  List<String> names() {
    return List.copyOf(properties.keySet());
  }

  List<String> lines() {
    return properties.entrySet().stream()
        .map(
            entry ->
                entry.getKey()
                    + (entry.getValue().isEmpty() ? "" : ": " + String.join(" ", entry.getValue())))
        .toList();
  }
}
