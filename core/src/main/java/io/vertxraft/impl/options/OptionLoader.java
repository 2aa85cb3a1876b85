package io.vertxraft.impl.options;

import static io.vertxraft.impl.text.Text.format;
import static java.util.stream.Collectors.toSet;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.options.OptionSchema.Kind;
import io.vertxraft.impl.options.OptionSchema.Known;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Merges options from JSON, files, environment variables and system properties. A later source
 * overrides an earlier one, option by option. Names may have any spelling. A blank value counts as
 * unset, and is reported.
 *
 * <p>An unknown key in JSON or in a file is an error. A variable with the prefix takes effect, is
 * an error, or is reported as unused. It is an error if it is unknown and resembles an option or
 * concerns security, as is a blank value of any source that leaves a protection off. All errors are
 * {@link IllegalArgumentException}s with the source, the problem and the remedy. Not thread-safe.
 */
public final class OptionLoader {
  private static final int FILE_BYTES_MAX = 1024 * 1024;

  /** Keys that are comments or editor metadata, such as {@code $schema}. */
  private static final Pattern REMARK = Pattern.compile("(?:[_$#]|//).*");

  /**
   * The value of an option.
   *
   * @param origin its source, for messages
   * @param entry the top-level entry that contains it; the line is 0 outside a file
   */
  record Given(Known known, Object value, String origin, ConfigEntry entry) {}

  /**
   * A blank value.
   *
   * @param known null if it is no option
   */
  private record Blank(String where, Known known) {}

  private final OptionSchema schema;
  private final String prefix;
  private final Consumer<String> warnings;
  private final Map<String, Given> given = new LinkedHashMap<>();
  private final List<String> sources = new ArrayList<>();
  private final List<Given> tlsVariables = new ArrayList<>();
  private final List<Blank> blanks = new ArrayList<>();

  /**
   * Creates a loader without values.
   *
   * @param prefix the prefix of the variables: with {@code RAFT_}, {@code snapshots.entries} is
   *     {@code RAFT_SNAPSHOTS_ENTRIES}
   * @param warnings receives a message for each unused setting, without its value
   */
  public OptionLoader(OptionSchema schema, String prefix, Consumer<String> warnings) {
    this.schema = schema;
    this.prefix = prefix;
    this.warnings = warnings;
  }

  /** Adds options in JSON. */
  public OptionLoader add(JsonObject json) {
    if (!json.isEmpty()) {
      sources.add("JSON");
    }
    Source source = new Source();
    for (String key : json.fieldNames()) {
      source.put(new ConfigEntry(0, key, json.getValue(key), null, null), key, key);
    }
    source.finish();
    return this;
  }

  /** Adds a JSON or properties file. Blocks. */
  public OptionLoader addFile(Path file) {
    if (!Files.exists(file)) {
      throw new IllegalArgumentException(
          format(
              "configuration file '%s' does not exist: its full path is '%s'",
              file, file.toAbsolutePath()));
    }
    try (InputStream in = Files.newInputStream(file)) {
      addContent(file.toString(), in);
    } catch (IOException e) {
      throw unreadable(file.toString(), e);
    }
    return this;
  }

  /** Adds a file on the class path, and returns whether it exists. Blocks. */
  public boolean addResource(String name, ClassLoader loader) {
    try (InputStream in = loader.getResourceAsStream(name)) {
      if (in != null) {
        addContent(name, in);
      }
      return in != null;
    } catch (IOException e) {
      throw unreadable(name, e);
    }
  }

  private static IllegalArgumentException unreadable(String file, IOException cause) {
    return new IllegalArgumentException(
        format("configuration file '%s' cannot be read: %s", file, cause.getMessage()), cause);
  }

  private void addContent(String file, InputStream in) throws IOException {
    byte[] content = in.readNBytes(FILE_BYTES_MAX + 1);
    if (content.length > FILE_BYTES_MAX) {
      throw new IOException("it is larger than 1 MiB: check that it is the right file");
    }
    String where = format("configuration file '%s'", file);
    sources.add(where);
    Source source = new Source();
    String at = where;
    try {
      Predicate<String> isOption = key -> schema.find(withoutPrefix(key)) != null;
      for (ConfigEntry entry :
          JsonConfig.isJson(content)
              ? JsonConfig.parse(content)
              : PropertiesConfig.parse(OptionText.ofFile("it", content), isOption)) {
        at = where + ", line " + entry.line();
        source.put(entry, withoutPrefix(entry.key()), format("'%s' in '%s'", entry.key(), file));
      }
      at = where;
      source.finish();
    } catch (IllegalArgumentException e) {
      // A flat YAML file is also a valid properties file.
      boolean isYaml = file.matches("(?is).*\\.ya?ml");
      throw within(isYaml ? at + " (YAML is not supported: use JSON or key=value lines)" : at, e);
    }
  }

