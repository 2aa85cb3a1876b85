package io.vertxraft.spring;

import static io.vertxraft.impl.text.Text.format;
import static java.util.stream.Collectors.toMap;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.impl.member.AppOptionSources;
import io.vertxraft.impl.options.OptionLoader;
import io.vertxraft.impl.options.OptionNames;
import io.vertxraft.impl.options.OptionText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.ClassUtils;

/**
 * Turns the properties under {@code raft} into options. Boot parses their names, and the options'
 * own readers check them.
 *
 * <p>Only the starter's own switches come from the {@link Binder}. As a map, it would merge the
 * lists of several sources, and treat {@code RAFT_NODE_ID} and {@code raft.node-id} as two keys.
 */
final class RaftProperties {
  static final String TEMPORARY = "raft.temporary";
  static final String MAP_TIMEOUTS = "raft.web.map-timeouts";

  private static final String RAFT = "raft";
  private static final String COORDINATION = "coordination";
  private static final Pattern OF_MEMBER =
      Pattern.compile("(raft)?(nodeid|members)|voterid|data|directory|config|clusterconfig");

  /**
   * One value of a source.
   *
   * @param path the elements of its name, without the prefix
   * @param isVariable whether the library would read it as a {@code RAFT_} variable
   */
  private record Setting(String name, List<String> path, String text, boolean isVariable) {
    /** Returns the name up to the index of a list. */
    String option() {
      return String.join(".", path.stream().takeWhile(element -> !isIndex(element)).toList());
    }
  }

  private record Layer(String source, List<Setting> settings) {}

  private RaftProperties() {}

  /**
   * Returns the name of a property of a source that configures a member, or null.
   *
   * @param includesApp false to consider only coordination
   */
  static String memberProperty(PropertySource<?> source, boolean includesApp) {
    return Stream.of(
            includesApp ? settings(source, RAFT) : List.<Setting>of(),
            settings(source, RAFT, COORDINATION),
            settings(source, "vertx", RAFT))
        .flatMap(List::stream)
        .filter(one -> OF_MEMBER.matcher(OptionNames.plain(one.option())).matches())
        .filter(one -> !one.text().isBlank())
        .map(Setting::name)
        .findFirst()
        .orElse(null);
  }

  /** Returns whether a source has a property under {@code raft}, in any spelling. */
  static boolean sets(PropertySource<?> source, String property) {
    return settings(source, RAFT).stream()
        .anyMatch(one -> OptionNames.plain(one.name()).equals(OptionNames.plain(property)));
  }

  static boolean mapsTimeouts(Environment environment) {
    return isOn(environment, MAP_TIMEOUTS, true);
  }

  /** Returns the limit that Spring MVC has for asynchronous requests, by default that of Tomcat. */
  static Duration requestTimeout(Environment environment) {
    return Binder.get(environment)
        .bind("spring.mvc.async.request-timeout", Duration.class)
        .orElse(Duration.ofSeconds(30));
  }

  static boolean isOn(Environment environment, String name, boolean byDefault) {
    return RaftStartException.during(
        "Reading the Raft options",
        () -> {
          String text = Binder.get(environment).bind(name, String.class).orElse("");
          return text.isBlank() ? byDefault : OptionText.bool(name, text);
        });
  }

  /** Returns the options of the member, or null if none is set. */
  static RaftAppOptions app(ConfigurableEnvironment environment) {
    // Without the artifact, its options are unknown like any others.
    boolean hasCoordination = ClassUtils.isPresent("io.vertxraft.coordination.Coordination", null);
    OptionLoader loader = AppOptionSources.loader();
    boolean isConfigured = false;
    for (Layer layer :
        layers(
            environment,
            one ->
                isSwitch(one) || (hasCoordination && below(one.name(), RAFT, COORDINATION) != null),
            RAFT)) {
      isConfigured |= !layer.settings().isEmpty();
      List<Setting> variables = layer.settings().stream().filter(Setting::isVariable).toList();
      // An unknown variable such as RAFT_PEER_1 may be the application's own, and only warns.
      List<Setting> elements =
          variables.stream()
              .filter(one -> one.path().stream().anyMatch(RaftProperties::isIndex))
              .filter(one -> loader.isOption(one.option()))
              .toList();
      add(loader, layer, elements);
      AppOptionSources.addEnvironment(
          loader,
          variables.stream()
              .filter(one -> !elements.contains(one))
              .collect(toMap(Setting::name, Setting::text)));
      add(loader, layer, layer.settings().stream().filter(one -> !one.isVariable()).toList());
    }
    return isConfigured ? new RaftAppOptions(loader.toJson()) : null;
  }

