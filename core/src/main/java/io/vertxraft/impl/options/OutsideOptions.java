package io.vertxraft.impl.options;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.options.OptionLoader.Given;
import io.vertxraft.impl.options.OptionSchema.Derived;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Presents the result of an {@link OptionLoader} as the default values of a command line. */
public final class OutsideOptions {
  /** The flag that names the file. */
  public static final String CONFIG = "--config";

  private static final Pattern FLAG = Pattern.compile("--[a-z][a-z0-9-]*");

  private final List<String> warnings = new ArrayList<>();
  private final OptionLoader loader;

  private OutsideOptions(String prefix, OptionSchema schema) {
    this.loader = new OptionLoader(schema, prefix, warnings::add);
  }

  /** Like the other {@code read}, for flags that have no further names. */
  public static OutsideOptions read(
      String prefix, Map<String, String> environment, List<String> line, Collection<String> flags) {
    List<String> settable = flags.stream().filter(flag -> !flag.equals(CONFIG)).toList();
    return read(prefix, environment, line, OptionSchema.ofFlags(settable));
  }

  /**
   * Reads the file that {@value #CONFIG} or its variable names, and then the environment.
   *
   * @param prefix the prefix of the variables: with {@code RAFT_KV_}, {@code --cluster-id} is
   *     {@code RAFT_KV_CLUSTER_ID}
   * @param line the command-line arguments
   * @throws IllegalArgumentException with the source, the problem and the remedy
   */
  public static OutsideOptions read(
      String prefix, Map<String, String> environment, List<String> line, OptionSchema flags) {
    OutsideOptions options = new OutsideOptions(prefix, flags);
    String fileVariable = variable(prefix, CONFIG);
    String file = file(line, environment.getOrDefault(fileVariable, "")).strip();
    if (!file.isEmpty()) {
      options.loader.addFile(ConfiguredPath.resolve(CONFIG, file, file));
    } else if (file(line, null) != null) {
      options.warnings.add(CONFIG + VariableNames.UNUSED);
    }
    options.loader.addEnvironment(environment, fileVariable);
    flags.derived().forEach(options::derive);
    options.loader.reportBlanks(
        line.stream()
            .filter(word -> FLAG.matcher(word).lookingAt())
            .map(word -> word.split("=", 2)[0])
            .toList());
    return options;
  }

  private void derive(Derived flag) {
    String origin =
        flag.options().stream()
            .map(loader::origin)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
    if (origin == null) {
      return;
    }
    if (loader.origin(flag.flag()) != null) {
      throw new IllegalArgumentException(
          format(
              "%s and %s both set %s: use one form",
              loader.origin(flag.flag()), origin, flag.flag()));
    }
    List<String> texts = flag.options().stream().map(name -> value(name, ",")).toList();
    loader.put(flag.flag(), flag.join().apply(texts), origin);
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
    return VariableNames.of(prefix, flag);
  }

  /**
   * Returns the value of a flag, or null.
   *
   * @param separator joins the elements of a list
   */
  public String value(String flag, String separator) {
    Given value = loader.given(flag);
    return value == null ? null : OptionLoader.join((List<?>) value.value(), separator);
  }

  /** Returns the {@linkplain OptionSchema#include included} options below a dotted path. */
  public JsonObject included(String path) {
    JsonObject json = loader.toJson();
    for (String name : path.split("\\.", -1)) {
      json = json.getJsonObject(name, new JsonObject());
    }
    return json;
  }

  /** Returns the source of an option, such as {@code the environment variable X}, or null. */
  public String origin(String name) {
    return loader.origin(name);
  }

  /**
   * Returns the value of a flag that is a path, or null; see {@link ConfiguredPath#resolve}.
   *
   * @throws IllegalArgumentException naming the flag, its value and the remedy
   */
  public Path path(String flag) {
    return loader.path(flag);
  }

  /**
   * Returns a suffix for an error message with the source of each flag that it mentions, so that
   * the user can find a forgotten setting.
   */
  public String origins(String message) {
    List<String> origins = new ArrayList<>();
    for (Matcher flag = FLAG.matcher(message); flag.find(); ) {
      String source = loader.origin(flag.group());
      String origin = source == null ? null : flag.group() + " is " + source;
      if (origin != null && !origins.contains(origin)) {
        origins.add(origin);
      }
    }
    return origins.isEmpty() ? "" : format(" (%s)", String.join("; ", origins));
  }

  /** Returns the warnings, such as those for unused environment variables. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }
}
