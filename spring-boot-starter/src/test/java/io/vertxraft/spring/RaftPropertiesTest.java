package io.vertxraft.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.coordination.CoordinationOptions;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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
        .addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", values));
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
  void variablesMayNameTheElementsOfAList() {
    properties(Map.of("raft.members", "n7=x:1,n8=y:1,n9=z:1"));
    variables(
        Map.of(
            "RAFT_MEMBERS_1", "n2=b:1",
            "RAFT_MEMBERS_0", "n1=a:1",
            "RAFT_TRANSPORT_TRUSTOPTIONS_CERTPATHS_0_", "ca.crt",
            "RAFT_PEER_1", "a variable of the application",
            "RAFT_COORDINATION_MEMBERS_0_NODE_ID", "v1",
            "RAFT_COORDINATION_MEMBERS_0_HOST", "c",
            "RAFT_COORDINATION_MEMBERS_0_PORT", "1"));

    RaftAppOptions options = RaftProperties.app(environment);

    assertThat(options.getRaft().getMembers()).hasToString("[n1=a:1, n2=b:1]");
    assertThat(options.getTransport().toJson().encode()).contains("[\"ca.crt\"]");
    assertThat(new CoordinationOptions(RaftProperties.coordination(environment)).getMembers())
        .hasToString("[v1=c:1]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft.nodeId", "raft-node-id", "RAFT_NODE_ID", "Raft.node.id"})
  void namesKeepTheirSpellingsAndIdsTheirCharacters(String name) {
    properties(
        Map.of(
            name,
            "N_1",
            "raft.members.N_1",
            "a:1",
            "raft.members[n-1]",
            "b:1",
            "raft.$schema",
            "a comment"));

    RaftAppOptions options = RaftProperties.app(environment);

    assertThat(options.getRaft().getNodeId()).isEqualTo("N_1");
    assertThat(options.getRaft().getMembers())
        .map(Object::toString)
        .containsExactlyInAnyOrder("N_1=a:1", "n-1=b:1");
  }

  @Test
  void anEmptyPlaceholderTurnsNoProtectionOff() {
    properties(Map.of("raft.console.credentials", "${CREDENTIALS:}"));

    assertThatThrownBy(() -> RaftProperties.app(environment))
        .hasMessageContaining("console.credentials is empty, which turns a protection off");
  }

  @Test
  void theStartersSwitchesAreNoOptionsOfTheMember() {
    properties(Map.of("raft.temporary", "false", "raft.web.mapTimeouts", "maybe"));
    variables(Map.of("RAFT_TEMPORARY", "true"));

    assertThat(RaftProperties.app(environment)).isNull();
    assertThat(TemporaryMode.isOn(environment)).isTrue();
    assertThatThrownBy(() -> RaftProperties.mapsTimeouts(environment))
        .hasMessageContaining("raft.web.map-timeouts is 'maybe': use true or false");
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
  void theProtectionOfThePortsIsSetAtTheTopLevel() {
    properties(Map.of("raft.certs", "keys", "raft.coordination.unprotected", true));
    variables(Map.of("RAFT_UNPROTECTED", "true"));

    CoordinationOptions voter = new CoordinationOptions(RaftProperties.coordination(environment));

    assertThat(RaftProperties.app(environment).getTransport().getCerts()).isEqualTo("keys");
    assertThat(RaftProperties.app(environment).getTransport().isUnprotected()).isTrue();
    assertThat(voter.getTransport().isUnprotected()).isTrue();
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