  private static void add(OptionLoader loader, Layer layer, List<Setting> settings) {
    try {
      loader.add(json(settings));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          format("under 'raft' in %s: %s", layer.source(), e.getMessage()), e);
    }
  }

  /** Returns whether a property is under {@code raft.coordination}, without resolving any. */
  static boolean hasCoordination(ConfigurableEnvironment environment) {
    return environment.getPropertySources().stream()
        .anyMatch(source -> !settings(source, RAFT, COORDINATION).isEmpty());
  }

  /** Returns the properties under {@code raft.coordination}. */
  static JsonObject coordination(ConfigurableEnvironment environment) {
    return json(
        layers(environment, one -> false, RAFT, COORDINATION).stream()
            .flatMap(layer -> layer.settings().stream())
            .toList());
  }

  /** Joins the elements of a list, such as {@code members.0} and {@code members.1}. */
  private static JsonObject json(List<Setting> settings) {
    JsonObject json = new JsonObject();
    Map<String, Map<Integer, String>> lists = new LinkedHashMap<>();
    for (Setting setting : settings) {
      List<String> path = setting.path();
      int last = path.size() - 1;
      if (last > 0 && isIndex(path.get(last))) {
        lists
            .computeIfAbsent(String.join(".", path.subList(0, last)), list -> new TreeMap<>())
            .put(Integer.valueOf(path.get(last)), setting.text());
      } else {
        json.put(String.join(".", path), setting.text());
      }
    }
    lists.forEach(
        (name, elements) -> json.put(name, new JsonArray(List.copyOf(elements.values()))));
    return json;
  }

  /**
   * Returns the sources from the lowest precedence to the highest. A source hides an option of the
   * lower ones in any spelling, and a list as a whole, so their placeholders need not be defined.
   */
  private static List<Layer> layers(
      ConfigurableEnvironment environment, Predicate<Setting> isExcluded, String... prefix) {
    List<Layer> layers = new ArrayList<>();
    Set<String> hidden = new HashSet<>();
    for (PropertySource<?> source : environment.getPropertySources()) {
      List<Setting> settings =
          settings(source, prefix).stream()
              .filter(isExcluded.negate())
              .filter(one -> !hidden.contains(OptionNames.plain(one.option())))
              .map(one -> one.isVariable() ? one : resolved(one, environment))
              .toList();
      settings.stream()
          .filter(one -> !one.text().isBlank())
          .forEach(one -> hidden.add(OptionNames.plain(one.option())));
      layers.add(0, new Layer(source.getName(), settings));
    }
    return layers;
  }

  private static List<Setting> settings(PropertySource<?> source, String... prefix) {
    List<Setting> settings = new ArrayList<>();
    if (source instanceof EnumerablePropertySource<?> listed) {
      for (String name : listed.getPropertyNames()) {
        String rest = below(name, prefix);
        // Boot's parser would drop the mark of a comment.
        if (rest != null && Stream.of(".$", ".#", ".//").noneMatch(name::contains)) {
          String text = Objects.toString(source.getProperty(name), "");
          boolean isVariable =
              source instanceof SystemEnvironmentPropertySource
                  && name.charAt(RAFT.length()) == '_';
          if (!isVariable || !OptionLoader.isForeign("RAFT_", name, text)) {
            settings.add(new Setting(name, path(rest), text, isVariable));
          }
        }
      }
    }
    return settings;
  }

  /** Returns the rest of a name that begins with these words, or null. */
  private static String below(String name, String... words) {
    int from = 0;
    for (String word : words) {
      int end = from + word.length();
      if (!name.regionMatches(true, from, word, 0, word.length())
          || end == name.length()
          || "._-".indexOf(name.charAt(end)) < 0) {
        return null;
      }
      from = end + 1;
    }
    return name.substring(from);
  }

  /** Splits {@code members[0]} and {@code MEMBERS_0}. Other underscores belong to their word. */
  private static List<String> path(String name) {
    List<String> dotted = elements(name, '.');
    List<String> words = elements(name, '_');
    return dotted.size() == 1 && words.stream().anyMatch(RaftProperties::isIndex) ? words : dotted;
  }

  private static List<String> elements(String name, char separator) {
    ConfigurationPropertyName parsed = ConfigurationPropertyName.adapt(name, separator);
    return IntStream.range(0, parsed.getNumberOfElements())
        .mapToObj(index -> parsed.getElement(index, ConfigurationPropertyName.Form.ORIGINAL))
        .toList();
  }

  private static boolean isIndex(String element) {
    return element.chars().allMatch(Character::isDigit);
  }

  /** Accepts only what the binder finds, so that any other spelling is reported as unknown. */
  private static boolean isSwitch(Setting setting) {
    return setting.isVariable()
        ? Set.of("RAFT_TEMPORARY", "RAFT_WEB_MAP_TIMEOUTS", "RAFT_WEB_MAPTIMEOUTS")
            .contains(setting.name())
        : Stream.of(TEMPORARY, MAP_TIMEOUTS)
            .map(ConfigurationPropertyName::of)
            .anyMatch(ConfigurationPropertyName.adapt(setting.name(), '.')::equals);
  }

  private static Setting resolved(Setting setting, Environment environment) {
    try {
      String text = environment.resolveRequiredPlaceholders(setting.text());
      return new Setting(setting.name(), setting.path(), text, false);
    } catch (IllegalArgumentException e) {
      // Spring's message quotes the value, which may be a password.
      throw new IllegalArgumentException(
          format(
              "%s has a placeholder ${...} that is not defined: define it, or escape it with a backslash",
              setting.name()));
    }
  }
}
