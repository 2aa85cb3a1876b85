package io.vertxraft.options;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The options of a program that come from the environment or from a JSON or properties file. Both
 * use the names of the command-line flags, in any spelling. The environment overrides the file, and
 * a blank value counts as unset.
 */
public final class OutsideOptions {
  /** The flag that names the file. */
  public static final String CONFIG = "--config";

  private static final Pattern FLAG = Pattern.compile("--[a-z][a-z0-9-]*");

  /** Keys that are comments or editor metadata, such as {@code $schema}. */
  static final Pattern REMARK = Pattern.compile("(?:[_$#]|//).*");

  private final String prefix;
  private final Map<String, Given> given = new TreeMap<>();
  private final List<String> warnings = new ArrayList<>();

  /**
   * A value from the environment or the file.
   *
   * @param parts the elements of a list, or a single value
   * @param origin the value's source, for messages
   * @param entry its entry in the file; null for an environment variable
   */
  private record Given(List<String> parts, String origin, ConfigEntry entry) {}

  private OutsideOptions(String prefix) {
    this.prefix = prefix;
  }

  /**
   * Reads the environment and the file that {@value #CONFIG} or its variable names.
   *
   * @param prefix the prefix of the variables: with {@code RAFT_KV_}, {@code --cluster-id} is
   *     {@code RAFT_KV_CLUSTER_ID}
   * @param environment the environment variables
   * @param line the command-line arguments
   * @param flags all supported flags, such as {@code --cluster-id}
   * @throws IllegalArgumentException with the file, the problem and the remedy
   */
  public static OutsideOptions read(
      String prefix, Map<String, String> environment, List<String> line, Collection<String> flags) {
    OutsideOptions options = new OutsideOptions(prefix);
    Map<String, String> names = new TreeMap<>();
    for (String flag : flags) {
      if (!flag.equals(CONFIG)) {
        String name = flag.replaceFirst("^--", "");
        names.put(OptionNames.plain(name), name);
      }
    }
    String file = file(line, environment.get(variable(prefix, CONFIG)));
    if (file != null && !file.isBlank()) {
      options.readFile(
          ConfiguredPath.resolve(CONFIG, file.strip(), file.strip(), options.warnings::add), names);
    }
    options.readEnvironment(environment, names);
    return options;
  }

  /**
   * Reads the options of a library, which has no command line, and whose options may be nested.
   * System properties override environment variables, which override the file. With the name {@code
   * vertx.raft}, the option {@code raft.groupId} is the property {@code vertx.raft.raft.groupId}
   * and the variable {@code VERTX_RAFT_RAFT_GROUP_ID}.
   *
   * @param type the option class
   * @param name the prefix of the properties and the variables
   * @param fileProperty the property that names a file, in the file system or on the class path
   * @param resource the file on the class path that is read otherwise, if it exists
   * @return the normalized JSON, or null if there is no file and no property or variable is set
   * @throws IllegalArgumentException with the source, the problem and the remedy
   */
  public static JsonObject readNested(
      Class<?> type,
      String name,
      String fileProperty,
      String resource,
      Map<String, String> environment,
      Map<String, String> properties,
      ClassLoader loader) {
    NestedOptions options = new NestedOptions(type);
    String prefix = variable("", name.replace('.', '-')) + "_";
    String fileVariable = variable("", fileProperty.replace('.', '-'));
    String byProperty = properties.getOrDefault(fileProperty, "");
    String file = byProperty.isBlank() ? environment.get(fileVariable) : byProperty;
    boolean isNamed = file != null && !file.isBlank();
    options.readFile(isNamed ? file.strip() : resource, isNamed ? fileProperty : null, loader);
    options.readSettings("environment variable", prefix, environment, fileVariable);
    options.readSettings("system property", name + ".", properties, fileProperty);
    if (file != null || properties.keySet().stream().anyMatch(key -> key.startsWith(name + "."))) {
      options.markConfigured();
    }
    return options.result();
  }

  private static String file(List<String> line, String defaultFile) {
    String file = defaultFile;
    for (int i = 0; i < line.size(); i++) {
      if (line.get(i).startsWith(CONFIG + "=")) {
        file = line.get(i).substring(CONFIG.length() + 1);
      } else if (line.get(i).equals(CONFIG) && i + 1 < line.size()) {
        file = line.get(i + 1);
      }
    }
    return file;
  }

  /** Returns the name of a flag's environment variable. */
  public static String variable(String prefix, String flag) {
    return prefix + flag.replaceFirst("^--", "").replace('-', '_').toUpperCase(Locale.ROOT);
  }

  private void readEnvironment(Map<String, String> environment, Map<String, String> names) {
    for (Map.Entry<String, String> variable : new TreeMap<>(environment).entrySet()) {
      String key = variable.getKey();
      if (!key.regionMatches(true, 0, prefix, 0, prefix.length())
          || variable.getValue().isBlank()) {
        continue;
      }
      String name = key.substring(prefix.length());
      String option = names.get(OptionNames.plain(name));
      if (option != null) {
        given.put(
            "--" + option,
            new Given(
                List.of(variable.getValue()), format("the environment variable %s", key), null));
        continue;
      }
      String meant = OptionNames.nearest(name, names.values());
      if (meant != null) {
        warnings.add(
            format(
                "unknown environment variable %s; did you mean %s?", key, variable(prefix, meant)));
      }
    }
  }

  // --- the file ----------------------------------------------------------------------------------

