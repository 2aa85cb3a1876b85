package io.vertxraft.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import io.vertxraft.Member;
import io.vertxraft.app.AppAccess;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.coordination.CoordinationAccess;
import io.vertxraft.coordination.CoordinationOptions;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each option of the libraries, found by its setter, can be set from each source. */
class EveryOptionTest {
  private static final Map<String, JsonObject> STORES =
      Map.of(
          "pem", JsonObject.of("certPaths", JsonArray.of("a b.pem", "c.pem")),
          "jks", JsonObject.of("value", "AQID", "alias", "a", "aliasPassword", "b"),
          "pfx", JsonObject.of("path", "a.p12", "password", "secret"));

  enum Source {
    JSON,
    JSON_FILE,
    PROPERTIES_FILE,
    VARIABLE,
    SYSTEM_PROPERTY
  }

  /**
   * The settings of one option.
   *
   * @param values the values by path; only a key or trust store has several
   */
  private record Sample(String path, Map<String, Object> values) {}

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "true, JSON",
    "true, JSON_FILE",
    "true, PROPERTIES_FILE",
    "true, VARIABLE",
    "false, JSON",
    "false, JSON_FILE",
    "false, PROPERTIES_FILE",
    "false, VARIABLE",
    "false, SYSTEM_PROPERTY"
  })
  void each_option_reaches_its_getter(boolean isApp, Source source) throws Exception {
    List<Sample> samples = new ArrayList<>();
    collect(isApp ? RaftAppOptions.class : CoordinationOptions.class, "", samples);
    assertThat(samples).hasSizeGreaterThan(100);

    for (Sample sample : samples) {
      // Coordination has nodeId and members of its own.
      boolean isInlined =
          sample.path().matches(isApp ? "raft\\..*" : "raft\\.(?!nodeId|members).*");
      for (boolean inline : isInlined ? List.of(false, true) : List.of(false)) {
        Map<String, Object> written = new TreeMap<>();
        sample.values().forEach((path, v) -> written.put(inline ? path.substring(5) : path, v));
        Object options = isApp ? app(source, written) : coordination(source, written);

        for (Map.Entry<String, Object> value : sample.values().entrySet()) {
          assertThat(text(get(options, value.getKey())))
              .as("%s", written)
              .isEqualTo(text(value.getValue()));
        }
      }
    }
  }

  private static void collect(Class<?> type, String parent, List<Sample> samples) throws Exception {
    JsonObject other = OptionSamples.of(type);
    for (Method setter : type.getMethods()) {
      if (!setter.getName().startsWith("set") || setter.getParameterCount() != 1) {
        continue;
      }
      String name = setter.getName().substring(3, 4).toLowerCase(Locale.ROOT);
      name += setter.getName().substring(4);
      String path = parent + name;
      Class<?> value = setter.getParameterTypes()[0];
      if (value == KeyCertOptions.class || value == TrustOptions.class) {
        STORES.forEach((kind, fields) -> samples.add(store(path, kind, fields)));
      } else if (OptionSamples.hasJsonForm(value)) {
        collect(value, path + ".", samples);
      } else if (!value.isAnnotationPresent(FunctionalInterface.class)) {
        assertThat(other.getValue(name)).as("%s in toJson()", path).isNotNull();
        samples.add(new Sample(path, Map.of(path, other.getValue(name))));
      }
    }
  }

  private static Sample store(String path, String type, JsonObject fields) {
    Map<String, Object> values = new TreeMap<>(Map.of(path + ".type", type));
    fields.forEach(field -> values.put(path + "." + field.getKey(), field.getValue()));
    if (type.equals("pem") && path.endsWith("keyCertOptions")) {
      values.put(path + ".keyPaths", JsonArray.of("k.pem"));
    }
    return new Sample(path, values);
  }

  private Object app(Source source, Map<String, Object> values) throws IOException {
    return switch (source) {
      case JSON -> new RaftAppOptions(nested(values));
      case VARIABLE -> AppAccess.load(variables("RAFT_", values));
      default -> AppAccess.load(Map.of("RAFT_CONFIG", file(source, values)));
    };
  }

  private Object coordination(Source source, Map<String, Object> values) throws IOException {
    ClassLoader loader = getClass().getClassLoader();
    Map<String, String> properties = new TreeMap<>();
    values.forEach((path, value) -> properties.put("vertx.raft." + path, text(value)));
    return switch (source) {
      case JSON -> new CoordinationOptions(nested(values));
      case VARIABLE -> CoordinationAccess.load(variables("VERTX_RAFT_", values), Map.of(), loader);
      case SYSTEM_PROPERTY -> CoordinationAccess.load(Map.of(), properties, loader);
      default ->
          CoordinationAccess.load(
              Map.of("VERTX_RAFT_CLUSTER_CONFIG", file(source, values)), Map.of(), loader);
    };
  }

  private String file(Source source, Map<String, Object> values) throws IOException {
    String content = source == Source.JSON_FILE ? nested(values).encode() : properties(values);
    return Files.writeString(directory.resolve("options"), content).toString();
  }

  static JsonObject nested(Map<String, ?> values) {
    JsonObject json = new JsonObject();
    values.forEach(
        (path, v) -> JsonPointer.from("/" + path.replace('.', '/')).writeJson(json, v, true));
    return json;
  }

  static String properties(Map<String, ?> values) {
    StringBuilder lines = new StringBuilder();
    values.forEach((path, value) -> lines.append(path + " = " + text(value) + " \r\n"));
    return lines.toString();
  }

  static Map<String, String> variables(String prefix, Map<String, ?> values) {
    Map<String, String> variables = new TreeMap<>();
    values.forEach(
        (path, value) -> {
          String words = path.replaceAll("([A-Z])", "_$1").replaceAll("[.-]", "_");
          variables.put(prefix + words.toUpperCase(Locale.ROOT), text(value));
        });
    return variables;
  }

  /** Follows the getters. The type of a store is part of its class name. */
  private static Object get(Object options, String path) throws ReflectiveOperationException {
    Object value = options;
    for (String name : path.split("\\.", -1)) {
      if (name.equals("type")) {
        return value.getClass().getSimpleName().substring(0, 3).toLowerCase(Locale.ROOT);
      }
      Object owner = value;
      value =
          List.of(owner.getClass().getMethods()).stream()
              .filter(method -> method.getName().matches("(?i)(get|is)" + name))
              .findFirst()
              .orElseThrow()
              .invoke(owner);
    }
    return new JsonArray().add(value).getValue(0);
  }

  private static String text(Object value) {
    if (value instanceof JsonArray list) {
      return list.stream().map(EveryOptionTest::text).collect(Collectors.joining(","));
    }
    boolean isMember = value instanceof JsonObject json && json.containsKey("nodeId");
    return String.valueOf(isMember ? new Member((JsonObject) value) : value);
  }
}
