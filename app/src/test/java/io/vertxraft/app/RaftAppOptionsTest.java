package io.vertxraft.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertxraft.grpc.GrpcTransportOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Configuration is read strictly, from JSON, files and the environment. */
class RaftAppOptionsTest {
  private static final String COMPLETE =
      """
      {"nodeId": "n1", "members": "n1=10.0.0.1:7101,n2=10.0.0.2:7101", "data": "data/n1"}""";

  @TempDir private Path directory;

  private static JsonObject with(String more) {
    return new JsonObject(COMPLETE).mergeIn(new JsonObject(more.replace('\'', '"')));
  }

  @Test
  void readsTopLevelNestedAndDottedOptionsInAnySpelling() {
    RaftAppOptions options =
        new RaftAppOptions(
                with(
                    "{'console': 8080, 'console.actions': 'yes', 'election-timeout-ms': '2s',"
                        + " 'snapshots': {'entries': '50_000'}, 'transport.serveClients': true,"
                        + " 'raft': {'clusterId': 7}, '$schema': 'x'}"))
            .validate();

    assertThat(options.getRaft().getMembers()).hasSize(2);
    assertThat(options.getRaft().getElectionTimeoutMs()).isEqualTo(2_000);
    assertThat(options.getRaft().getSnapshots().getEntries()).isEqualTo(50_000);
    assertThat(options.getRaft().getClusterId()).isEqualTo("7");
    assertThat(options.getTransport().isServeClients()).isTrue();
    assertThat(options.getConsole().getHost()).isEqualTo("127.0.0.1");
    assertThat(options.getConsole().getPort()).isEqualTo(8080);
    assertThat(options.getConsole().isActions()).isTrue();
    assertThat(new RaftAppOptions(options.toJson()).toJson()).isEqualTo(options.toJson());
    assertThat(new RaftAppOptions(options).toJson()).isEqualTo(options.toJson());
  }

  @Test
  void acceptsTheSessionTimeoutUnderTheNameThatCoordinationUses() {
    JsonObject json = with("{'client': {'sessionTimeout': '5s'}}");
    Map<String, String> variable = Map.of("RAFT_CLIENT_SESSION_TIMEOUT_MS", "7000");

    assertThat(new RaftAppOptions(json).getClient().getKeptMs()).isEqualTo(5_000);
    assertThat(
            RaftAppOptions.ofDeployment(with("{'client.keptMs': 900}"), variable)
                .getClient()
                .getKeptMs())
        .isEqualTo(7_000);
    assertThatThrownBy(() -> new RaftAppOptions(json.put("client.keptMs", 900)))
        .hasMessageContaining("appears twice");
  }

  @Test
  void acceptsTheTlsNamesOfVertx() {
    RaftAppOptions options =
        new RaftAppOptions(
            with(
                "{'transport': {'pemKeyCertOptions': {'keyPath': 'n1.key', 'certPath': 'n1.crt'},"
                    + " 'pemTrustOptions': {'certPaths': ['ca.crt']}}}"));

    assertThat(((PemKeyCertOptions) options.getTransport().getKeyCertOptions()).getKeyPath())
        .endsWith("n1.key");
    assertThat(((PemTrustOptions) options.getTransport().getTrustOptions()).getCertPaths())
        .hasSize(1);
  }