  private void readFile(Path file, Map<String, String> names) {
    Map<String, ConfigEntry> seen = new TreeMap<>();
    for (ConfigEntry entry : parse(file, key -> option(key, names) != null)) {
      String key = entry.key();
      if (REMARK.matcher(key).matches()) {
        continue;
      }
      String option = option(key, names);
      if (option == null) {
        String meant = OptionNames.nearest(key, names.values());
        throw wrong(
            file,
            format(
                "line %d: unknown option '%s'%s",
                entry.line(),
                key,
                meant == null
                    ? ": use the flag names without the leading dashes"
                    : format("; did you mean '%s'?", meant)));
      }
      List<String> parts = parts(file, key, entry.value());
      ConfigEntry first = seen.get(option);
      if (parts.isEmpty() && (first == null || !first.key().equals(key))) {
        continue;
      }
      if (first != null && !Objects.equals(first.value(), entry.value())) {
        throw wrong(
            file,
            format(
                "lines %d and %d: '%s' appears twice: remove one%s",
                first.line(),
                entry.line(),
                option,
                first.key().equals(key) ? "; earlier releases used the last value" : ""));
      }
      seen.put(option, entry);
      given.put("--" + option, new Given(parts, format("'%s' in '%s'", key, file), entry));
    }
  }

  private String option(String key, Map<String, String> names) {
    String plain = OptionNames.plain(key);
    return names.getOrDefault(plain, names.get(withoutPrefix(plain)));
  }

  private String withoutPrefix(String plainKey) {
    String plain = OptionNames.plain(prefix);
    return plainKey.startsWith(plain) ? plainKey.substring(plain.length()) : plainKey;
  }

  private static List<ConfigEntry> parse(Path file, Predicate<String> isOption) {
    try {
      return parse(TextFile.read(file), isOption);
    } catch (IOException e) {
      throw wrong(
          file,
          Files.exists(file) ? "it cannot be read: " + e.getMessage() : "there is no such file",
          e);
    } catch (IllegalArgumentException e) {
      throw wrong(file, e.getMessage(), e);
    }
  }

  static List<ConfigEntry> parse(String text, Predicate<String> isOption) throws IOException {
    return JsonConfig.isJson(text)
        ? JsonConfig.parse(text)
        : PropertiesConfig.parse(text, isOption);
  }

  /** Flattens a value to strings: {@code {"n1": 2}} becomes {@code n1=2}. */
  private static List<String> parts(Path file, String key, Object value) {
    List<String> parts = new ArrayList<>();
    if (value instanceof JsonArray list) {
      list.forEach(element -> parts.addAll(parts(file, key, element)));
    } else if (value instanceof JsonObject object && object.containsKey("nodeId")) {
      parts.add(member(file, key, object));
    } else if (value instanceof JsonObject object) {
      for (String name : object.fieldNames()) {
        Object inner = object.getValue(name);
        if (inner == null || inner instanceof JsonObject || inner instanceof JsonArray) {
          throw wrong(file, format("'%s' in '%s' must be a string or a number", name, key));
        }
        parts.add(name + "=" + inner);
      }
    } else if (value != null && !value.toString().isBlank()) {
      parts.add(value.toString());
    }
    return parts;
  }

  private static String member(Path file, String key, JsonObject member) {
    for (String name : member.fieldNames()) {
      if (!List.of("nodeId", "host", "port").contains(name)) {
        throw wrong(
            file,
            format("a member in '%s' has '%s'; expected only nodeId, host and port", key, name));
      }
    }
    String host = String.valueOf(member.getValue("host"));
    return format(
        "%s=%s:%s",
        member.getValue("nodeId"),
        host.indexOf(':') >= 0 && !host.startsWith("[") ? "[" + host + "]" : host,
        member.getValue("port"));
  }

  private static IllegalArgumentException wrong(Path file, String why) {
    return wrong(file, why, null);
  }

  private static IllegalArgumentException wrong(Path file, String why, Exception cause) {
    return new IllegalArgumentException(format("--config is '%s': %s", file, why), cause);
  }

  // --- results ----------------------------------------------------------------------------------

  /**
   * Returns the value of a flag, or null.
   *
   * @param separator joins the elements of a list
   */
  public String value(String flag, String separator) {
    Given value = given.get(flag);
    return value == null ? null : String.join(separator, value.parts());
  }

  /**
   * Returns the value of a flag that is a path, or null; see {@link ConfiguredPath#resolve}.
   *
   * @throws IllegalArgumentException naming the flag, its value and the remedy
   */
  public Path path(String flag, Consumer<String> warnings) {
    String text = value(flag, ",");
    if (text == null) {
      return null;
    }
    ConfigEntry entry = given.get(flag).entry();
    String meant = entry == null || entry.asPath() == null ? text : entry.asPath();
    String earlier = entry == null || entry.earlier() == null ? meant : entry.earlier();
    return ConfiguredPath.resolve(flag, meant, earlier, warnings);
  }

  /**
   * Returns a suffix for an error message with the source of each flag that it mentions, so that
   * the user can find a forgotten setting.
   */
  public String origins(String message) {
    List<String> origins = new ArrayList<>();
    for (Matcher flag = FLAG.matcher(message); flag.find(); ) {
      Given value = given.get(flag.group());
      String origin = value == null ? null : flag.group() + " is " + value.origin();
      if (origin != null && !origins.contains(origin)) {
        origins.add(origin);
      }
    }
    return origins.isEmpty() ? "" : format(" (%s)", String.join("; ", origins));
  }

  /** Returns the warnings, such as those for probably misspelled environment variables. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }
}
