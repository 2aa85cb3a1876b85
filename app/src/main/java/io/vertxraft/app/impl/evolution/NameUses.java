package io.vertxraft.app.impl.evolution;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.schema.Schema;
import io.vertxraft.app.impl.types.TypePath;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the last leading release does with each component and container. A release that skips a step
 * of a rename or removal would read outdated values, or cause that, and so must not run. Immutable.
 *
 * <p>The uses are declared and saved like types, under paths that lie in no container. Earlier
 * libraries therefore keep and ignore them.
 */
final class NameUses {
  static final NameUses NONE = new NameUses(Map.of());

  /** Also begins the paths of {@link NameOrder} and {@link RecordedExpiries}. */
  static final String PREFIX = ".(use)";

  /** Has the use of all other names. It sorts after their paths, and so is declared after them. */
  private static final String OTHERS = ".(uses)";

  /** Only leaders with an earlier library have declared types. */
  private static final String UNKNOWN = "unknown";

  private static final String READ = "read";

  /**
   * Read, and added after a deletion. Members that still discard the name keep running and treat it
   * like any new component, so that this rollout does not cost the quorum.
   */
  private static final String REUSED = "reused";

  private static final String RETIRED = "retired";
  private static final String RETIRED_FOR = "retired for ";
  private static final String LACKED = "lacked";

  /** A release that removes it has led. That holds under later leaders, until the name is freed. */
  private static final String OUTDATED = "outdated";

  private final Map<String, String> recorded;

  private NameUses(Map<String, String> recorded) {
    this.recorded = recorded;
  }

  /** Returns whether a declared path has a use instead of a type. */
  static boolean isUse(String path) {
    return path.startsWith(PREFIX) || path.equals(OTHERS) || path.equals(RecordedExpiries.SEAL);
  }

  NameUses with(Map<String, String> declared) {
    Map<String, String> union = new TreeMap<>(declared);
    union.keySet().removeIf(path -> !isUse(path));
    recorded.forEach(union::putIfAbsent);
    return new NameUses(union);
  }

  Map<String, String> saved() {
    return recorded;
  }

  boolean areKnown() {
    return recorded.containsKey(OTHERS);
  }

  private String of(TypePath name) {
    return recorded.getOrDefault(PREFIX + name, recorded.getOrDefault(OTHERS, UNKNOWN));
  }

  boolean isRetired(TypePath name) {
    return of(name).startsWith(RETIRED);
  }

  boolean isLacked(TypePath name) {
    return of(name).equals(LACKED);
  }

  boolean isRead(TypePath name) {
    return of(name).equals(READ) || of(name).equals(REUSED);
  }

  /** Returns what a leader with these classes must declare. */
  SortedMap<String, String> undeclared(Schema<?> schema, Map<TypePath, StoredKind> stored) {
    SortedMap<String, String> uses = new TreeMap<>();
    if (!areKnown()) {
      uses.put(OTHERS, READ);
    }
    Stream.of(stored, schema.paths(), schema.discards())
        .flatMap(paths -> paths.keySet().stream())
        .filter(path -> path.owner() != null)
        .distinct()
        .forEach(
            name -> {
              String use = useBy(schema, stored, name);
              if (!use.equals(recorded.getOrDefault(PREFIX + name, READ))) {
                uses.put(PREFIX + name, use);
              }
            });
    return uses;
  }

  private String useBy(Schema<?> schema, Map<TypePath, StoredKind> stored, TypePath name) {
    StoredKind kind = stored.get(name);
    boolean hasValues = kind != null && kind.hasValues();
    boolean isOutdated = of(name).equals(OUTDATED);
    boolean isReused = of(name).equals(REUSED);
    if (schema.discards(name) && isReused) {
      return REUSED;
    } else if (schema.discards(name)) {
      return isOutdated || kind == null || hasValues || isRenamed(stored, name) ? OUTDATED : LACKED;
    } else if (!schema.paths().containsKey(name)) {
      // A release that omits the discard removes a retired name too. Without values, it is free.
      boolean isRemoved = isRetired(name) && (name.isContainer() || schema.isRecord(name.owner()));
      return hasValues && (isOutdated || isRemoved) ? OUTDATED : LACKED;
    } else if (isOutdated) {
      return OUTDATED;
    } else if (!schema.retires(name)) {
      return isReused || StoredKind.DISCARDED.equals(kind) ? REUSED : READ;
    }
    TypePath replacement = schema.retired().get(name);
    return replacement == null ? RETIRED : RETIRED_FOR + replacement.name();
  }

  /** Even after the deletion, a release that reads it would copy it over its replacement. */
  private static boolean isRenamed(Map<TypePath, StoredKind> stored, TypePath name) {
    return stored.keySet().stream().anyMatch(name::isReplacedAt);
  }

  /** Returns the declarations that free the names which these classes discard. */
  SortedMap<String, String> afterDeletion(Schema<?> schema, Map<TypePath, StoredKind> stored) {
    SortedMap<String, String> freed = new TreeMap<>();
    for (TypePath name : stored.keySet()) {
      if (of(name).equals(OUTDATED) && schema.discards(name) && !isRenamed(stored, name)) {
        freed.put(PREFIX + name, LACKED);
      }
    }
    return freed;
  }

  /** Names a step that these classes skip, with the release to deploy; or returns null. */
  String skippedStep(Schema<?> schema, Map<TypePath, StoredKind> stored, boolean isStarting) {
    for (TypePath name : schema.discards().keySet()) {
      if ((isStarting ? isRead(name) : of(name).equals(READ))
          && StoredKind.hasValues(stored, name)) {
        return format(
            "the classes discard %s, which the last leading release has without retiring it: first"
                + " deploy a release on all members that still writes it, does not read it, and"
                + " declares %s. That release must lead while the group is not read-only",
            name, retirement(schema, name));
      }
    }
    for (TypePath name : schema.paths().keySet()) {
      String problem = schema.retires(name) ? ofRetired(schema, name) : ofRead(schema, name);
      if (problem != null) {
        return problem;
      }
    }
    return null;
  }

  private static String retirement(Schema<?> schema, TypePath name) {
    Class<?> owner = name.isContainer() ? schema.type() : schema.recordAt(name.owner()).type();
    TypePath replacement = schema.discards().get(name);
    return format(
        "retire(%s.class, \"%s\"%s)",
        owner.getSimpleName(),
        name.name(),
        replacement == null ? "" : ", \"" + replacement.name() + "\"");
  }

  private String ofRetired(Schema<?> schema, TypePath name) {
    TypePath replacement = schema.retired().get(name);
    return replacement != null && isRead(name) && isLacked(replacement)
        ? format(
            "the classes retire %s for %s, which the last leading release lacks: first deploy the"
                + " release that writes both and reads %1$s on all members, and run its backfill",
            name, replacement)
        : null;
  }

  private String ofRead(Schema<?> schema, TypePath name) {
    String use = of(name);
    if (use.equals(OUTDATED)) {
      return format(
          "the classes have %s without retiring it, but a release that has removed it has led, so"
              + " its values are outdated: deploy that release, or one that retires it",
          name);
    } else if (!use.startsWith(RETIRED_FOR)) {
      return null;
    }
    TypePath replacement = name.beside(use.substring(RETIRED_FOR.length()));
    return schema.paths().containsKey(replacement)
        ? null
        : format(
            "the classes lack %s, which the last leading release reads instead of %s: first deploy"
                + " the release that writes both and reads %2$s on all members",
            replacement, name);
  }
}
