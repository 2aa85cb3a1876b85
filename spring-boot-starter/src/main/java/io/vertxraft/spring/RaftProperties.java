package io.vertxraft.spring;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.impl.member.AppOptionSources;
import io.vertxraft.options.OptionLoader;
import io.vertxraft.options.OptionNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Turns the properties under {@code raft} into options. The options' own readers check them. */
final class RaftProperties {
  private static final String PREFIX = "raft.";
  private static final String COORDINATION = "(?i)raft[._]coordination[._]";

  private RaftProperties() {}

  /** Returns the options of the member, or null if none is set. */
  static RaftAppOptions app(ConfigurableEnvironment environment) {
    OptionLoader loader = AppOptionSources.loader();
    boolean isConfigured = false;
    for (EnumerablePropertySource<?> source : sources(environment)) {
      Map<String, String> values = values(environment, source);
      values.keySet().removeIf(name -> name.matches(COORDINATION + ".*"));
      if (source instanceof SystemEnvironmentPropertySource) {
        AppOptionSources.addEnvironment(loader, values);
        isConfigured |= !AppOptionSources.variables(values).isEmpty();
        continue;
      }
      JsonObject json = new JsonObject();
      values.forEach((name, value) -> json.put(name.substring(PREFIX.length()), value));
      isConfigured |= !json.isEmpty();
      try {
        loader.add(json);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            format("under 'raft' in %s: %s", source.getName(), e.getMessage()), e);
      }
    }
    return isConfigured ? new RaftAppOptions(loader.toJson()) : null;
  }

  /** Returns the properties under {@code raft.coordination}. */
  static JsonObject coordination(ConfigurableEnvironment environment) {
    JsonObject json = new JsonObject();
    for (EnumerablePropertySource<?> source : sources(environment)) {
      JsonObject own = new JsonObject();
      values(environment, source)
          .forEach(
              (name, value) -> {
                if (name.matches(COORDINATION + ".*")) {
                  own.put(name.replaceFirst(COORDINATION, ""), value);
                }
              });
      // A source replaces an option in any spelling, and a list as a whole.
      Set<String> replaced =
          own.fieldNames().stream().map(RaftProperties::optionOf).collect(Collectors.toSet());
      json.fieldNames().removeIf(name -> replaced.contains(optionOf(name)));
      json.mergeIn(own);
    }
    return json;
  }

  private static String optionOf(String name) {
    return OptionNames.plain(name.replaceFirst("\\.\\d+(\\..*)?$", ""));
  }

  /** Returns the sources from the lowest precedence to the highest. */
  private static List<EnumerablePropertySource<?>> sources(ConfigurableEnvironment environment) {
    List<EnumerablePropertySource<?>> sources = new ArrayList<>();
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (source instanceof EnumerablePropertySource<?> listed) {
        sources.add(0, listed);
      }
    }
    return sources;
  }

  /** The placeholders of an overridden value need not be defined. */
  private static boolean isOverridden(
      ConfigurableEnvironment environment, EnumerablePropertySource<?> source, String name) {
    List<EnumerablePropertySource<?>> sources = sources(environment);
    return sources.subList(sources.indexOf(source) + 1, sources.size()).stream()
        .anyMatch(
            higher ->
                higher.containsProperty(name)
                    && !Objects.toString(higher.getProperty(name), "").isBlank());
  }

  /**
   * Resolves placeholders except in variables, and writes {@code members[0]} as {@code members.0}.
   */
  private static Map<String, String> values(
      ConfigurableEnvironment environment, EnumerablePropertySource<?> source) {
    boolean areVariables = source instanceof SystemEnvironmentPropertySource;
    String prefix = areVariables ? "raft_" : PREFIX;
    Map<String, String> values = new LinkedHashMap<>();
    for (String name : source.getPropertyNames()) {
      if (name.regionMatches(true, 0, prefix, 0, prefix.length())
          && (areVariables || !isOverridden(environment, source, name))) {
        String text = Objects.toString(source.getProperty(name), "");
        values.put(
            name.replaceAll("\\.?\\[([^]]*)]", ".$1"),
            areVariables ? text : environment.resolveRequiredPlaceholders(text));
      }
    }
    return values;
  }
}
