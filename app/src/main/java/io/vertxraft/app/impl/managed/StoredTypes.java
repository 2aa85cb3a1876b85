package io.vertxraft.app.impl.managed;

import static io.vertxraft.impl.text.Text.format;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The types that the rows of a transactional state may hold, compared with one release's classes.
 * They are the union of what all leaders have declared, each before its first write. Immutable.
 *
 * <p>Invariant: from the first call on, the types depend only on the log. Those that a member
 * <em>inherits</em> at the switch from a managed model come from its own release, so they hold only
 * until then, and the first leader declares its own.
 */
public final class StoredTypes {
  /** The kind of a component that is known only from {@code RaftModel.discard}. */
  static final String DISCARDED = "discarded";

  /** Precedes an inherited kind in a snapshot. */
  private static final String INHERITED = "inherited ";

  private final Schema<?> schema;
  private final SortedMap<String, String> saved;
  private final SortedMap<String, String> kinds = new TreeMap<>();
  private final Set<String> inherited = new TreeSet<>();
  private final SortedMap<String, String> undeclared = new TreeMap<>();

  /** The paths of the components that the classes lack and do not discard. */
  private final List<String> unknown = new ArrayList<>();

  private final boolean hasUnknown;
  private final String misfit;

  /** Compares the kinds at each path, as in {@link Schema#kinds}, with a schema. */
  public StoredTypes(Schema<?> schema, Map<String, String> stored) {
    this.schema = schema;
    this.saved = Collections.unmodifiableSortedMap(new TreeMap<>(stored));
    saved.forEach(this::add);
    schema.discardedPaths().stream()
        .filter(path -> !kinds.containsKey(path))
        .forEach(path -> undeclared.put(path, DISCARDED));
    schema
        .kinds()
        .forEach(
            (path, own) -> {
              if (!Schema.holds(kinds.getOrDefault(path, DISCARDED), own)) {
                undeclared.put(path, own);
              }
            });
    kinds.keySet().stream().filter(this::isUnknown).forEach(unknown::add);
    // Comparing whole paths also finds a name that looks like another kind of step.
    this.hasUnknown =
        schema.isTruncated()
            || kinds.keySet().stream()
                .filter(path -> !schema.kinds().containsKey(path) && !schema.discards(path))
                .anyMatch(
                    path ->
                        schema.containers().stream()
                            .anyMatch(each -> Schema.isWithin(path, each.name())));
    this.misfit = findMisfit();
  }

  private void add(String path, String kind) {
    if (kind.startsWith(INHERITED)) {
      kinds.put(path, kind.substring(INHERITED.length()));
      inherited.add(path);
      undeclared.put(path, kinds.get(path));
    } else {
      kinds.put(path, kind);
    }
  }

  private boolean isUnknown(String path) {
    String owner = ownerOf(path);
    return owner != null
        && (owner.isEmpty() || "record".equals(schema.kinds().get(owner)))
        && !schema.kinds().containsKey(path)
        && !schema.discardedPaths().contains(path)
        && !kinds.get(path).equals(DISCARDED);
  }

  /** Returns the path of a component's record, which is empty for the state; otherwise null. */
  private static String ownerOf(String path) {
    int dot = path.lastIndexOf('.');
    return path.substring(dot).chars().anyMatch(c -> "[(=".indexOf(c) >= 0)
        ? null
        : path.substring(0, dot);
  }

  /** Returns the kind of value at each path, in the form of a snapshot. */
  SortedMap<String, String> saved() {
    return saved;
  }

  /** Returns what a leader with these classes must declare before it writes. */
  public SortedMap<String, String> undeclared() {
    return Collections.unmodifiableSortedMap(undeclared);
  }

  StoredTypes with(Map<String, String> declared) {
    Map<String, String> union = new TreeMap<>(saved);
    union.putAll(declared);
    return new StoredTypes(schema, union);
  }

  static StoredTypes inherited(Schema<?> schema, Schema<?> earlier) {
    Map<String, String> marked = new TreeMap<>();
    earlier.kinds().forEach((path, kind) -> marked.put(path, INHERITED + kind));
    return new StoredTypes(schema, marked);
  }

  /** Returns the types without the inherited ones that no leader has declared. */
  StoredTypes onlyDeclared() {
    if (inherited.isEmpty()) {
      return this;
    }
    Map<String, String> declared = new TreeMap<>(saved);
    declared.keySet().removeAll(inherited);
    return new StoredTypes(schema, declared);
  }

  /** Returns whether the rows of the schema's containers may have parts that the classes lack. */
  public boolean hasUnknown() {
    return hasUnknown;
  }

  /** Returns the names of the parts of a container's key, as in {@link KeyType#partNames}. */
  List<String> keyParts(String container) {
    String kind = kinds.getOrDefault("." + container + "[key]", "");
    return kind.startsWith("(") && kind.length() > 2
        ? List.of(kind.substring(1, kind.length() - 1).split(", ", -1))
        : List.of();
  }

  /** Names a stored type that the classes have changed, with the remedy; or returns null. */
  public String conflict() {
    for (Map.Entry<String, String> own : undeclared.entrySet()) {
      String stored = kinds.getOrDefault(own.getKey(), DISCARDED);
      if (!stored.equals(DISCARDED) && !Schema.isSameForm(stored, own.getValue())) {
        return format(
            "%s has changed from %s to %s: restore the type, and add a component or container with"
                + " a new name",
            own.getKey(), stored, own.getValue());
      }
    }
    return null;
  }

  /**
   * Like {@link #conflict}, but also names a record that both lacks and adds a component. That is
   * meaningful only for the current types, because a later leader may have declared the added one.
   */
  public String misfit() {
    return misfit;
  }

  private String findMisfit() {
    for (String lacked : unknown) {
      for (String added : schema.kinds().keySet()) {
        if (!kinds.containsKey(added) && ownerOf(lacked).equals(ownerOf(added))) {
          return format(
              "the classes lack %s and add %s, so a renamed component would lose its values: keep"
                  + " both until the rows are converted, or declare the removal with discard",
              lacked, added);
        }
      }
    }
    return conflict();
  }
}
