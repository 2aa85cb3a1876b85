package io.vertxraft.impl.options;

import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.options.OptionShape.Option;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** The options that an {@link OptionLoader} knows, and all their names. Not thread-safe. */
public final class OptionSchema {
  /** How a value is read. */
  enum Kind {
    /** Has further options. */
    GROUP,
    /** A property of an option class, which {@link OptionReader} converts. */
    PROPERTY,
    /** An object with arbitrary keys. */
    MAP,
    /** A property of a key or trust store. */
    TLS,
    /** A command-line flag, which its program converts. */
    FLAG
  }

  /**
   * One option.
   *
   * @param path its dotted path in the result, or its flag without the dashes
   * @param owner the class that declares it; null for {@code TLS} and {@code FLAG}
   */
  record Known(String path, Kind kind, Class<?> owner, Option option) {
    String name() {
      return path.substring(path.lastIndexOf('.') + 1);
    }

    String parent() {
      return path.substring(0, path.lastIndexOf('.'));
    }

    /** Returns the name of the store that has this property, or else the option's own name. */
    String store() {
      return kind == Kind.TLS ? parent().substring(parent().lastIndexOf('.') + 1) : name();
    }

    boolean isList() {
      return kind == Kind.PROPERTY && option.element() != null;
    }

    boolean isText() {
      return kind == Kind.TLS || (kind == Kind.PROPERTY && option.type() == String.class);
    }
  }

  /**
   * A flag that may also be written as options of another form.
   *
   * @param join computes its text from theirs, in which null stands for an unset one
   */
  record Derived(String flag, List<String> options, Function<List<String>, String> join) {}

  /** Words that may accompany the subject of a {@linkplain #selector selector}. */
  private static final List<String> QUALIFIERS =
      List.of("name", "id", "cluster", "raft", "coordination", "file", "path");

  private final Map<String, List<String>> selectors = new LinkedHashMap<>();
  private final Map<String, String> unavailable = new TreeMap<>();
  private final List<Derived> derived = new ArrayList<>();
  private final Map<String, Known> byPlainName = new TreeMap<>();

  /** The names to suggest, in order of preference. */
  private final List<String> names = new ArrayList<>();

  private final Set<String> parents = new HashSet<>();
  private final Set<String> plainParents = new HashSet<>();
  private final Set<String> verbatim = new HashSet<>();
  private final Map<String, Function<String, JsonObject>> shorthands = new TreeMap<>();

  private OptionSchema() {}

  /**
   * Returns the options of a class and of the classes nested in it.
   *
   * @param inlined a nested option whose own options may also be written at the top level
   */
  public static OptionSchema of(Class<?> type, String inlined) {
    OptionSchema schema = new OptionSchema();
    schema.learn(type, "", "");
    return schema.inline(OptionShape.of(type).exact(inlined).type(), inlined);
  }

  /** Returns an option for each flag, such as {@code --cluster-id}. */
  public static OptionSchema ofFlags(Collection<String> flags) {
    OptionSchema schema = new OptionSchema();
    for (String flag : flags) {
      String name = flag.replaceFirst("^--", "");
      schema.add(name, new Known(name, Kind.FLAG, null, null));
    }
    return schema;
  }

  /**
   * Adds the options of a class below {@code path}. A name that is taken keeps its meaning.
   *
   * @param omitted the options that the program sets itself
   */
  public OptionSchema include(Class<?> type, String path, String... omitted) {
    add(path, new Known(path, Kind.GROUP, null, null));
    learn(type, path + ".", path + ".", omitted);
    return this;
  }

  /** Lets the options of a class below {@code path} also be written at the top level. */
  public OptionSchema inline(Class<?> type, String path) {
    learn(type, path + ".", "");
    return this;
  }

  private void learn(Class<?> type, String pathPrefix, String namePrefix, String... omitted) {
    OptionShape shape = OptionShape.of(type);
    for (String name : shape.names()) {
      Option option = shape.exact(name);
      if (TlsNames.STORES.containsKey(name) || List.of(omitted).contains(name)) {
        continue;
      }
      Kind kind = option.type() == Map.class ? Kind.MAP : Kind.PROPERTY;
      boolean isGroup = option.isNested() || option.type() == JsonObject.class;
      add(
          namePrefix + name,
          new Known(pathPrefix + name, isGroup ? Kind.GROUP : kind, type, option));
      if (option.isNested()) {
        learn(option.type(), pathPrefix + name + ".", namePrefix + name + ".");
      }
    }
    shape.aliases().forEach((alias, name) -> alias(namePrefix + alias, namePrefix + name));
    if (shape.exact(TlsNames.TRUST) != null) {
      TlsNames.STORES.keySet().forEach(store -> learnStore(store, pathPrefix, namePrefix));
    }
  }