  @Test
  void passesTlsOptionsOn() {
    RaftAppOptions options =
        new RaftAppOptions(
            with(
                "{'transport': {'keyCertOptions': {'type': 'pem', 'certPath': 'c', 'keyPath': 'k'},"
                    + " 'trustOptions.type': 'pem', 'trustOptions.certPaths': ['ca']}}"));

    assertThat(options.validate().toJson().getJsonObject("transport").encode())
        .contains("\"keyPaths\":[\"k\"]", "\"certPaths\":[\"ca\"]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          {'member': 'x'}                       | unknown option 'member'; did you mean 'members'?
          {'snapshots': {'entrys': 1}}          | did you mean 'snapshots.entries'?
          {'serveClients': true}                | did you mean 'transport.serveClients'?
          {'shop': {}}                          | unknown option 'shop': remove it
          {'electionTimeoutMs': 'soon'}         | electionTimeoutMs
          {'snapshots.entries': 1.5}            | whole number
          {'node-id': 'n2'}                     | appears twice
          {'console': true}                     | console is 'true': give a port
          {'console': 70000}                    | 70000
          {'console': {'tlsCert': 'c'}}         | console.tlsCert needs console.tlsKey
          {'transport': 5}                      | transport must be an object
          {'storage': {'directory': 'x'}}       | use the option data
          {'data': ['a']}                       | data must be a string
          {'data': null}                        | the configuration lacks data;
          {'nodeId': '', 'members': null}       | the configuration lacks nodeId and members;
          {'nodeId': 'n3'}                      | nodeId 'n3' is not among the members
          """)
  void rejectsUnusableValues(String more, String message) {
    assertThatThrownBy(() -> new RaftAppOptions(with(more)).validate())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  @Test
  void theEnvironmentOverridesTheFileWhichOverridesTheDeployment() throws IOException {
    Path file = directory.resolve("app.properties");
    Files.writeString(file, "# shared\nnode-id = n2\ndata = C:\\raft\\new\nconsole = [::1]:8081\n");

    RaftAppOptions options =
        RaftAppOptions.ofDeployment(
            with("{}"),
            Map.of(
                "RAFT_CONFIG", file.toString(),
                "RAFT_CONSOLE_PORT", "9000",
                "RAFT_SNAPSHOTS_INTERVAL_MS", "10m",
                "RAFT_SERVICE_HOST", "set by Kubernetes"));

    assertThat(options.getRaft().getNodeId()).isEqualTo("n2");
    assertThat(options.getData()).isEqualTo("C:\\raft\\new");
    assertThat(options.getConsole().getHost()).isEqualTo("::1");
    assertThat(options.getConsole().getPort()).isEqualTo(9000);
    assertThat(options.getRaft().getSnapshots().getIntervalMs()).isEqualTo(600_000);
  }

  @ParameterizedTest
  @CsvSource({
    "RAFT_PORT, tcp://127.0.0.1:7101",
    "RAFT_CONSOLE_PORT, tcp://127.0.0.1:8080",
    "RAFT_CONSOLE_SERVICE_PORT, 8080",
    "RAFT_CONSOLE_PORT_8080_TCP_PORT, 8080",
    "RAFT_KV_ELECTION_TIMEOUT_MS, 500",
  })
  void theVariablesOfKubernetesAndTheKeyValueServerAreIgnored(String name, String value) {
    assertThat(RaftAppOptions.ofDeployment(with("{}"), Map.of(name, value)).toJson())
        .isEqualTo(new RaftAppOptions(with("{}")).toJson());
  }

  @Test
  void anErrorNamesItsSource() throws IOException {
    Path file = Files.writeString(directory.resolve("app.json"), "{\n\"nodeID\": 1,\n\"dta\": 2}");

    assertThatThrownBy(() -> RaftAppOptions.load(file))
        .hasMessageContainingAll("app.json', line 3", "did you mean 'data'?");
    assertThatThrownBy(() -> RaftAppOptions.load(directory.resolve("absent.json")))
        .hasMessageContaining("absent.json' does not exist");
    assertThatThrownBy(() -> RaftAppOptions.ofDeployment(with("{}"), Map.of("RAFT_CONSOLE", "x")))
        .hasMessageStartingWith("environment variable RAFT_CONSOLE: ");
    assertThatThrownBy(() -> RaftAppOptions.ofDeployment(with("{}"), Map.of("RAFT_MEMBER", "x")))
        .hasMessage("unknown environment variable RAFT_MEMBER; did you mean RAFT_MEMBERS?");
  }

  @Test
  void theTemporaryMemberMustBeStatedAndExcludesAConfiguredOne() {
    JsonObject none = new JsonObject();

    assertThatThrownBy(() -> RaftAppOptions.ofDeployment(none, Map.of("HOME", "/")).validate())
        .hasMessageContainingAll("RAFT_MEMBERS", "RAFT_TEMPORARY=true");
    Map<String, String> stated = Map.of("RAFT_TEMPORARY", "true");
    assertThat(RaftAppOptions.ofDeployment(none, stated).validate().isTemporary()).isTrue();
    assertThatThrownBy(() -> RaftAppOptions.ofDeployment(with("{}"), stated).validate())
        .hasMessageContaining("remove temporary to keep the data");
  }

  @Test
  void anIncompleteConfigurationIsRefused() throws IOException {
    JsonObject none = new JsonObject();
    String empty = Files.writeString(directory.resolve("empty.json"), "{}").toString();

    for (Map<String, String> environment :
        List.of(
            Map.of("RAFT_NODE_ID", "n1"),
            Map.of("RAFT_NODE_ID", ""),
            Map.of("RAFT_PEERS", "n1=a:1"),
            Map.of("RAFT_CONFIG", empty))) {
      assertThatThrownBy(() -> RaftAppOptions.ofDeployment(none, environment).validate())
          .as("%s", environment)
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("members");
    }
    JsonObject blank = new JsonObject().putNull("nodeId");
    assertThatThrownBy(() -> RaftAppOptions.ofDeployment(blank, Map.of()).validate())
        .hasMessageContaining("lacks nodeId and members and data");
  }

  @Test
  void theReferenceListsEveryOption() throws IOException {
    String page = Files.readString(Path.of("../docs/guide/options.md"));
    for (Class<?> type : List.of(RaftAppOptions.class, AppConsoleOptions.class)) {
      String section = page.split("\n## " + type.getSimpleName() + "\n", 2)[1].split("\n## ", 2)[0];

      assertThat(section.lines().filter(row -> row.startsWith("| `")))
          .map(row -> "set" + row.split("`", 3)[1].toLowerCase(Locale.ROOT))
          .containsExactlyInAnyOrderElementsOf(
              Stream.of(type.getMethods())
                  .map(method -> method.getName().toLowerCase(Locale.ROOT))
                  .filter(name -> name.startsWith("set"))
                  .toList());
    }
  }

  @Test
  void theEmptyPasswordOfAStoreSurvivesItsJsonForm() {
    JsonObject store = JsonObject.of("type", "pfx", "path", "a.p12", "password", "");
    RaftAppOptions first = new RaftAppOptions(JsonObject.of("transport.keyCertOptions", store));

    assertThat(new RaftAppOptions(first.toJson()).getTransport().getKeyCertOptions())
        .hasFieldOrPropertyWithValue("password", "");
  }

  @Test
  void anEmptyVariableBesideACompleteStoreIsHarmless() {
    JsonObject config =
        JsonObject.of(
            "transport.trustOptions.certPath",
            "ca",
            "transport.keyCertOptions.certPath",
            "c",
            "transport.keyCertOptions.keyPath",
            "k");
    for (String name :
        List.of(
            "PEM_TRUST_OPTIONS_CERT_PATH",
            "TRUST_OPTIONS_CERT_VALUE",
            "KEY_CERT_OPTIONS_PASSWORD")) {
      assertThat(
              RaftAppOptions.ofDeployment(config, Map.of("RAFT_TRANSPORT_" + name, ""))
                  .getTransport()
                  .getTrustOptions())
          .isNotNull();
    }
    assertThatThrownBy(
            () ->
                RaftAppOptions.ofDeployment(
                    JsonObject.of(), Map.of("RAFT_TRANSPORT_TRUST_OPTIONS_CERT_VALUE", "")))
        .hasMessageContaining("protection off");
  }

  @Test
  void aNearMissOfAVariableThatSelectsTheClusterIsRefused() {
    assertThatThrownBy(
            () ->
                RaftAppOptions.ofDeployment(
                    JsonObject.of("nodeId", "n1"), Map.of("RAFT_CLUSTER", "shop")))
        .hasMessageEndingWith("RAFT_CLUSTER; did you mean RAFT_CLUSTER_ID?");
  }

  @Test
  void anEmptyValueTurnsNoProtectionOff() {
    for (String name : List.of("credentials", "rowsReadOnly")) {
      JsonObject console = JsonObject.of("rows", true, name, "");

      assertThatThrownBy(() -> new RaftAppOptions(JsonObject.of("console", console)))
          .hasMessageContainingAll(name, "turns a protection off");
      assertThatThrownBy(() -> new AppConsoleOptions(console))
          .hasMessageContainingAll(name, "turns a protection off");
    }
    assertThatThrownBy(() -> new GrpcTransportOptions(JsonObject.of("certs", " ")))
        .hasMessageContaining("certs is empty, which turns a protection off");
  }
}
