package io.vertxraft.app.impl.evolution;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.schema.Removal.Step;
import io.vertxraft.app.impl.schema.Schema;
import io.vertxraft.app.impl.types.KeyType;
import io.vertxraft.app.impl.types.TypePath;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The types that the rows of a transactional state may hold, compared with one release's classes.
 * They are the union of what all leaders have declared, each before its first write. Immutable.
 *
 * <p>Invariant: from the first call on, the types depend only on the log. Those that a member
 * <em>inherits</em> at the switch from a managed model come from its own release, so they hold only
 * until then, and the first leader declares its own.
 */
public final class StoredTypes {
  private final Schema<?> schema;
  private final SortedMap<TypePath, StoredKind> stored;
  private final NameUses uses;
  private final NameOrder order;
  private final RecordedExpiries expiries;
  private final SortedMap<String, String> undeclared;
  private final boolean hasInherited;
  private final boolean hasUnknown;

  /** Compares the kinds at each path, as in {@link Schema#kinds}, with a schema. */
  public StoredTypes(Schema<?> schema, Map<String, String> kinds) {
    this(schema, parse(kinds), NameUses.NONE.with(kinds));
  }

  private StoredTypes(Schema<?> schema, SortedMap<TypePath, StoredKind> stored, NameUses uses) {
    this.schema = schema;
    this.stored = stored;
    this.uses = uses;
    this.order = new NameOrder(schema, stored, uses);
    this.expiries = new RecordedExpiries(schema, uses);
    this.undeclared = uses.undeclared(schema, stored);
    undeclared.putAll(order.undeclared());
    undeclared.putAll(expiries.undeclared());
    this.hasInherited = stored.values().stream().anyMatch(StoredKind::isInherited);
    this.hasUnknown =
        schema.isTruncated()
            || stored.keySet().stream()
                .anyMatch(path -> isLacked(path) && schema.positionOf(path.container()) >= 0);
    stored.forEach(
        (path, each) -> {
          if (each.isInherited()) {
            undeclared.put(path.text(), each.kind());
          }
        });
    schema
        .discards()
        .forEach(
            (path, replacement) -> {
              // The release before a discard then does not seem to add the component.
              declareDiscarded(path);
              if (replacement != null) {
                declareDiscarded(path.replacedBy(replacement));
              }
            });
    schema
        .paths()
        .forEach(
            (path, own) -> {
              if (!StoredKind.hasValues(stored, path)
                  || !Schema.holds(stored.get(path).kind(), own)) {
                undeclared.put(path.text(), own);
              }
            });
  }

  private void declareDiscarded(TypePath path) {
    if (!stored.containsKey(path)) {
      undeclared.put(path.text(), StoredKind.DISCARDED.text());
    }
  }

  private static SortedMap<TypePath, StoredKind> parse(Map<String, String> kinds) {
    SortedMap<TypePath, StoredKind> parsed = new TreeMap<>();
    kinds.forEach(
        (path, kind) -> {
          if (!NameUses.isUse(path)) {
            parsed.put(TypePath.parse(path), StoredKind.parse(kind));
          }
        });
    return parsed;
  }

  public static StoredTypes inherited(Schema<?> schema, Schema<?> earlier) {
    SortedMap<TypePath, StoredKind> marked = new TreeMap<>();
    earlier
        .paths()
        .forEach(
            (path, kind) -> marked.put(path, new StoredKind(StoredKind.Status.INHERITED, kind)));
    return new StoredTypes(schema, marked, NameUses.NONE);
  }

  public StoredTypes with(Map<String, String> declared) {
    SortedMap<TypePath, StoredKind> union = new TreeMap<>(stored);
    union.putAll(parse(declared));
    return new StoredTypes(schema, union, uses.with(declared));
  }

  /** Returns the types without the inherited ones that no leader has declared. */
  public StoredTypes onlyDeclared() {
    SortedMap<TypePath, StoredKind> declared = new TreeMap<>(stored);
    declared.values().removeIf(StoredKind::isInherited);
    return new StoredTypes(schema, declared, uses);
  }

  /** Returns whether rows may have values at a path that the classes lack. */
  private boolean isLacked(TypePath path) {
    return StoredKind.hasValues(stored, path) && !schema.paths().containsKey(path);
  }

  /** Returns the kind of value at each path, in the form of a snapshot. */
  public SortedMap<String, String> saved() {
    SortedMap<String, String> saved = new TreeMap<>(uses.saved());
    stored.forEach((path, each) -> saved.put(path.text(), each.text()));
    return saved;
  }

  /** Returns what a leader with these classes must declare before it writes. */
  public SortedMap<String, String> undeclared() {
    return Collections.unmodifiableSortedMap(undeclared);
  }

  /** Returns which expiries of the classes may remove rows. */
  public RecordedExpiries expiries() {
    return expiries;
  }

  /** Returns whether the types are those of the log, which a new or just switched state lacks. */
  public boolean areDeclared() {
    return !stored.isEmpty() && !hasInherited;
  }

