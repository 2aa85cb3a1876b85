package io.vertxraft.spring;

import static io.vertxraft.impl.text.Text.format;
import static org.springframework.core.env.CommandLinePropertySource.COMMAND_LINE_PROPERTY_SOURCE_NAME;
import static org.springframework.core.env.StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME;

import io.vertxraft.impl.options.JvmVariables;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * The switches that discard the data at every stop. Only a test's own properties or the command
 * line let one override a configured member.
 *
 * <p>Those sources are recognized by name, because precedence shows no intention: a profile ranks
 * above an imported secret, and {@code SPRING_APPLICATION_JSON} or a configuration server above the
 * system properties.
 */
enum TemporaryMode {
  /** Applies to the member and to coordination. */
  ALL(RaftProperties.TEMPORARY, "true"),
  COORDINATION("raft.coordination.mode", "development");

  /** Those of {@code properties}, {@code @DynamicPropertySource} and {@code TestPropertyValues}. */
  private static final Set<String> OF_TESTS =
      Set.of("Inlined Test Properties", "Dynamic Test Properties", "test");

  private final String property;
  private final String setting;

  TemporaryMode(String property, String value) {
    this.property = property;
    this.setting = property + "=" + value;
  }

  /**
   * Returns whether {@code raft.temporary} is set, so that all options are ignored.
   *
   * @throws RaftStartException if it may not override the properties that configure a member
   */
  static boolean isOn(ConfigurableEnvironment environment) {
    boolean isOn = RaftProperties.isOn(environment, ALL.property, false);
    if (isOn) {
      ALL.requireNoOverride(environment);
    }
    return isOn;
  }

  /** Refuses this switch if it may not override a property that configures a member. */
  void requireNoOverride(ConfigurableEnvironment environment) {
    PropertySource<?> stating = statingSource(environment);
    for (PropertySource<?> source : environment.getPropertySources()) {
      String name = RaftProperties.memberProperty(source, this == ALL);
      if (name != null) {
        throw overrides(format("in %s, %s", source.getName(), name));
      } else if (source.equals(stating)) {
        return;
      }
    }
  }

  /**
   * Refuses this switch if it may not override options that are no properties.
   *
   * @param origin names those options
   */
  void requireNoOverride(
      ConfigurableEnvironment environment, BooleanSupplier isConfigured, String origin) {
    if (statingSource(environment) == null && isConfigured.getAsBoolean()) {
      throw overrides(origin);
    }
  }

  /** Returns the source of the switch if that is a test or the command line, and otherwise null. */
  private PropertySource<?> statingSource(ConfigurableEnvironment environment) {
    return environment.getPropertySources().stream()
        .filter(source -> RaftProperties.sets(source, property))
        .findFirst()
        .filter(
            source ->
                source.containsProperty(property) && mayOverride(source.getName(), environment))
        .orElse(null);
  }

  private boolean mayOverride(String source, ConfigurableEnvironment environment) {
    if (source.equals(SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME)) {
      // A buildpack has only such a variable for its training run, which exits before it serves.
      return !JvmVariables.setProperty(environment.getSystemEnvironment(), property)
          || "onRefresh".equals(environment.getSystemProperties().get("spring.context.exit"));
    }
    return source.equals(COMMAND_LINE_PROPERTY_SOURCE_NAME) || OF_TESTS.contains(source);
  }

  private RaftStartException overrides(String origin) {
    return new RaftStartException(
        format("%s deletes the data at every stop, but %s configures a member.", setting, origin),
        format(
            "Remove %s. For a test or a training run, set it in @SpringBootTest(properties), or pass"
                + " the argument --%s.",
            property, setting),
        null);
  }
}
