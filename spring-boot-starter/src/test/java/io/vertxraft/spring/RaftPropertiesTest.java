package io.vertxraft.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.coordination.CoordinationOptions;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

@Tag("integration")
class RaftPropertiesTest {
  private final StandardEnvironment environment = new StandardEnvironment();

  /** Adds a source with a higher precedence than the earlier ones. */
  private void properties(Map<String, Object> values) {
    environment
        .getPropertySources()
        .addFirst(new MapPropertySource("file " + values.hashCode(), values));
  }

  private void variables(Map<String, Object> values) {
    environment
        .getPropertySources()
        .addFirst(new SystemEnvironmentPropertySource("variables", values));
  }

  @Test
  void sourcesOverrideEachOtherInSpringsOrderAndInAnySpelling() {
    properties(
        Map.of(
            "raft.node-id", "${UNDEFINED}",
            "raft.members[0]", "n1=a:1",
            "raft.members[1]", "n2=b:1",
            "raft.data", "data/${name}",
            "raft.console.port", 8081,
            "raft.snapshots.interval", "2m",
            "raft.electionTimeoutMs", 1_500,
            "name", "x"));
    variables(Map.of("RAFT_NODE_ID", "n2", "RAFT_ELECTION_TIMEOUT_MS", "2000"));
    properties(Map.of("raft.election_timeout_ms", "2500"));

    RaftAppOptions options = RaftProperties.app(environment).validate();

    assertThat(options.getRaft().getNodeId()).isEqualTo("n2");
    assertThat(options.getRaft().getMembers()).hasToString("[n1=a:1, n2=b:1]");
    assertThat(options.getRaft().getElectionTimeoutMs()).isEqualTo(2_500);
    assertThat(options.getRaft().getSnapshots().getIntervalMs()).isEqualTo(120_000);
    assertThat(options.getData()).isEqualTo("data/x");
    assertThat(options.getConsole().getPort()).isEqualTo(8081);
  }

  @Test
  void aListIsReplacedAsAWhole() {
    properties(Map.of("raft.members[0]", "n1=a:1", "raft.members[1]", "n2=b:1"));
    properties(Map.of("raft.members[0]", "n3=c:1"));

    assertThat(RaftProperties.app(environment).getRaft().getMembers()).hasToString("[n3=c:1]");
  }

  @Test
  void aVariableMayHaveDotsButThoseOfKubernetesAreIgnored() {
    properties(Map.of("raft.console.credentials", "a", "raft.console.port", 8081));
    variables(
        Map.of(
            "raft.console.credentials",
            "b",
            "RAFT_CONSOLE_PORT",
            "tcp://10.0.0.1:80",
            "RAFT_COORDINATION_PORT",
            "tcp://10.0.0.2:80"));

    assertThat(RaftProperties.app(environment).getConsole().getCredentials()).isEqualTo("b");
    assertThat(RaftProperties.app(environment).getConsole().getPort()).isEqualTo(8081);
    assertThat(RaftProperties.coordination(environment)).isEmpty();
  }

  @Test
  void aStoreTakesAListOfPaths() {
    properties(
        Map.of(
            "raft.transport.trust-options.cert-paths[1]",
            "b",
            "raft.transport.trust-options.cert-paths[0]",
            "a"));

    assertThat(RaftProperties.app(environment).getTransport().toJson().encode())
        .contains("[\"a\",\"b\"]");
  }

  @Test
  void anUndefinedPlaceholderDoesNotRevealItsValue() {
    properties(Map.of("raft.console.credentials", "se${cret}"));

    assertThatThrownBy(() -> RaftProperties.app(environment))
        .hasMessageContaining("raft.console.credentials")
        .hasMessageNotContaining("cret")
        .hasNoCause();
  }

  @Test
  void anUnknownPropertyNamesTheNearest() {
    properties(Map.of("raft.node-idd", "n1"));

    assertThatThrownBy(() -> RaftProperties.app(environment))
        .hasMessageContainingAll("under 'raft' in file", "'node-idd'; did you mean 'nodeId'");
  }

  @Test
  void coordinationHasOptionsOfItsOwn() {
    properties(
        Map.of("raft.coordination.members[0]", "v1=a:1", "raft.coordination.node-name", "a"));
    variables(Map.of("RAFT_COORDINATION_MEMBERS", "v2=b:1", "RAFT_COORDINATION_NODE_NAME", "b"));

    CoordinationOptions options = new CoordinationOptions(RaftProperties.coordination(environment));

    assertThat(options.getMembers()).hasToString("[v2=b:1]");
    assertThat(options.getNodeName()).isEqualTo("b");
    assertThat(RaftProperties.app(environment)).isNull();
  }
}