  /** Lets a file of variables serve as a configuration file. */
  private String withoutPrefix(String key) {
    String plain = OptionNames.plain(key);
    String plainPrefix = OptionNames.plain(prefix);
    if (schema.find(key) != null || !plain.startsWith(plainPrefix)) {
      return key;
    }
    String rest = plain.substring(plainPrefix.length());
    return schema.find(rest) != null || key.startsWith(prefix) ? rest : key;
  }

  /**
   * Adds the environment variables with the prefix.
   *
   * @param consumed the variables that the caller reads itself, such as the name of the file
   */
  public OptionLoader addEnvironment(Map<String, String> environment, String... consumed) {
    Map<String, String> own = new TreeMap<>(environment);
    own.entrySet().removeIf(one -> VariableNames.isForeign(prefix, one.getKey(), one.getValue()));
    return addSettings(
        "environment variable", prefix, own, consumed, name -> VariableNames.of(prefix, name));
  }

  /** Returns whether a variable was set by Kubernetes, or for a program with another prefix. */
  public static boolean isForeign(String prefix, String key, String value) {
    return VariableNames.isForeign(prefix, key, value);
  }

  /** Like {@link #addEnvironment}. With {@code VERTX_RAFT_}, the prefix is {@code vertx.raft.}. */
  public OptionLoader addProperties(Map<String, String> properties, String... consumed) {
    String dotted = String.join(".", VariableNames.words(prefix)) + ".";
    return addSettings("system property", dotted, properties, consumed, name -> dotted + name);
  }

  private OptionLoader addSettings(
      String kind,
      String start,
      Map<String, String> settings,
      String[] consumed,
      Function<String, String> spelling) {
    // RAFT_CONSOLE_PORT overrides the port within RAFT_CONSOLE.
    Source objects = new Source();
    Source values = new Source();
    for (Map.Entry<String, String> setting : new TreeMap<>(settings).entrySet()) {
      String key = setting.getKey();
      if (!key.regionMatches(true, 0, start, 0, start.length())) {
        continue;
      }
      String where = kind + " " + key;
      String name = key.substring(start.length());
      String text = setting.getValue();
      sources.add(where);
      Known known = schema.find(name, text);
      if (text.isBlank() && !mayBeBlank(known)) {
        blanks.add(new Blank(where, known));
        continue;
      }
      if (List.of(consumed).contains(key)) {
        continue;
      }
      if (known == null) {
        unknown(where, name, spelling);
      } else {
        try {
          (known.kind() == Kind.GROUP ? objects : values)
              .put(new ConfigEntry(0, key, trimmed(known, text), null, text), name, "the " + where);
        } catch (IllegalArgumentException e) {
          throw within(where, e);
        }
      }
    }
    for (Source source : List.of(objects, values)) {
      source.finish();
      source.values.values().stream()
          .filter(value -> value.known().kind() == Kind.TLS)
          .forEach(tlsVariables::add);
    }
    return this;
  }

  /**
   * Reports the blank values, once all sources have been added.
   *
   * @param flags the flags of the command line, which override all sources
   */
  void reportBlanks(List<String> flags) {
    List.copyOf(given.values()).forEach(this::inferPem);
    List.copyOf(tlsVariables).forEach(this::dropIfUnusedPassword);
    Set<String> present =
        Stream.concat(given.values().stream().map(Given::known), flags.stream().map(schema::find))
            .filter(known -> known != null && known.kind() != Kind.GROUP)
            .map(OptionLoader::protection)
            .collect(toSet());
    for (Blank blank : blanks) {
      String protection = blank.known() == null ? null : protection(blank.known());
      if (protection == null || present.contains(protection)) {
        warnings.accept(blank.where() + VariableNames.UNUSED);
      } else {
        throw new IllegalArgumentException(blank.where() + VariableNames.UNPROTECTED);
      }
    }
    blanks.clear();
  }

  /** An empty password is a value only in a store of a type that has passwords. */
  private void dropIfUnusedPassword(Given variable) {
    Known known = variable.known();
    String type = typeOf(known);
    if (isPassword(known) && "".equals(variable.value()) && (type == null || type.equals("pem"))) {
      tlsVariables.remove(variable);
      given.remove(known.path(), variable);
      warnings.accept(variable.origin() + VariableNames.UNUSED);
    }
  }

