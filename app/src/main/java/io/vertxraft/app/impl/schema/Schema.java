package io.vertxraft.app.impl.schema;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.vertxraft.Codec;
import io.vertxraft.app.Expires;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.impl.index.DeclaredIndexes;
import io.vertxraft.app.impl.index.IndexDefinition;
import io.vertxraft.app.impl.schema.Removal.Step;
import io.vertxraft.app.impl.types.Components;
import io.vertxraft.app.impl.types.Container;
import io.vertxraft.app.impl.types.KeyType;
import io.vertxraft.app.impl.types.RecordType;
import io.vertxraft.app.impl.types.StoredClass;
import io.vertxraft.app.impl.types.TypePath;
import io.vertxraft.app.impl.types.ValueType;
import io.vertxraft.app.impl.types.ValueTypes;
import io.vertxraft.impl.bytes.Digests;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The containers of a row state, and their types. Immutable and thread-safe.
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
  private final SortedMap<TypePath, String> paths = new TreeMap<>();

  /** The paths of each record in the values, and the empty one of the state. */
  private final Map<Class<?>, List<String>> records = new HashMap<>();

  private final Map<String, RecordType> recordsByPath = new HashMap<>();

  /** The path of each discarded component, with that of its replacement or null. */
  private final Map<TypePath, TypePath> discards = new TreeMap<>();

  /** The same for the retired components. */
  private final Map<TypePath, TypePath> retired = new TreeMap<>();

  private final List<Removal> removed = new ArrayList<>();
  private final Map<Class<?>, StoredClass> classes = new HashMap<>();
  private final boolean isEvolving;

  /** They are derived, and so have no {@link #kinds}. */
  private final DeclaredIndexes indexes;

  /**
   * Derives the schema from the state's class.
   *
   * @throws IllegalArgumentException if it has anything that cannot be stored
   */
  public Schema(Class<S> type, Map<Class<?>, Codec<Object>> codecs) {
    this(type, codecs, null);
  }

  /** Derives the schema of a transactional state, whose rows may come from other releases. */
  public static <S> Schema<S> evolving(
      Class<S> type, Map<Class<?>, Codec<Object>> codecs, List<Removal> removals) {
    Schema<S> schema =
        new Schema<>(
            type,
            codecs,
            removals.stream()
                .filter(each -> each.step() == Step.DISCARD)
                .collect(groupingBy(Removal::owner, mapping(Removal::component, toSet()))));
    removals.forEach(schema::add);
    removals.stream()
        .filter(each -> each.replacement() != null)
        .forEach(schema::requireReplacement);
    schema.expiries().forEach(expiry -> schema.requireRead(expiry.definition()));
    return schema;
  }

  /** The next release stops renewing a retired deadline, and a rollback would then remove rows. */
  private void requireRead(IndexDefinition expiry) {
    TypePath path = pathOfDeadline(expiry.map(), expiry.deadline());
    if (path != null
        && retired.keySet().stream().map(TypePath::ofComponents).anyMatch(path::isWithin)
        && !retires(TypePath.parse("." + expiry.map()))) {
      throw new IllegalArgumentException(
          format(
              "%s expires by '%s', which this release retires: name its replacement in @Expires",
              expiry.map(), expiry.by().get(0)));
    }
  }

  /**
   * Returns the path of a {@linkplain IndexDefinition#deadline deadline} in the form of {@link
   * TypePath#ofComponents}, or null if it is no component of the values.
   */
  public static TypePath pathOfDeadline(String map, String deadline) {
    String value = "value.";
    return deadline.startsWith(value)
        ? TypePath.parse("." + map + "." + deadline.substring(value.length()))
        : null;
  }

  private void add(Removal removal) {
    boolean isDiscard = removal.step() == Step.DISCARD;
    if (!records.containsKey(removal.owner())) {
      throw new IllegalArgumentException(
          format(
              "%s names %s, which is no record in the values of %s: pass the class that %s the"
                  + " component",
              removal.step(),
              removal.owner().getName(),
              type.getSimpleName(),
              isDiscard ? "had" : "has"));
    }
    if (isDiscard) {
      removed.add(removal);
    }
    for (String owner : records.get(removal.owner())) {
      TypePath path = TypePath.parse(owner + "." + removal.component());
      if (paths.containsKey(path) == isDiscard) {
        throw new IllegalArgumentException(
            format(
                "%s names %s%s, which %s",
                removal.step(),
                type.getSimpleName(),
                path,
                isDiscard
                    ? "still exists: remove the component, or give a new one another name"
                    : "is not stored: keep the component in this release, or discard it"));
      }
      String replacement = removal.replacement();
      (isDiscard ? discards : retired)
          .put(path, replacement == null ? null : path.beside(replacement));
    }
  }

  private void requireReplacement(Removal removal) {
    String owner = records.get(removal.owner()).get(0);
    TypePath replacement = TypePath.parse(owner + "." + removal.replacement());
    if (!paths.containsKey(replacement)
        && (removal.step() == Step.RETIRE || !discards.containsKey(replacement))) {
      throw new IllegalArgumentException(
          format(
              "%s names the replacement %s%s, which does not exist: pass a component of the same"
                  + " class",
              removal.step(), type.getSimpleName(), replacement));
    }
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
      if (DeclaredIndexes.isIndex(components, i)) {
        continue;
      }
      Container container = container(components.name(i), components.type(i), values);
      positions.put(container.name(), containers.size());
      containers.add(container);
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
    this.indexes = new DeclaredIndexes(components, containers, isEvolving);
    records.put(type, List.of(""));
    kinds.forEach((path, kind) -> paths.put(TypePath.parse(path), kind));
    values.records().forEach(record -> classes.put(record.type(), record.stored()));
    classes.keySet().forEach(Schema::requireNoExpiry);
  }

  private static void requireNoExpiry(Class<?> stored) {
    for (Field field : stored.getDeclaredFields()) {
      if (field.isAnnotationPresent(Expires.class)) {
        throw new IllegalArgumentException(
            format(
                "%s.%s has @Expires, which has no effect within a row: annotate the StateMap",
                stored.getSimpleName(), field.getName()));
      }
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
      if (value.writtenAs() instanceof RecordType record) {
        records.computeIfAbsent(record.type(), key -> new ArrayList<>()).add(path);
        recordsByPath.put(path, record);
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
  public static boolean isSameForm(String one, String other) {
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
  public static boolean isWithin(String path, String container) {
    return path.equals("." + container) || path.startsWith("." + container + "[");
  }

  /** Returns the position of a container, or -1. */
  public int positionOf(String name) {
    return positions.getOrDefault(name, -1);
  }

  public boolean isEvolving() {
    return isEvolving;
  }

  /** Returns whether {@link #kinds} omits paths, because there are too many. */
  public boolean isTruncated() {
    return kinds.size() >= PATHS_MAX;
  }

  /** Returns whether a path is that of a discarded component, or lies within one. */
  public boolean discards(String path) {
    return !path.isEmpty() && discards(TypePath.parse(path));
  }

  public boolean discards(TypePath path) {
    return discards.keySet().stream().anyMatch(path::isWithin);
  }

  /** Returns the path of each discarded component, with that of its replacement or null. */
  public Map<TypePath, TypePath> discards() {
    return discards;
  }

  /** Returns whether a path is that of a retired component, or lies within one. */
  public boolean retires(TypePath path) {
    return retired.keySet().stream().anyMatch(path::isWithin);
  }

  /** Returns the path of each retired component, with that of its replacement or null. */
  public Map<TypePath, TypePath> retired() {
    return retired;
  }

  /** Returns the paths of the discarded components. */
  public List<String> discardedPaths() {
    return discards.keySet().stream().map(TypePath::text).toList();
  }

  /** Returns a text that is equal for releases that discard the same paths in the same way. */
  public String digestOfDiscards() {
    return digestOf(discards);
  }

  /** Returns a text that is equal for releases with the same components and containers. */
  public String digestOfPaths() {
    return digestOf(paths);
  }

  /** Returns a short text that is equal for maps with the same text. */
  public static String digestOf(Map<?, ?> sorted) {
    return Digests.sha256Hex(sorted.toString().getBytes(UTF_8)).substring(0, 16);
  }

  /**
   * Returns whether a discarded component can be deleted: it needs no replacement, or that or a
   * successor of it is set.
   *
   * @param isSet tests the name of a component beside it
   */
  public boolean isReplaced(Class<?> owner, String component, Predicate<String> isSet) {
    String name = component;
    // The bound ends a cycle of replacements.
    for (int i = 0; i < removed.size(); i++) {
      Removal discard = discardOf(owner, name);
      if (discard == null) {
        return false;
      } else if (discard.replacement() == null || isSet.test(discard.replacement())) {
        return true;
      }
      name = discard.replacement();
    }
    return false;
  }

  private Removal discardOf(Class<?> owner, String component) {
    return removed.stream()
        .filter(each -> each.owner() == owner && each.component().equals(component))
        .reduce((earlier, later) -> later)
        .orElse(null);
  }

  public Class<S> type() {
    return type;
  }

  /** Like {@link #kinds}, with parsed paths. */
  public SortedMap<TypePath, String> paths() {
    return paths;
  }

  /** Returns whether the values have a record at a path, which may be null. */
  public boolean isRecord(String path) {
    return path != null && RecordType.KIND.equals(kinds.get(path));
  }

  /** Returns the record that the values have at a path, or null. */
  public RecordType recordAt(String path) {
    return recordsByPath.get(path);
  }

  public List<Container> containers() {
    return containers;
  }

  /** See {@link DeclaredIndexes#expiries}. */
  public List<DeclaredIndexes.Placed> expiries() {
    return indexes.expiries();
  }

  public DeclaredIndexes indexes() {
    return indexes;
  }

  /** Returns the components of the state's record: the containers and the indexes. */
  public Components components() {
    return components;
  }
}
