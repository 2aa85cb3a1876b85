package io.vertxraft.options;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertxraft.options.OptionShape.Option;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Collects a tree of options from JSON, a file and the environment. It accepts the spellings and
 * value forms of {@link OptionReader}, but rejects every key and value that it cannot use. A later
 * source overrides an earlier one. Not thread-safe.
 */
public final class StrictOptions {
  /** Keys that are comments or editor metadata, such as {@code $schema}. */
  private static final Pattern REMARK = Pattern.compile("(?:[_$#]|//).*");

  /** An option and its dotted path in the result. */
  private record Known(String path, Class<?> owner, Option option) {
    /** Returns whether the value is an object whose keys only its consumer knows. */
    boolean isOpaque() {
      return option.type().isInterface() && option.type() != List.class;
    }
  }

  private final Map<String, Known> byPlainName = new TreeMap<>();
  private final List<String> names = new ArrayList<>();
  private final Map<String, Function<String, JsonObject>> shorthands = new TreeMap<>();
  private final JsonObject result = new JsonObject();

  /** The values of the current source by path, to detect contradictions within it. */
  private final Map<String, Object> ofSource = new TreeMap<>();

  /**
   * Creates an empty collection.
   *
   * @param type the root option class
   * @param inlined a nested option whose own options may also be written at the top level
   */
  public StrictOptions(Class<?> type, String inlined) {
    learn(type, "", "");
    learn(OptionShape.of(type).exact(inlined).type(), inlined + ".", "");
  }

  private void learn(Class<?> type, String pathPrefix, String namePrefix) {
    OptionShape shape = OptionShape.of(type);
    for (String name : shape.names()) {
      Option option = shape.exact(name);
      names.add(namePrefix + name);
      byPlainName.put(
          OptionNames.plain(namePrefix + name), new Known(pathPrefix + name, type, option));
      if (option.isNested()) {
        learn(option.type(), pathPrefix + name + ".", namePrefix + name + ".");
      }
    }
  }

  /** Lets a nested option be written as one value, which {@code expand} turns into an object. */
  public StrictOptions shorthand(String path, Function<String, JsonObject> expand) {
    shorthands.put(path, expand);
    return this;
  }

  /**
   * Adds options in JSON.
   *
   * @throws IllegalArgumentException with the key, the problem and the remedy
   */
  public StrictOptions add(JsonObject json) {
    ofSource.clear();
    json.forEach(entry -> put("", entry.getKey(), entry.getValue()));
    return this;
  }

  /**
   * Adds the options of a JSON or properties file. Blocks.
   *
   * @throws IllegalArgumentException with the file, the line, the problem and the remedy
   */
  public StrictOptions addFile(Path file) {
    ofSource.clear();
    String where = format("configuration file '%s'", file);
    for (ConfigEntry entry : parse(file, where)) {
      Known known = byPlainName.get(OptionNames.plain(entry.key()));
      boolean mayBePath =
          known != null && known.option().type() == String.class && entry.asPath() != null;
      try {
        put("", entry.key(), mayBePath ? entry.asPath() : entry.value());
      } catch (IllegalArgumentException e) {
        throw within(where + ", line " + entry.line(), e);
      }
    }
    return this;
  }

  private List<ConfigEntry> parse(Path file, String where) {
    try {
      String text = TextFile.read(file);
      return JsonConfig.isJson(text)
          ? JsonConfig.parse(text)
          : PropertiesConfig.parse(text, key -> byPlainName.containsKey(OptionNames.plain(key)));
    } catch (IOException e) {
      throw new IllegalArgumentException(
          Files.exists(file)
              ? format("%s cannot be read: %s", where, e.getMessage())
              : format("%s does not exist: its full path is '%s'", where, file.toAbsolutePath()),
          e);
    } catch (IllegalArgumentException e) {
      throw within(where, e);
    }
  }

  /**
   * Adds environment variables: with the prefix {@code RAFT_}, {@code snapshots.entries} is {@code
   * RAFT_SNAPSHOTS_ENTRIES}. A variable that resembles no option may belong to another program, and
   * is ignored.
   *
   * @throws IllegalArgumentException for an invalid value or a probably misspelled name
   */
  public StrictOptions addEnvironment(String prefix, Map<String, String> environment) {
    ofSource.clear();
    for (Map.Entry<String, String> variable : new TreeMap<>(environment).entrySet()) {
      String key = variable.getKey();
      if (!key.regionMatches(true, 0, prefix, 0, prefix.length())) {
        continue;
      }
      String name = key.substring(prefix.length());
      if (byPlainName.containsKey(OptionNames.plain(name))) {
        try {
          put("", name, variable.getValue().strip());
        } catch (IllegalArgumentException e) {
          throw within("environment variable " + key, e);
        }
        continue;
      }
      String meant = OptionNames.nearest(name, names);
      if (meant != null) {
        String words = meant.replaceAll("([a-z0-9])([A-Z])", "$1_$2").replace('.', '_');
        throw new IllegalArgumentException(
            format(
                "unknown environment variable %s; did you mean %s?",
                key, prefix + words.toUpperCase(Locale.ROOT)));
      }
    }
    return this;
  }