  /** Returns the protection that an option turns on, or null. A store has several such options. */
  private static String protection(Known known) {
    TlsNames.Store store = TlsNames.STORES.get(known.store());
    if (store == null) {
      return VariableNames.protects(known.name()) ? known.path() : null;
    }
    return known.kind() != Kind.TLS || TlsNames.isContent(known.name()) ? store.option() : null;
  }

  /** Removes what editors and secret files leave around a value, such as the CR of a line end. */
  private String trimmed(Known known, String text) {
    if (schema.isVerbatim(known)) {
      return text;
    }
    return isPassword(known) ? text.replaceFirst("\\R\\z", "") : text.strip();
  }

  /** A store may have the empty password, which differs from none. */
  private boolean mayBeBlank(Known known) {
    return known != null
        && (schema.isVerbatim(known) || (known.kind() == Kind.TLS && isPassword(known)));
  }

  private static boolean isPassword(Known known) {
    return known.path().endsWith("assword");
  }

  private void unknown(String where, String name, Function<String, String> spelling) {
    String nearest = schema.nearest(name);
    String meant = nearest == null ? schema.nearestSelector(name) : nearest;
    String advice =
        meant == null
            ? ": correct or remove it"
            : format("; did you mean %s?", spelling.apply(meant));
    if (VariableNames.concernsSecurity(name) || VariableNames.concernsSecurity(meant)) {
      throw new IllegalArgumentException(
          format("unknown %s, which seems to concern security%s", where, advice));
    }
    if (meant != null || beginsWithParent(name)) {
      throw new IllegalArgumentException(format("unknown %s%s", where, advice));
    }
    warnings.accept(format("unknown %s is unused%s", where, advice));
  }

