package io.vertxraft.cluster;

import static io.vertxraft.cluster.Outcomes.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.PfxOptions;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.coordination.CoordinationMode;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigurationTest extends ClusterTestBase {
  private static final Path CERTIFICATES =
      Path.of("../transport/src/test/resources/certificates").toAbsolutePath();

  @TempDir private Path directory;
  private final List<Vertx> started = new ArrayList<>();

  @AfterEach
  void closeStarted() {
    Collections.reverse(started);
    started.forEach(vertx -> await(vertx.close()));
  }

  private Vertx start(CoordinationOptions chosen) {
    started.add(
        await(Vertx.builder().withClusterManager(new RaftClusterManager(chosen)).buildClustered()));
    return started.get(started.size() - 1);
  }

  /** Starts a Vert.x that finds its manager through the service loader. */
  private Vertx startWith(String property, String value) {
    System.setProperty(property, value);
    try {
      started.add(await(Vertx.builder().buildClustered()));
      return started.get(started.size() - 1);
    } finally {
      System.clearProperty(property);
    }
  }

  @Test
  void wrongOptionsFailTheStartWithTheRemedy() {
    assertThatThrownBy(() -> start(new CoordinationOptions()))
        .hasMessageStartingWith("no members: name the voters in the options");
    assertThatThrownBy(() -> start(voters.newCluster().setVoterId("n4")))
        .hasMessage(
            "voter 'n4' is not one of the members n1, n2, n3: correct it, or set raft.address to join");
    assertThatThrownBy(() -> start(voters.newCluster().setVoterId("n1")))
        .hasMessage("voter 'n1' needs a directory: one that forgets its vote breaks the group");
    assertThatThrownBy(
            () -> start(voters.newCluster().setSessionTimeoutMs(1_000).setStopTimeoutMs(0)))
        .hasMessage(
            "sessionTimeoutMs is 1000, but must be at least 1500: three election timeouts of the group");
    assertThatThrownBy(() -> start(voters.newCluster().setSerializableClasses(List.of("*"))))
        .hasMessageStartingWith("serializableClasses contains '*': expected a class");
  }

  @Test
  void unreachableVotersAreNamed() {
    int port = FreePorts.next();

    assertThatThrownBy(
            () ->
                start(
                    options
                        .setMembers(List.of(new Member("n1", "127.0.0.1", port)))
                        .setJoinTimeoutMs(2_000)))
        .hasMessageStartingWith("no answer within 2000 ms: ")
        .hasMessageContaining("n1")
        .hasMessageContaining("127.0.0.1:" + port);
  }

  @Test
  void aVoterThatCannotListenFailsTheStart() {
    options.setVoterId("n1").setDirectory(directory.toString());

    assertThatThrownBy(() -> start(options)).hasMessageStartingWith("voter 'n1' cannot start: ");
  }

  @Test
  void aPartialConfigurationNeverFallsBackToDevelopmentMode() {
    assertThatThrownBy(() -> startWith("vertx.raft.clusterName", "shop"))
        .hasMessageStartingWith("no members: ");
    assertThatThrownBy(() -> startWith(CoordinationOptions.CONFIG_PROPERTY, "missing.json"))
        .hasMessageContaining("missing.json")
        .hasMessageContaining("neither in the file system nor on the class path");
  }

  @Test
  void withoutConfigurationTheStartFailsAndNamesBothRemedies() {
    assertThatThrownBy(() -> await(Vertx.builder().buildClustered()))
        .hasMessageContainingAll("VERTX_RAFT_MEMBERS", "VERTX_RAFT_MODE=development");
  }

  @Test
  void theModeMustFitTheMembers() {
    assertThatThrownBy(() -> startWith("vertx.raft.mode", "production"))
        .hasMessageStartingWith("no members: ");
    assertThat(isDevelopment(start(options))).isFalse();

    options.setMode(CoordinationMode.DEVELOPMENT).setSessionTimeoutMs(10_000);
    options.getRaft().setGroupId("other");

    assertThatThrownBy(() -> start(options)).hasMessageStartingWith("mode is DEVELOPMENT");
    assertThat(isDevelopment(start(options.setMembers(List.of())))).isTrue();
    assertThat(isDevelopment(startWith("vertx.raft.mode", "development"))).isTrue();
  }

  private static boolean isDevelopment(Vertx vertx) {
    return ((RaftClusterManager) ((VertxInternal) vertx).clusterManager()).isDevelopment();
  }

  @Test
  void aFileIsEnoughAndTheEventBusListensOnTheRouteToTheVoters() throws IOException {
    TestNode other = node();
    JsonObject json =
        new JsonObject()
            .put("members", options.toJson().getValue("members"))
            .put("clusterName", options.getClusterName());
    Path file = Files.writeString(directory.resolve("cluster.json"), json.encode());

    ClusterManager manager =
        ((VertxInternal) startWith(CoordinationOptions.CONFIG_PROPERTY, file.toString()))
            .clusterManager();

    assertThat(manager.getNodes()).containsExactly(other.id(), manager.getNodeId());
    assertThat(manager.getNodeInfo().host()).isEqualTo("127.0.0.1");
    assertThat(manager.clusterPublicHost()).isNull();
  }

  @Test
  void inDevelopmentModeTheInstancesOfThisProcessFormACluster() {
    startWith("vertx.raft.mode", "development");
    startWith("vertx.raft.mode", "development");
    await(
        started
            .get(0)
            .eventBus()
            .consumer("orders", message -> message.reply("done"))
            .completion());

    assertThat(await(started.get(1).eventBus().request("orders", "")).body()).isEqualTo("done");
    assertThat(((VertxInternal) started.get(0)).clusterManager().getNodeInfo().host())
        .isEqualTo("127.0.0.1");
  }

  @Test
  void nodesReachAnEmbeddedVoterOverTlsOnlyWithATrustedCertificate() {
    options.setMembers(List.of(new Member("n1", "127.0.0.1", FreePorts.next())));
    options.getRaft().setClusterId("c");
    CoordinationOptions plain = new CoordinationOptions(options).setJoinTimeoutMs(500);
    options.getClient().setKeyCertOptions(key("app")).setTrustOptions(trust());
    CoordinationOptions stranger = new CoordinationOptions(options).setJoinTimeoutMs(500);
    stranger.getClient().setKeyCertOptions(key("stranger"));
    CoordinationOptions voter =
        new CoordinationOptions(options).setVoterId("n1").setDirectory(directory.toString());
    voter.getRaft().setBootstrap(Bootstrap.AUTO);
    voter.getTransport().setKeyCertOptions(key("n1")).setTrustOptions(trust());

    await(
        start(voter).eventBus().consumer("orders", message -> message.reply("done")).completion());

    assertThat(await(start(options).eventBus().request("orders", "")).body()).isEqualTo("done");
    assertThatThrownBy(() -> start(plain)).hasMessageStartingWith("no answer within 500 ms");
    assertThatThrownBy(() -> start(stranger)).hasMessageStartingWith("no answer within 500 ms");
  }

  @Test
  void theFilesInTheGuideAreValid() throws IOException {
    String guide = Files.readString(Path.of("../docs/guide/cluster-manager.md"));
    List<CoordinationOptions> files =
        Pattern.compile("(?s)```json\n(.*?)```")
            .matcher(guide)
            .results()
            .map(block -> new CoordinationOptions(new JsonObject(block.group(1))))
            .toList();

    assertThat(files.get(0).validate().getMembers()).hasSize(3);
    assertThat(files.get(0).getTransport().isTls()).isTrue();
    start(options.setSerializableClasses(files.get(1).getSerializableClasses()));
  }

  private static PfxOptions key(String name) {
    return new PfxOptions()
        .setPath(CERTIFICATES.resolve(name + ".p12").toString())
        .setPassword("changeit");
  }

  private static PemTrustOptions trust() {
    return new PemTrustOptions()
        .addCertPath(CERTIFICATES.resolve("n1.pem").toString())
        .addCertPath(CERTIFICATES.resolve("app.pem").toString());
  }
}
