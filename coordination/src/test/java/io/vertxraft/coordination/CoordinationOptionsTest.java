package io.vertxraft.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import io.vertxraft.OverflowPolicy;
import io.vertxraft.coordination.impl.host.Surroundings;
import io.vertxraft.coordination.impl.host.Voter;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CoordinationOptionsTest {
  private static final String MEMBERS = "n1=10.0.0.1:7101,n2=10.0.0.2:7101,n3=10.0.0.3:7101";

  @TempDir Path classPath;

  private Optional<CoordinationOptions> load(
      Map<String, String> environment, Map<String, String> properties) throws IOException {
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classPath.toUri().toURL()}, null)) {
      return CoordinationOptions.load(environment, properties, loader);
    }
  }

  private static CoordinationOptions group() {
    return new CoordinationOptions(new JsonObject().put("members", MEMBERS));
  }

  @Test
  void propertiesOverrideVariablesWhichOverrideTheFile() throws IOException {
    Files.writeString(
        classPath.resolve("vertx-raft-cluster.json"),
        """
        { // the test group
          "members": {"n1": "10.0.0.1:7101"}, "cluster-name": "file", "nodeName": "file",
          "sessionTimeout": "20s", "raft": {"groupId": "locks", "electionTimeoutMs": 500},
          "client": {"trustOptions": {"type": "pem", "certPaths": ["ca.pem"]}}
        }""");

    CoordinationOptions options =
        load(
                Map.of(
                    "VERTX_RAFT_MEMBERS",
                    MEMBERS,
                    "VERTX_RAFT_CLUSTER_NAME",
                    "variable",
                    "VERTX_RAFT_NODE_NAME",
                    "variable",
                    "VERTX_RAFT_CLIENT_KEY_CERT_OPTIONS",
                    "{\"type\": \"pfx\", \"path\": \"app.p12\"}",
                    "VERTX_RAFT_RAFT_ELECTION_TIMEOUT",
                    "2s",
                    "VERTX_RAFT_RAFT_SESSIONS_COUNT_MAX",
                    "50"),
                Map.of("vertx.raft.nodeName", "property"))
            .orElseThrow()
            .validate();

    assertThat(options.getMembers()).hasSize(3);
    assertThat(options.getClusterName()).isEqualTo("variable");
    assertThat(options.getNodeName()).isEqualTo("property");
    assertThat(options.getSessionTimeoutMs()).isEqualTo(20_000);
    assertThat(options.getRaft().getElectionTimeoutMs()).isEqualTo(2_000);
    assertThat(options.getRaft().getSessions().getCountMax()).isEqualTo(50);
    assertThat(Voter.channelOptions(options).getGroupId()).isEqualTo("locks");
    assertThat(options.getClient().isTls()).isTrue();
    assertThat(new CoordinationOptions(options.toJson()).toJson()).isEqualTo(options.toJson());
    assertThat(new CoordinationOptions(options).toJson()).isEqualTo(options.toJson());
  }

  @Test
  void optionsWithoutMembersAreRefused() throws IOException {
    assertThat(load(Map.of("VERTX_RAFT_SERVICE_HOST", "10.0.0.9"), Map.of())).isEmpty();
    assertThat(load(Map.of("VERTX_RAFT_CACHE", "cache"), Map.of())).isEmpty();

    assertThatThrownBy(
            () -> load(Map.of("VERTX_RAFT_NODE_NAME", "a"), Map.of()).orElseThrow().validate())
        .hasMessageStartingWith("no members: name the voters in the options");
    assertThatThrownBy(() -> load(Map.of("VERTX_RAFT_MEMBRES", MEMBERS), Map.of()))
        .hasMessageContaining("VERTX_RAFT_MEMBRES; did you mean VERTX_RAFT_MEMBERS?");
    assertThatThrownBy(() -> load(Map.of(), Map.of("vertx.raft.cluster.config", "missing.json")))
        .hasMessageContaining("'missing.json'")
        .hasMessageContaining("correct vertx.raft.cluster.config");
    Files.writeString(classPath.resolve("vertx-raft-cluster.json"), "{}");
    assertThat(load(Map.of(), Map.of())).isPresent();
  }

  @Test
  void aBlankOrUnknownSettingDoesNotMeanDevelopmentMode() throws IOException {
    assertThat(load(Map.of("VERTX_RAFT_MEMBERS", ""), Map.of())).isPresent();
    assertThat(load(Map.of("VERTX_RAFT_VOTERS", MEMBERS), Map.of())).isPresent();
    assertThat(load(Map.of("VERTX_RAFT_CLUSTER_CONFIG", " "), Map.of())).isPresent();
    assertThat(load(Map.of(), Map.of("vertx.raft.settings", "prod.json"))).isPresent();
    assertThatThrownBy(
            () ->
                load(
                    Map.of("VERTX_RAFT_CLUSTER_CONFIG", "missing.json"),
                    Map.of("vertx.raft.cluster.config", "")))
        .hasMessageContaining("'missing.json'");
  }

  @Test
  void aNamedFileIsReadFromTheFileSystemOrTheClassPath() throws IOException {
    Path file =
        Files.writeString(classPath.resolve("prod.properties"), "node-name=a\nraft.group-id=g");

    for (String name : List.of(file.toString(), "prod.properties")) {
      assertThat(load(Map.of("VERTX_RAFT_CLUSTER_CONFIG", name), Map.of()).orElseThrow())
          .extracting(CoordinationOptions::getNodeName, options -> options.getRaft().getGroupId())
          .containsExactly("a", "g");
    }
  }

  @Test
  void errorsNameTheirSource() throws IOException {
    assertThatThrownBy(() -> load(Map.of(), Map.of("vertx.raft.sessionTimeoutMs", "soon")))
        .hasMessageStartingWith("system property vertx.raft.sessionTimeoutMs: ");
    assertThatThrownBy(
            () -> load(Map.of("VERTX_RAFT_CLIENT_KEY_CERT_OPTIONS", "{secret"), Map.of()))
        .hasMessageContaining("must be an object")
        .hasMessageNotContaining("secret");
    Files.writeString(classPath.resolve("vertx-raft-cluster.json"), "{\"raft\": {\"colour\": 1}}");
    assertThatThrownBy(() -> load(Map.of(), Map.of()))
        .hasMessageStartingWith(
            "configuration file 'vertx-raft-cluster.json', line 1: unknown option 'raft.colour'");
  }

  @Test
  void aVoterAcceptsTheNamesOfAnApplication() throws IOException {
    CoordinationOptions fromJson =
        new CoordinationOptions(JsonObject.of("nodeId", "n1", "data", "d", "groupId", "g"));
    Map<String, String> variables =
        Map.of("VERTX_RAFT_NODE_ID", "n1\r", "VERTX_RAFT_DATA", "d\r", "VERTX_RAFT_GROUP_ID", "g");

    assertThat(List.of(fromJson, load(variables, Map.of()).orElseThrow()))
        .extracting(o -> o.getVoterId() + o.getDirectory() + o.getRaft().getGroupId())
        .containsOnly("n1dg");
  }

  @Test
  void aVoterRefusesToLeaveTheDirectoryThatAnEarlierReleaseFilled() throws IOException {
    Path earlier = Files.createDirectories(classPath.resolve("data /db")).getParent();

    assertThatThrownBy(() -> load(Map.of("VERTX_RAFT_DIRECTORY", earlier.toString()), Map.of()))
        .hasMessageContaining("'" + earlier + "', which holds data: move the data");
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop ", " shop", "shop\r", "sh\top", "shop\u00A0", "\uFEFFshop"})
  void aClusterNameWithAnInvisibleCharacterIsRefused(String name) throws IOException {
    for (CoordinationOptions options :
        List.of(
            group().setClusterName(name),
            new CoordinationOptions(JsonObject.of("members", MEMBERS, "clusterName", name)),
            load(Map.of("VERTX_RAFT_CLUSTER_NAME", name), Map.of("vertx.raft.members", MEMBERS))
                .orElseThrow())) {
      assertThatThrownBy(options::validate).hasMessageContainingAll("clusterName is '", "<U+");
    }
    group().setClusterName("my shop").validate();
  }

  @Test
  void aClientDoesNotIgnoreTlsThatIsSetOnlyForVoters() {
    JsonObject store = JsonObject.of("type", "pfx", "path", "a.p12");
    JsonObject tls = JsonObject.of("keyCertOptions", store, "trustOptions", store);

    assertThatThrownBy(
            new CoordinationOptions(JsonObject.of("members", MEMBERS, "transport", tls))::validate)
        .hasMessageStartingWith("transport uses TLS, but client does not");
  }

  @Test
  void mistakesAreRefusedWithTheirRemedy() {
    assertThatThrownBy(group().setVoterId("n4").setDirectory("data")::validate)
        .hasMessage(
            "voter 'n4' is not one of the members n1, n2, n3: correct it, or set raft.address to"
                + " join");
    assertThatThrownBy(group().setVoterId("n1")::validate)
        .hasMessage("voter 'n1' needs a directory: one that forgets its vote breaks the group");
    assertThatThrownBy(group().setDirectory("data")::validate).hasMessageContaining("voterId");
    assertThatThrownBy(
            group().setVoterId("n1").setDirectory("data").setSessionTimeoutMs(1_000)::validate)
        .hasMessageStartingWith("sessionTimeoutMs is 1000, but must be at least 3000");
    assertThatThrownBy(group().setStopTimeoutMs(5_001)::validate)
        .hasMessage("stopTimeoutMs is 5001, but may be at most 5000: half of sessionTimeoutMs");
    assertThatThrownBy(group().setKeepAliveIntervalMs(4_000)::validate)
        .hasMessageContaining("at most 3333");
    assertThatThrownBy(group().setClusterName("x".repeat(2_000))::validate)
        .isInstanceOf(IllegalArgumentException.class);

    CoordinationOptions joining = group().setVoterId("n4").setDirectory("data");
    joining.getRaft().setAddress("10.0.0.4:7101");
    assertThat(Voter.raftOptions(joining.validate()).getSessions().getOverflowPolicy())
        .isEqualTo(OverflowPolicy.REJECT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "\r"})
  void aBlankClusterNameIsRefused(String name) throws IOException {
    for (CoordinationOptions options :
        List.of(
            new CoordinationOptions(JsonObject.of("members", MEMBERS, "clusterName", name)),
            load(Map.of("VERTX_RAFT_CLUSTER_NAME", name), Map.of("vertx.raft.members", MEMBERS))
                .orElseThrow())) {
      assertThatThrownBy(options::validate).hasMessageStartingWith("clusterName is empty");
    }
  }

  @Test
  void anUnknownVariableIsCalledUnused() throws IOException {
    List<String> logged = new ArrayList<>();
    Logger logger = Logger.getLogger(CoordinationOptions.class.getName());
    logger.setFilter(entry -> !logged.add(entry.getMessage()));
    try {
      assertThat(load(Map.of("VERTX_RAFT_HOME", "/opt"), Map.of())).isPresent();
    } finally {
      logger.setFilter(null);
    }

    assertThat(logged).singleElement().asString().contains("VERTX_RAFT_HOME is unused");
  }

  @Test
  void developmentModeFromAFileOrVariableOverridesNoVoters() throws IOException {
    Map<String, String> none = Map.of();
    Map<String, String> mode = Map.of("vertx.raft.mode", "development");
    Path file = classPath.resolve("vertx-raft-cluster.json");
    List<Optional<CoordinationOptions>> refused = new ArrayList<>();

    Files.writeString(file, JsonObject.of("mode", "development").encode());
    refused.add(load(Map.of("VERTX_RAFT_MEMBERS", MEMBERS), none));
    refused.add(load(Map.of("VERTX_RAFT_NODE_ID", "n1"), none));
    refused.add(load(Map.of("VERTX_RAFT_DATA", "data"), none));
    Files.writeString(file, JsonObject.of("members", MEMBERS).encode());
    refused.add(load(Map.of("VERTX_RAFT_MODE", "development"), none));
    refused.add(load(Map.of("JAVA_TOOL_OPTIONS", "-Dvertx.raft.mode=development"), mode));
    refused.add(load(none, Map.of("vertx.raft.mode", "development", "vertx.raft.nodeId", "n1")));

    assertThat(refused)
        .allSatisfy(
            options ->
                assertThatThrownBy(options.orElseThrow()::validate)
                    .hasMessageContainingAll("is given too", "-Dvertx.raft.mode=development"));
  }

  @Test
  void developmentModeFromTheCommandLineOverridesTheVoters() throws IOException {
    Map<String, String> voter =
        Map.of(
            "VERTX_RAFT_MEMBERS", MEMBERS, "VERTX_RAFT_NODE_ID", "n1", "VERTX_RAFT_DATA", "data");

    CoordinationOptions options =
        load(voter, Map.of("vertx.raft.mode", "development")).orElseThrow().validate();

    assertThat(options.getMode()).isEqualTo(CoordinationMode.DEVELOPMENT);
    assertThat(options.getMembers()).isEmpty();
  }

  @Test
  void theModeOfAVariableOverridesAFileInAnyClassLoader() throws IOException {
    Files.writeString(classPath.resolve("vertx-raft-cluster.json"), "{\"mode\": \"development\"}");

    try (URLClassLoader own = new URLClassLoader(new URL[] {classPath.toUri().toURL()}, null)) {
      List<ClassLoader> loaders = List.of(ClassLoader.getPlatformClassLoader(), own);
      Surroundings process = new Surroundings(Map.of(), Map.of(), loaders, classPath);
      assertThat(CoordinationOptions.load(process).orElseThrow().validate().getMode())
          .isEqualTo(CoordinationMode.DEVELOPMENT);
    }
    assertThatThrownBy(
            load(Map.of("VERTX_RAFT_MODE", "production"), Map.of()).orElseThrow()::validate)
        .hasMessageStartingWith("no members");
    assertThatThrownBy(() -> load(Map.of("VERTX_RAFT_MODE", "live"), Map.of()))
        .hasMessageContainingAll("VERTX_RAFT_MODE", "live");
  }

  @ParameterizedTest
  @CsvSource({
    "CLUSTER, CLUSTER_NAME",
    "CLUSTR, CLUSTER_NAME",
    "NAMESPACE, CLUSTER_NAME",
    "CLUSTER_NAMESPACE, CLUSTER_NAME",
    "COORDINATION_CLUSTER_NAME, CLUSTER_NAME",
    "GROUP, GROUP_ID",
    "GROUP_NAME, GROUP_ID",
    "CONFIG, CLUSTER_CONFIG",
    "CLUSTERCONFIG, CLUSTER_CONFIG",
    "CLUSTER_CONFIG_FILE, CLUSTER_CONFIG"
  })
  void aNearMissOfAVariableThatSelectsTheClusterIsRefused(String typed, String meant) {
    Map<String, String> variables =
        Map.of("VERTX_RAFT_MEMBERS", MEMBERS, "VERTX_RAFT_" + typed, "shop");

    assertThatThrownBy(() -> load(variables, Map.of()))
        .hasMessage(
            "unknown environment variable VERTX_RAFT_%s; did you mean VERTX_RAFT_%s?",
            typed, meant);
  }

  @Test
  void aNearMissOfAPropertyThatSelectsTheClusterIsRefused() {
    assertThatThrownBy(() -> load(Map.of(), Map.of("vertx.raft.cluster", "shop")))
        .hasMessageEndingWith("did you mean vertx.raft.clusterName?");
  }

  @ParameterizedTest
  @CsvSource({
    "CLUSTER_SERVICE_HOST, 10.0.0.9",
    "CLUSTER_SERVICE_PORT, 7101",
    "CLUSTER_SERVICE_PORT_GRPC, 7101",
    "CLUSTER_PORT, tcp://10.0.0.9:7101",
    "CLUSTER_PORT_7101_TCP, tcp://10.0.0.9:7101",
    "CLUSTER_PORT_7101_TCP_ADDR, 10.0.0.9",
    "CLUSTER_SIZE, 3",
    "GROUPS, 3"
  })
  void otherVariablesAboutTheClusterAreHarmless(String name, String value) throws IOException {
    Map<String, String> variables =
        Map.of("VERTX_RAFT_MEMBERS", MEMBERS, "VERTX_RAFT_" + name, value);

    assertThat(load(variables, Map.of()).orElseThrow().toJson()).isEqualTo(group().toJson());
  }
}
