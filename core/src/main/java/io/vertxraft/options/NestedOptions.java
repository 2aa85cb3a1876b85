package io.vertxraft.options;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertxraft.options.OptionShape.Option;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Merges the sources of {@link OutsideOptions#readNested}; a later one overrides earlier ones. */
final class NestedOptions {
  private final OptionReader reader;

  /** The dotted path of every option, by its plain name. */
  private final Map<String, String> paths = new TreeMap<>();

  private JsonObject result;

  NestedOptions(Class<?> type) {
    this.reader = OptionReader.strict(type);
    addPaths("", type);
  }

  private void addPaths(String parent, Class<?> type) {
    OptionShape shape = OptionShape.of(type);
    for (String name : shape.names()) {
      String path = parent + name;
      paths.put(OptionNames.plain(path), path);
      if (name.endsWith("Ms")) {
        // The reader accepts a duration without its suffix if the value has a unit.
        String bare = path.substring(0, path.length() - "Ms".length());
        paths.putIfAbsent(OptionNames.plain(bare), bare);
      }
      Option option = shape.exact(name);
      if (option.isNested() && option.type().getName().startsWith("io.vertxraft.")) {
        addPaths(path + ".", option.type());
      }
    }
  }

  /**
   * Reads a file.
   *
   * @param namedBy the setting that names it; null for an optional file on the class path
   */
  void readFile(String name, String namedBy, ClassLoader loader) {
    String origin = format("the file '%s'", name);
    try {
      String text = text(name, namedBy != null, loader);
      if (text == null && namedBy == null) {
        return;
      }
      if (text == null) {
        throw new IllegalArgumentException(
            format("it is neither in the file system nor on the class path: correct %s", namedBy));
      }
      JsonObject json = new JsonObject();
      for (ConfigEntry entry :
          OutsideOptions.parse(text, key -> paths.containsKey(OptionNames.plain(key)))) {
        if (json.containsKey(entry.key())) {
          throw new IllegalArgumentException(
              format("line %d: '%s' appears twice: remove one", entry.line(), entry.key()));
        }
        if (!OutsideOptions.REMARK.matcher(entry.key()).matches()) {
          json.put(entry.key(), entry.value());
        }
      }
      merge(json);
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalArgumentException(origin + ": " + e.getMessage(), e);
    }
  }

  private static String text(String name, boolean mayBeFile, ClassLoader loader)
      throws IOException {
    if (mayBeFile && Files.exists(Path.of(name))) {
      return TextFile.read(Path.of(name));
    }
    try (InputStream in = loader.getResourceAsStream(name)) {
      return in == null ? null : TextFile.decode(in.readAllBytes());
    }
  }

  /**
   * Reads the settings with a prefix. An unknown one is an error if it resembles an option, and is
   * ignored otherwise, because Kubernetes sets variables that start with the name of each service.
   */
  void readSettings(String kind, String prefix, Map<String, String> settings, String skipped) {
    for (Map.Entry<String, String> setting : new TreeMap<>(settings).entrySet()) {
      String key = setting.getKey();
      if (!key.regionMatches(true, 0, prefix, 0, prefix.length()) || key.equals(skipped)) {
        continue;
      }
      String name = key.substring(prefix.length());
      String path = paths.get(OptionNames.plain(name));
      if (setting.getValue().isBlank()) {
        if (path != null) {
          markConfigured();
        }
        continue;
      }
      String meant = path == null ? OptionNames.nearest(name, paths.values()) : null;
      if (meant != null) {
        throw new IllegalArgumentException(
            format("unknown %s %s; did you mean the option %s?", kind, key, meant));
      }
      try {
        if (path != null) {
          merge(new JsonObject().put(path, value(path, setting.getValue())));
        }
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(format("the %s %s: %s", kind, key, e.getMessage()), e);
      }
    }
  }

  private static Object value(String path, String text) {
    if (!text.strip().startsWith("{")) {
      return text;
    }
    try {
      return new JsonObject(text);
    } catch (DecodeException e) {
      // Without the cause, which would quote passwords.
      throw new IllegalArgumentException(path + " starts with { but is not a JSON object");
    }
  }

  private void merge(JsonObject json) {
    JsonObject read = reader.read(json);
    result = result == null ? read : result.mergeIn(read, true);
  }

  /** Records a setting that gives no value, such as a variable that a template has left blank. */
  void markConfigured() {
    if (result == null) {
      result = new JsonObject();
    }
  }

  /** Returns the options, or null if no source has any. */
  JsonObject result() {
    return result;
  }
}