  private boolean beginsWithParent(String name) {
    List<String> words = VariableNames.words(name);
    for (int count = 1; count < words.size(); count++) {
      if (schema.isParent(String.join("", words.subList(0, count)))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the sources that were present, even if they set no option: JSON that is not empty,
   * files, and variables and properties with the prefix, except those of Kubernetes and of other
   * programs.
   */
  public List<String> sources() {
    return List.copyOf(sources);
  }

  /**
   * Returns the options other than flags, with exact names and plain values, nested as the root
   * class nests them.
   */
  public JsonObject toJson() {
    reportBlanks(List.of());
    tlsVariables.forEach(this::requireRead);
    JsonObject result = new JsonObject();
    for (Given value : given.values()) {
      if (value.known().kind() == Kind.FLAG) {
        continue;
      }
      JsonObject parent = result;
      String[] path = value.known().path().split("\\.", -1);
      int parents = value.known().kind() == Kind.GROUP ? path.length : path.length - 1;
      for (int i = 0; i < parents; i++) {
        JsonObject inner = parent.getJsonObject(path[i], new JsonObject());
        parent.put(path[i], inner);
        parent = inner;
      }
      if (parents < path.length) {
        parent.put(path[parents], value.value());
      }
    }
    return result.copy();
  }

  private void inferPem(Given value) {
    Known known = value.known();
    if (known.kind() == Kind.TLS && TlsNames.isOfPem(known.name()) && typeOf(known) == null) {
      Known type = schema.find(known.parent() + "." + TlsNames.TYPE);
      given.put(type.path(), new Given(type, "pem", value.origin(), value.entry()));
    }
  }

  /** Returns the type of the store that has this property, or null. */
  private String typeOf(Known property) {
    Given typed = given.get(property.parent() + "." + TlsNames.TYPE);
    return typed == null ? null : (String) typed.value();
  }

  /** Vert.x ignores the properties of other types of store, such as the password of a PEM key. */
  private void requireRead(Given variable) {
    Known known = variable.known();
    String path = known.path();
    String type = typeOf(known);
    if (type == null) {
      throw new IllegalArgumentException(
          format(
              "%s sets %s, but the store has no type: set %s.type to jks or pfx",
              variable.origin(), path, known.parent()));
    }
    if (!TlsNames.reads(known.parent(), type, known.name())) {
      throw new IllegalArgumentException(
          format(
              "%s sets %s, which the type %s does not use: remove it, or change the type",
              variable.origin(), path, type));
    }
  }

  /** Sets one option. */
  void put(String name, String text, String origin) {
    Source source = new Source();
    source.put(new ConfigEntry(0, name, text, null, null), name, origin);
    source.finish();
  }

  /** Returns the value of an option with its source, or null if it is not set. */
  Given given(String name) {
    Known known = schema.find(name);
    return known == null ? null : given.get(known.path());
  }

  /** Returns whether an option has this name, in any spelling. */
  public boolean isOption(String name) {
    return schema.find(name) != null;
  }

  /** Returns the source of an option, such as {@code the environment variable X}, or null. */
  public String origin(String name) {
    Given value = given(name);
    return value == null ? null : value.origin();
  }

  /**
   * Returns the value of an option as a path, or null; see {@link ConfiguredPath#resolve}. Blocks.
   */
  public Path path(String name) {
    Given value = given(name);
    if (value == null) {
      return null;
    }
    ConfigEntry entry = value.entry();
    boolean isFlag = value.known().kind() == Kind.FLAG;
    String text = value.value() instanceof List<?> parts ? join(parts, ",") : "" + value.value();
    String meant = Objects.requireNonNullElse(entry.asPath(), text);
    // The libraries have always removed comments from a properties file, and the programs have not.
    String earlier = !isFlag && entry.asPath() != null ? "" + entry.value() : entry.earlier();
    return ConfiguredPath.resolve(name, meant, Objects.requireNonNullElse(earlier, meant));
  }

  static String join(List<?> parts, String separator) {
    return String.join(separator, parts.stream().map(String::valueOf).toList());
  }

  private static IllegalArgumentException within(String where, IllegalArgumentException cause) {
    return new IllegalArgumentException(where + ": " + cause.getMessage(), cause);
  }

  /** The values of one source, in which an option may have only one value. */
  private final class Source {
    private final Map<String, Given> values = new LinkedHashMap<>();

    /** Lists and maps whose elements have keys of their own, such as {@code members.n1}. */
    private final Map<String, Given> collected = new LinkedHashMap<>();

    private ConfigEntry entry;
    private String origin;

    void put(ConfigEntry entry, String name, String origin) {
      this.entry = entry;
      this.origin = origin;
      Known known = schema.find(name);
      boolean mayBePath =
          known != null && known.isText() && !schema.isVerbatim(known) && !isPassword(known);
      put("", name, mayBePath && entry.asPath() != null ? entry.asPath() : entry.value());
    }

    private void put(String parent, String key, Object value) {
      if (REMARK.matcher(key).matches()) {
        return;
      }
      String name = parent + key;
      Known known = schema.find(name, value);
      boolean isUnset =
          value == null || (value instanceof String text && text.isBlank() && !mayBeBlank(known));
      if (known != null && isUnset) {
        requireNotCleared(name, known);
        if (value != null) {
          String where = parent.isEmpty() ? origin : format("%s (from %s)", name, origin);
          blanks.add(new Blank(where, known));
        }
      } else if (known != null && known.kind() == Kind.GROUP) {
        Known group = canonical(name, known);
        values.putIfAbsent(group.path(), new Given(group, null, origin, entry));
        putAll(name, object(name, known, value));
      } else if (value instanceof JsonObject object && schema.isParent(name)) {
        putAll(name, object);
      } else if (known == null) {
        putElement(name, value);
      } else if (known.kind() == Kind.MAP) {
        object(name, known, value).forEach(one -> collect(known, one.getKey(), one.getValue()));
      } else {
        set(name, canonical(name, known), convert(name, known, value));
      }
    }

    /** Turns a store's Vert.x name into its option and type, so that either overrides the other. */
    private Known canonical(String name, Known known) {
      TlsNames.Store store = TlsNames.STORES.get(known.store());
      if (store == null || store.type() == null) {
        return known;
      }
      String path = known.path().replace(known.store(), store.option());
      Known renamed = new Known(path, known.kind(), null, null);
      String parent = known.kind() == Kind.TLS ? renamed.parent() : path;
      set(name, schema.find(parent + "." + TlsNames.TYPE), store.type());
      return renamed;
    }

    private void putAll(String name, JsonObject object) {
      // The entry's other readings are those of the whole object.
      entry = new ConfigEntry(entry.line(), entry.key(), object, null, null);
      object.forEach(inner -> put(name + ".", inner.getKey(), inner.getValue()));
    }

    private void putElement(String name, Object value) {
      for (int dot = name.indexOf('.'); dot > 0; dot = name.indexOf('.', dot + 1)) {
        Known known = schema.find(name.substring(0, dot));
        if (known != null && (known.isList() || known.kind() == Kind.MAP)) {
          collect(known, name.substring(dot + 1), value);
          return;
        }
      }
      String meant = schema.nearest(name);
      meant = meant == null ? schema.onAnotherLevel(name) : meant;
      throw new IllegalArgumentException(
          format(
              "unknown option '%s'%s",
              name,
              meant == null
                  ? ": remove it, or keep other settings in another object or file"
                  : format("; did you mean '%s'?", meant)));
    }

    private void collect(Known known, String key, Object value) {
      JsonObject elements =
          (JsonObject)
              collected
                  .computeIfAbsent(
                      known.path(), path -> new Given(known, new JsonObject(), origin, entry))
                  .value();
      String[] parts = key.split("\\.", 2);
      if (known.isList() && parts.length == 2 && parts[0].matches("\\d+")) {
        JsonObject element =
            elements.getValue(parts[0]) instanceof JsonObject there ? there : new JsonObject();
        elements.put(parts[0], element.put(parts[1], value));
      } else if (elements.containsKey(key) && !Objects.equals(elements.getValue(key), value)) {
        throw new IllegalArgumentException(
            format("'%s.%s' appears twice: remove one", known.path(), key));
      } else {
        elements.put(key, value);
      }
    }

    /** A blank value after another one is ambiguous: it may be meant to clear it. */
    private void requireNotCleared(String name, Known known) {
      Given first = values.get(known.path());
      if (known.kind() == Kind.FLAG && first != null && first.entry().key().equals(name)) {
        throw twice(name, first);
      }
    }

    private void set(String name, Known known, Object value) {
      if (value instanceof List<?> parts && parts.isEmpty()) {
        return;
      }
      Given first = values.put(known.path(), new Given(known, value, origin, entry));
      if (first != null && !first.value().equals(value)) {
        throw twice(name, first);
      }
    }

    private IllegalArgumentException twice(String name, Given first) {
      int line = first.entry().line();
      return new IllegalArgumentException(
          format(
              "'%s' appears twice, first %s: remove one",
              name, line > 0 ? "in line " + line : "as " + first.origin()));
    }

    /** Overrides the earlier sources. */
    void finish() {
      for (Given elements : collected.values()) {
        Known known = elements.known();
        JsonObject object = (JsonObject) elements.value();
        entry = elements.entry();
        origin = elements.origin();
        Given earlier = given.get(known.path());
        if (known.isList()) {
          set(known.path(), known, convert(known.path(), known, object));
        } else {
          JsonObject all = earlier == null ? new JsonObject() : (JsonObject) earlier.value();
          set(known.path(), known, all.mergeIn(object));
        }
      }
      values.values().forEach(this::warnIfAdded);
      given.putAll(values);
    }

    /** Vert.x uses both the paths and the values of a PEM store, and deployments may rely on it. */
    private void warnIfAdded(Given value) {
      Known known = value.known();
      String other = known.kind() == Kind.TLS ? TlsNames.otherForm(known.path()) : null;
      if (given.containsKey(other) && !values.containsKey(other)) {
        warnings.accept(
            format(
                "SECURITY: %s does not replace %s (from %s), so both are in use: to replace it,"
                    + " give paths in both places or values in both; to keep it, set both in one",
                value.origin(), other, given.get(other).origin()));
      }
    }
  }

  private Object convert(String name, Known known, Object value) {
    if (known.kind() == Kind.FLAG) {
      return OptionText.parts(name, value);
    }
    if (known.kind() == Kind.TLS) {
      return TlsNames.value(name, known, value);
    }
    if (known.isText() && value instanceof Iterable<?>) {
      throw new IllegalArgumentException(format("%s must be a string", name));
    }
    if (schema.isVerbatim(known) && value instanceof String) {
      return value;
    }
    Object typed = value;
    if (known.isList() && value instanceof String text && text.strip().startsWith("{")) {
      JsonObject object = object(name, known, text);
      typed = object.containsKey("nodeId") ? JsonArray.of(object) : object;
    }
    String option = known.option().name();
    try {
      return OptionReader.strict(known.owner()).read(JsonObject.of(option, typed)).getValue(option);
    } catch (IllegalArgumentException e) {
      throw name.contains(".") ? within(name.substring(0, name.lastIndexOf('.')), e) : e;
    }
  }

  private JsonObject object(String name, Known known, Object value) {
    if (value instanceof JsonObject object) {
      return object;
    }
    String text = value.toString().strip();
    Function<String, JsonObject> shorthand = schema.shorthandOf(known);
    if (shorthand != null && !text.startsWith("{")) {
      return shorthand.apply(text);
    }
    try {
      return new JsonObject(text);
    } catch (DecodeException | ClassCastException e) {
      // The parser's message quotes the text, which may hold a password.
      throw new IllegalArgumentException(format("%s must be an object", name));
    }
  }
}