  /** Returns whether the rows of the schema's containers may have parts that the classes lack. */
  public boolean hasUnknown() {
    return hasUnknown;
  }

  /** Returns the paths that the classes discard, and at which rows may still have values. */
  public List<TypePath> undeleted() {
    return schema.discards().isEmpty()
        ? List.of()
        : stored.keySet().stream()
            .filter(path -> StoredKind.hasValues(stored, path) && schema.discards(path))
            .toList();
  }

  /** Returns what a deletion declares at its end, in that order. */
  public Map<String, String> afterDeletion() {
    Map<String, String> kinds = new LinkedHashMap<>();
    undeleted().forEach(path -> kinds.put(path.text(), StoredKind.DISCARDED.text()));
    kinds.putAll(uses.afterDeletion(schema, stored));
    return kinds;
  }

  /** Returns whether a leader has stated what it reads, which no earlier library does. */
  public boolean areUsesKnown() {
    return uses.areKnown();
  }

  /** Returns whether the last leader has retired a path. */
  public boolean isRetired(String path) {
    return uses.isRetired(TypePath.parse(path));
  }

  /** Returns the discarded components and containers that may have values which no leader reads. */
  public List<String> remaining() {
    return schema.discards().keySet().stream()
        .filter(path -> StoredKind.hasValues(stored, path) && !uses.isRead(path))
        .map(TypePath::text)
        .toList();
  }

  /** Returns the components and containers that a leader has declared as discarded. */
  public List<String> withoutValues() {
    return stored.keySet().stream()
        .filter(path -> path.owner() != null && !StoredKind.hasValues(stored, path))
        .map(TypePath::text)
        .toList();
  }

  /** Returns the names of the parts of a container's key, as in {@link KeyType#partNames}. */
  public List<String> keyParts(String container) {
    TypePath key = TypePath.parse("." + container + "[key]");
    return StoredKind.hasValues(stored, key)
        ? KeyType.partNamesIn(stored.get(key).kind())
        : List.of();
  }

  /** Names a stored type that the classes have changed, with the remedy; or returns null. */
  public String conflict() {
    for (Map.Entry<TypePath, String> own : schema.paths().entrySet()) {
      TypePath path = own.getKey();
      if (StoredKind.hasValues(stored, path)
          && !Schema.isSameForm(stored.get(path).kind(), own.getValue())) {
        return format(
            "%s has changed from %s to %s: restore the type, and add a component or container with"
                + " a new name. A discarded name is free for another type after raftctl"
                + " delete-discarded, and then a snapshot on every member",
            path, stored.get(path).kind(), own.getValue());
      }
    }
    return null;
  }

  /**
   * Names a step of a rename or removal that lies between a running member's classes and those of
   * the last leader, with the release to deploy; or returns null.
   */
  public String skippedStep() {
    return uses.skippedStep(schema, stored, false);
  }

  /**
   * Names a reason why a release with these classes must not start, or returns null: a rename, a
   * dropped name or deadline, a state from before a replacement, a {@link #conflict} or a {@link
   * #skippedStep}. That is meaningful only for the current types, because a later leader may have
   * declared more.
   *
   * @param hasRows tests the name of a container; nothing is lost with an empty one
   */
  public String misfit(Predicate<String> hasRows) {
    for (TypePath path : stored.keySet()) {
      if (StoredKind.hasValues(stored, path)
          && (!path.isContainer() || hasRows.test(path.container()))) {
        String problem =
            isLacked(path) && !schema.discards(path) ? lack(path) : missingReplacement(path);
        if (problem != null) {
          return problem;
        }
      }
    }
    String conflict = conflict();
    return conflict != null ? conflict : uses.skippedStep(schema, stored, true);
  }

  private String lack(TypePath lacked) {
    // A changed key is a conflict.
    if (!lacked.isContainer() && schema.recordAt(lacked.owner()) == null) {
      return null;
    }
    return Stream.of(rename(lacked), order.drop(lacked), expiries.lackedDeadline(lacked))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private String rename(TypePath lacked) {
    return schema.paths().keySet().stream()
        .filter(added -> added.isBeside(lacked))
        .filter(added -> !stored.containsKey(added) || stored.containsKey(added.replacedBy(lacked)))
        .findFirst()
        .map(
            added ->
                format(
                    "the classes lack %s and add %s, so a renamed component would lose its values:"
                        + " keep both until the rows are converted. To remove %1$s, retire it"
                        + " and then discard it. If it comes from a release that was withdrawn,"
                        + " complete the rollback and then discard it",
                    lacked, added))
        .orElse(null);
  }

  private String missingReplacement(TypePath old) {
    boolean isRetired = schema.retired().containsKey(old);
    TypePath replacement = (isRetired ? schema.retired() : schema.discards()).get(old);
    return replacement == null || StoredKind.hasValues(stored, replacement)
        ? null
        : format(
            "the classes %s %s for %s, which the state has never had, as in a backup from before"
                + " the rename: first run the release that writes both and reads %2$s, and its"
                + " backfill",
            isRetired ? Step.RETIRE : Step.DISCARD, old, replacement);
  }
}