  /** Returns the options with exact names and plain values, nested as the root class nests them. */
  public JsonObject toJson() {
    return result.copy();
  }

  private void put(String parent, String key, Object value) {
    if (REMARK.matcher(key).matches()) {
      return;
    }
    String name = parent + key;
    Known known = byPlainName.get(OptionNames.plain(name));
    if (known == null) {
      putIntoOpaque(name, value);
    } else if (value == null || (value instanceof String text && text.isBlank())) {
      return;
    } else if (known.option().isNested()) {
      container(known.path());
      object(known, value).forEach(entry -> put(name + ".", entry.getKey(), entry.getValue()));
    } else if (known.isOpaque()) {
      object(known, value)
          .forEach(entry -> set(name, known.path(), entry.getKey(), entry.getValue()));
    } else {
      putValue(name, known, value);
    }
  }

  private void putValue(String name, Known known, Object value) {
    String option = known.option().name();
    if (known.option().type() == String.class && value instanceof Iterable<?>) {
      throw new IllegalArgumentException(format("%s must be a string", name));
    }
    Object plain;
    try {
      JsonObject alone = new JsonObject().put(option, value);
      plain = OptionReader.strict(known.owner()).read(alone).getValue(option);
    } catch (IllegalArgumentException e) {
      throw name.contains(".") ? within(name.substring(0, name.lastIndexOf('.')), e) : e;
    }
    String parent = known.path().substring(0, Math.max(0, known.path().lastIndexOf('.')));
    set(name, parent, option, plain);
  }

  private void putIntoOpaque(String name, Object value) {
    int dot = name.lastIndexOf('.');
    Known parent = dot < 0 ? null : byPlainName.get(OptionNames.plain(name.substring(0, dot)));
    if (parent == null || !parent.isOpaque()) {
      throw new IllegalArgumentException(format("unknown option '%s'%s", name, advice(name)));
    }
    set(name, parent.path(), name.substring(dot + 1), value);
  }

  private String advice(String name) {
    String meant = OptionNames.nearest(name, names);
    if (meant == null) {
      // The key may be right, but on the wrong level.
      String last = OptionNames.plain(name.substring(name.lastIndexOf('.') + 1));
      meant =
          names.stream()
              .filter(
                  known ->
                      OptionNames.plain(known.substring(known.lastIndexOf('.') + 1)).equals(last))
              .findFirst()
              .orElse(null);
    }
    return meant == null
        ? ": remove it, or keep the application's own settings in another object or file"
        : format("; did you mean '%s'?", meant);
  }

  private JsonObject object(Known known, Object value) {
    if (value instanceof JsonObject object) {
      return object;
    }
    String text = value.toString().strip();
    Function<String, JsonObject> shorthand = shorthands.get(known.path());
    if (shorthand != null && !text.startsWith("{")) {
      return shorthand.apply(text);
    }
    try {
      return new JsonObject(text);
    } catch (DecodeException | ClassCastException e) {
      // The parser's message quotes the text, which may hold a password.
      throw new IllegalArgumentException(format("%s must be an object", known.option().name()));
    }
  }

  private void set(String name, String parent, String key, Object value) {
    Object earlier = ofSource.put(parent + "." + key, value);
    if (earlier != null && !Objects.equals(earlier, value)) {
      throw new IllegalArgumentException(format("'%s' appears twice: remove one", name));
    }
    container(parent).put(key, value);
  }

  private JsonObject container(String path) {
    JsonObject object = result;
    for (String name : path.split("\\.", -1)) {
      if (!name.isEmpty()) {
        if (!object.containsKey(name)) {
          object.put(name, new JsonObject());
        }
        object = object.getJsonObject(name);
      }
    }
    return object;
  }

  private static IllegalArgumentException within(String where, IllegalArgumentException cause) {
    return new IllegalArgumentException(where + ": " + cause.getMessage(), cause);
  }
}