  private void learnStore(String store, String pathPrefix, String namePrefix) {
    add(namePrefix + store, new Known(pathPrefix + store, Kind.GROUP, null, null));
    for (String field : TlsNames.FIELDS) {
      String path = pathPrefix + store + "." + TlsNames.canonical(field);
      add(namePrefix + store + "." + field, new Known(path, Kind.TLS, null, null));
    }
  }

  private void add(String name, Known known) {
    if (byPlainName.putIfAbsent(OptionNames.plain(name), known) == null) {
      names.add(name);
    }
    for (int dot = name.lastIndexOf('.'); dot > 0; dot = name.lastIndexOf('.', dot - 1)) {
      String parent = name.substring(0, dot);
      if (!parents.add(parent)) {
        return;
      }
      plainParents.add(OptionNames.plain(parent));
    }
  }

  /** Makes a name, which may be dotted, stand for another option. */
  public OptionSchema alias(String name, String option) {
    Known known = Objects.requireNonNull(find(option), option);
    add(name, known);
    byPlainName.put(OptionNames.plain(name), known);
    return this;
  }

  /** Lets the options that a class also has be written below {@code parent}. */
  public OptionSchema nest(Class<?> type, String parent) {
    for (String name : List.copyOf(names)) {
      if (OptionShape.of(type).similar(name.split("\\.", 2)[0]) != null) {
        add(parent + "." + name, find(name));
      }
    }
    return this;
  }

  /** Adds options from whose texts {@code join} computes that of a flag. */
  public OptionSchema derive(String flag, Function<List<String>, String> join, String... options) {
    for (String name : options) {
      add(name, new Known(name, Kind.FLAG, null, null));
    }
    derived.add(new Derived(flag, List.of(options), join));
    return this;
  }

  List<Derived> derived() {
    return derived;
  }

  /** Lets a nested option be written as one value, which {@code expand} turns into an object. */
  public OptionSchema shorthand(String path, Function<String, JsonObject> expand) {
    add(path, new Known(path, Kind.GROUP, null, null));
    shorthands.put(path, expand);
    return this;
  }

  /** Keeps an option's whitespace, and a blank value, so that its class can refuse them. */
  public OptionSchema verbatim(String path) {
    verbatim.add(path);
    return this;
  }

  /** Makes a value for an option, or for one below it, an error with this message. */
  public OptionSchema unavailable(String path, String message) {
    unavailable.put(OptionNames.plain(path), message);
    return this;
  }

  /**
   * Declares a setting that selects the cluster, so that its default would join the wrong one. A
   * variable resembles it even if it has only a subject and words such as "name" or "id".
   *
   * @param name an option, or a variable that the caller reads itself
   */
  public OptionSchema selector(String name, String... subjects) {
    selectors.put(name, List.of(subjects));
    return this;
  }

  /** Returns the {@linkplain #selector selector} that an unknown name probably means, or null. */
  String nearestSelector(String name) {
    List<String> words = VariableNames.words(name);
    for (Map.Entry<String, List<String>> selector : selectors.entrySet()) {
      List<String> others = new ArrayList<>(words);
      // A plural, such as RAFT_GROUPS, selects nothing.
      if (others.removeIf(
              word -> !word.endsWith("s") && OptionNames.nearest(word, selector.getValue()) != null)
          && QUALIFIERS.containsAll(others)) {
        return selector.getKey();
      }
    }
    return OptionNames.nearest(name, selectors.keySet());
  }

  boolean isVerbatim(Known known) {
    return verbatim.contains(known.path());
  }

  Function<String, JsonObject> shorthandOf(Known known) {
    return shorthands.get(known.path());
  }

  /** Returns the option with this name in any spelling, or null. */
  Known find(String name) {
    return byPlainName.get(OptionNames.plain(name));
  }

  /** Like {@link #find(String)}, but a duration with a unit may lack the suffix of its name. */
  Known find(String name, Object value) {
    unavailable.forEach(
        (path, message) -> {
          if (OptionNames.plain(name).startsWith(path) && !Objects.toString(value, "").isBlank()) {
            throw new IllegalArgumentException(message);
          }
        });
    Known known = find(name);
    return known == null && OptionText.hasUnit(value) ? find(name + "Ms") : known;
  }

  /** Returns whether the names of other options begin with this name and a dot. */
  boolean isParent(String name) {
    return plainParents.contains(OptionNames.plain(name));
  }

  /** Returns the name that an unknown one probably misspells, or null. */
  String nearest(String name) {
    return OptionNames.nearest(name, names);
  }

  /** Returns an option on another level whose name ends like this one, or null. */
  String onAnotherLevel(String name) {
    String last = lastPart(name);
    return names.stream().filter(known -> lastPart(known).equals(last)).findFirst().orElse(null);
  }

  private static String lastPart(String name) {
    return OptionNames.plain(name.substring(name.lastIndexOf('.') + 1));
  }
}
