package io.vertxraft.spring;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.impl.member.AppOptionSources;
import io.vertxraft.options.OptionLoader;
import io.vertxraft.options.OptionNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.ClassUtils;

/** Turns the properties under {@code raft} into options. The options' own readers check them. */
final class RaftProperties {
  private static final Pattern OWN = Pattern.compile("(?i)raft[._-].*");
  private static final Pattern COORDINATION = Pattern.compile("(?i)raft[._-]coordination[._-]");
  private static final Pattern ELEMENT = Pattern.compile("(.*)\\.(\\d+)");
  private static final int PREFIX_CHARS = "raft.".length();

  /**
   * The values of one source, by their names.
   *
   * @param variables those that the library reads as {@code RAFT_} variables
   */
  private record Layer(
      String source, Map<String, String> variables, Map<String, String> properties) {}

  private RaftProperties() {}

  /** Returns the options of the member, or null if none is set. */
  static RaftAppOptions app(ConfigurableEnvironment environment) {
    // Without the artifact, its options are unknown like any others.
    boolean hasCoordination = ClassUtils.isPresent("io.vertxraft.coordination.Coordination", null);
    OptionLoader loader = AppOptionSources.loader();
    boolean isConfigured = false;
    for (Layer layer :
        layers(environment, name -> !hasCoordination || !COORDINATION.matcher(name).lookingAt())) {
      isConfigured |=
          !layer.properties().isEmpty() || !AppOptionSources.variables(layer.variables()).isEmpty();
      AppOptionSources.addEnvironment(loader, layer.variables());
      try {
        loader.add(json(layer.properties(), name -> name.substring(PREFIX_CHARS)));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            format("under 'raft' in %s: %s", layer.source(), e.getMessage()), e);
      }
    }
    return isConfigured ? new RaftAppOptions(loader.toJson()) : null;
  }

  /** Returns the properties under {@code raft.coordination}. */
  static JsonObject coordination(ConfigurableEnvironment environment) {
    Map<String, String> values = new LinkedHashMap<>();
    for (Layer layer : layers(environment, name -> COORDINATION.matcher(name).lookingAt())) {
      values.putAll(layer.variables());
      values.putAll(layer.properties());
    }
    return json(values, name -> COORDINATION.matcher(name).replaceFirst(""));
  }

  /** Joins the elements of a list, such as {@code members.0} and {@code members.1}. */
  private static JsonObject json(Map<String, String> values, UnaryOperator<String> key) {
    JsonObject json = new JsonObject();
    Map<String, Map<Integer, String>> lists = new LinkedHashMap<>();
    values.forEach(
        (name, value) -> {
          Matcher element = ELEMENT.matcher(key.apply(name));
          if (element.matches()) {
            lists
                .computeIfAbsent(element.group(1), list -> new TreeMap<>())
                .put(Integer.valueOf(element.group(2)), value);
          } else {
            json.put(key.apply(name), value);
          }
        });
    lists.forEach(
        (name, elements) -> json.put(name, new JsonArray(List.copyOf(elements.values()))));
    return json;
  }

  /**
   * Returns the sources from the lowest precedence to the highest. A source hides an option of the
   * lower ones in any spelling, and a list as a whole, so their placeholders need not be defined.
   */
  private static List<Layer> layers(
      ConfigurableEnvironment environment, Predicate<String> isWanted) {
    List<Layer> layers = new ArrayList<>();
    Set<String> hidden = new HashSet<>();
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (source instanceof EnumerablePropertySource<?> listed) {
        Layer layer = new Layer(source.getName(), new LinkedHashMap<>(), new LinkedHashMap<>());
        for (String name : listed.getPropertyNames()) {
          if (OWN.matcher(name).matches()
              && isWanted.test(name)
              && !hidden.contains(optionOf(name))) {
            add(layer, environment, source, name);
          }
        }
        Stream.of(layer.variables(), layer.properties())
            .flatMap(values -> values.entrySet().stream())
            .filter(value -> !value.getValue().isBlank())
            .forEach(value -> hidden.add(optionOf(value.getKey())));
        layers.add(0, layer);
      }
    }
    return layers;
  }

  private static String optionOf(String name) {
    return OptionNames.plain(dotted(name).replaceFirst("\\.\\d+(\\..*)?$", ""));
  }

  /** Writes {@code members[0]} as {@code members.0}. */
  private static String dotted(String name) {
    return name.replaceAll("\\.?\\[([^]]*)]", ".$1");
  }

  private static void add(
      Layer layer, ConfigurableEnvironment environment, PropertySource<?> source, String name) {
    String text = Objects.toString(source.getProperty(name), "");
    if (source instanceof SystemEnvironmentPropertySource && name.charAt(PREFIX_CHARS - 1) == '_') {
      if (!OptionLoader.isForeign("RAFT_", name, text)) {
        layer.variables().put(name, text);
      }
      return;
    }
    try {
      layer.properties().put(dotted(name), environment.resolveRequiredPlaceholders(text));
    } catch (IllegalArgumentException e) {
      // Spring's message quotes the value, which may be a password.
      throw new IllegalArgumentException(
          format(
              "%s has a placeholder ${...} that is not defined: define it, or escape it with a backslash",
              name));
    }
  }
}
