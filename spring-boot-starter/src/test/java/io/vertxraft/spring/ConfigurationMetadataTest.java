package io.vertxraft.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.vertx.core.json.JsonObject;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.coordination.CoordinationOptions;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Generates the metadata for completion in an IDE, from the option classes and the tables of the
 * options reference.
 */
@Tag("integration")
class ConfigurationMetadataTest {
  private static final Path PUBLISHED =
      Path.of("src/main/resources/META-INF/spring-configuration-metadata.json");
  private static final Path GENERATED = Path.of("target/spring-configuration-metadata.json");

  /** The options that a member of one group refuses or ignores. */
  private static final Set<String> OMITTED = Set.of("raft.multi-raft", "raft.storage.directory");

  private final Map<String, String> descriptions = new HashMap<>();
  private final Map<String, JsonObject> properties = new TreeMap<>();

  @Test
  void thePublishedMetadataHasEveryOption() throws Exception {
    readDescriptions();
    describe("raft.", new RaftAppOptions());
    describe("raft.coordination.", new CoordinationOptions());
    addSwitch(
        RaftProperties.TEMPORARY,
        false,
        "Whether to ignore all options and run one temporary member, for tests and training runs.");
    addSwitch(
        RaftProperties.MAP_TIMEOUTS,
        true,
        "Whether asynchronous timeouts of Spring MVC get status 500 instead of 503.");
    for (String prefix : List.of("raft.", "raft.coordination.")) {
      for (String name : List.of("certs", "unprotected")) {
        JsonObject nested = properties.get(prefix + "transport." + name);
        properties.put(prefix + name, nested.copy().put("name", prefix + name));
      }
    }
    String lines =
        properties.values().stream().map(JsonObject::encode).collect(Collectors.joining(",\n"));
    Files.writeString(GENERATED, "{\"properties\": [\n" + lines + "\n]}\n");

    assertThat(properties.get("raft.election-timeout-ms").fieldNames())
        .contains("description", "defaultValue");
    assertThat(properties.get("raft.data").fieldNames()).contains("description");
    assertThat(PUBLISHED).as("copy %s here", GENERATED).hasSameTextualContentAs(GENERATED);
  }

  @Test
  void everyPublishedNameIsAnOption() throws IOException {
    for (Object each : new JsonObject(Files.readString(PUBLISHED)).getJsonArray("properties")) {
      String name = ((JsonObject) each).getString("name");
      StandardEnvironment environment = new StandardEnvironment();
      environment.getPropertySources().addFirst(new MapPropertySource("test", Map.of(name, "1")));
      Throwable failure =
          catchThrowable(
              () -> {
                RaftProperties.app(environment);
                new CoordinationOptions(RaftProperties.coordination(environment)).toJson();
              });

      assertThat(String.valueOf(failure)).as(name).doesNotContain("unknown option");
    }
  }

  private void addSwitch(String name, boolean byDefault, String description) {
    properties.put(
        name,
        JsonObject.of("name", name, "type", Boolean.class.getName(), "description", description)
            .put("defaultValue", byDefault));
  }

  private void readDescriptions() throws IOException {
    Pattern row = Pattern.compile("\\| `(\\w+)` (?:\\|.*)?\\| ([^|]+) \\|");
    String section = "";
    for (String line : Files.readAllLines(Path.of("../docs/guide/options.md"))) {
      section = line.startsWith("#") ? line.replaceFirst("#+ ", "") : section;
      Matcher option = row.matcher(line);
      if (option.matches()) {
        descriptions.put(
            section + "." + option.group(1),
            option.group(2).replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1").replaceAll("[`*]", ""));
      }
    }
  }

  private void describe(String prefix, Object defaults) throws ReflectiveOperationException {
    Class<?> owner = defaults.getClass();
    JsonObject values = (JsonObject) owner.getMethod("toJson").invoke(defaults);
    for (Method setter : owner.getMethods()) {
      if (!setter.getName().startsWith("set")
          || setter.getParameterCount() != 1
          || setter.isVarArgs()
          || setter.isAnnotationPresent(Deprecated.class)) {
        continue;
      }
      String option = StringUtils.uncapitalize(setter.getName().substring(3));
      String name = prefix + option.replaceAll("(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
      Class<?> type = ClassUtils.resolvePrimitiveIfNecessary(setter.getParameterTypes()[0]);
      if (OMITTED.contains(name) || type.isAnnotationPresent(FunctionalInterface.class)) {
        continue;
      }
      if (type.getName().matches("io\\.vertxraft\\..*Options")) {
        describe(
            name.equals("raft.raft") ? prefix : name + ".", type.getConstructor().newInstance());
      } else {
        Object value = values.getValue(option);
        JsonObject property =
            JsonObject.of(
                "name",
                name,
                "type",
                typeName(type),
                "description",
                descriptions.get(owner.getSimpleName() + "." + option),
                "defaultValue",
                value instanceof Iterable<?> ? null : value);
        property.getMap().values().removeIf(Objects::isNull);
        properties.put(name, property);
      }
    }
  }

  private static String typeName(Class<?> type) {
    if (type.equals(List.class)) {
      return "java.util.List<java.lang.String>";
    }
    boolean isPlain = type.isEnum() || type.getPackageName().equals("java.lang");
    return isPlain ? type.getName() : "java.util.Map<java.lang.String,java.lang.Object>";
  }
}
