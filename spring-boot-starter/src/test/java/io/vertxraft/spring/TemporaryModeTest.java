package io.vertxraft.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

class TemporaryModeTest {
  private static final Map<String, Object> ON = Map.of("raft.temporary", "true");

  private final Map<String, Object> variables = new HashMap<>();
  private final Map<String, Object> systemProperties = new HashMap<>(ON);
  private final ConfigurableEnvironment environment =
      new AbstractEnvironment() {
        @Override
        public Map<String, Object> getSystemEnvironment() {
          return variables;
        }

        @Override
        public Map<String, Object> getSystemProperties() {
          return systemProperties;
        }
      };

  /** Adds a source with a higher precedence than the earlier ones. */
  private void add(String source, Map<String, Object> values) {
    environment.getPropertySources().addFirst(new MapPropertySource(source, values));
  }

  private void addVariables() {
    environment
        .getPropertySources()
        .addFirst(new SystemEnvironmentPropertySource("systemEnvironment", variables));
  }

  private void addMember() {
    add("configtree", Map.of("raft.data", "${UNDEFINED}"));
  }

  private void assertRefused(String property) {
    assertThatThrownBy(() -> TemporaryMode.isOn(environment))
        .hasMessageContaining(property + " configures a member");
  }

  private void requireNoOverrideOfABean() {
    TemporaryMode.ALL.requireNoOverride(environment, () -> true, "a bean");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "commandLineArgs",
        "systemProperties",
        "Inlined Test Properties",
        "Dynamic Test Properties",
        "test"
      })
  void aTestOrTheCommandLineOverridesAMember(String source) {
    addMember();
    add(source, ON);

    assertThat(TemporaryMode.isOn(environment)).isTrue();
    requireNoOverrideOfABean();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "application-default.properties",
        "spring.application.json",
        "bootstrapProperties-configmap",
        "devtools-local"
      })
  void noOtherSourceDoesWhateverItsPrecedence(String source) {
    add("systemProperties", Map.of("raft.temporary", "false", "raft.cluster-id", "shop"));
    add(source, ON);
    assertThat(TemporaryMode.isOn(environment)).isTrue();
    assertThatThrownBy(this::requireNoOverrideOfABean)
        .hasMessageContaining("a bean configures a member");

    environment
        .getPropertySources()
        .addLast(new MapPropertySource("configtree", Map.of("raft.data", "data")));

    assertRefused("raft.data");
  }

  @Test
  void aVariableOverridesNoMember() {
    addMember();
    variables.put("RAFT_TEMPORARY", "true");
    addVariables();

    assertRefused("raft.data");
  }

  @Test
  void aSpellingThatSpringIgnoresStatesNothing() {
    addMember();
    add("application.properties", ON);
    add("commandLineArgs", Map.of("raft_temporary", "false"));

    assertRefused("raft.data");
  }

  @ParameterizedTest
  @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
  void aSystemPropertyFromAVariableOverridesAMemberOnlyInATrainingRun(String variable) {
    addMember();
    add("systemProperties", systemProperties);
    variables.put(variable, "-Xmx1g -Draft.temporary=true");
    assertRefused("raft.data");

    systemProperties.put("spring.context.exit", "onRefresh");

    assertThat(TemporaryMode.isOn(environment)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "raft.node-id",
        "raft.raft.node-id",
        "raft.members[0]",
        "raft.config",
        "raft.coordination.data",
        "raft.coordination.voter-id",
        "vertx.raft.cluster.config",
        "vertx.raft.members"
      })
  void theCommandLineDoesNotOverrideItself(String property) {
    add("commandLineArgs", Map.of("raft.temporary", "true", property, "x"));

    assertRefused(property);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "RAFT_NODE_ID",
        "RAFT_CONFIG",
        "RAFT_COORDINATION_DATA",
        "VERTX_RAFT_CLUSTER_CONFIG",
        "VERTX_RAFT_MEMBERS"
      })
  void aFileOverridesNoVariable(String name) {
    add("application.properties", ON);
    variables.put(name, "x");
    addVariables();

    assertRefused(name);
  }
}
