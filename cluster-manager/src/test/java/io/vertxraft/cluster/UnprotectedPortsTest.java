package io.vertxraft.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.json.JsonObject;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.impl.host.Voter;
import io.vertxraft.tools.harness.FreePorts;
import java.net.BindException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No machine has the address of these ports, so a start that is allowed fails when it binds. */
class UnprotectedPortsTest {
  private static final String ELSEWHERE = "192.0.2.250";

  @TempDir private Path directory;

  private JsonObject voter(String host) {
    return JsonObject.of(
        "nodeId",
        "n1",
        "members",
        "n1=" + host + ":" + FreePorts.next(),
        "bootstrap",
        "auto",
        "data",
        directory.resolve("data").toString());
  }

  private static void start(JsonObject options, String busHost) {
    Vertx.builder()
        .with(new VertxOptions().setEventBusOptions(new EventBusOptions().setHost(busHost)))
        .withClusterManager(new RaftClusterManager(new CoordinationOptions(options)))
        .buildClustered()
        .await()
        .close()
        .await();
  }

  @Test
  void anEventBusWithoutTlsIsRefusedBeforeTheVoterOpensItsStorage() {
    assertThatThrownBy(() -> start(voter("127.0.0.1"), ELSEWHERE))
        .hasMessageContainingAll(
            "The event bus", ELSEWHERE, "EventBusOptions", "VERTX_RAFT_UNPROTECTED");
    assertThat(directory).isEmptyDirectory();

    assertThatThrownBy(() -> start(voter("127.0.0.1").put("unprotected", true), ELSEWHERE))
        .isInstanceOf(BindException.class);
  }

  @Test
  void aVoterWithoutTlsIsRefusedBeforeItOpensItsStorage() {
    assertThatThrownBy(() -> start(voter(ELSEWHERE), "127.0.0.1"))
        .hasMessageContainingAll(
            "The peer port", ELSEWHERE, "VERTX_RAFT_CERTS", "VERTX_RAFT_UNPROTECTED");
    assertThat(directory).isEmptyDirectory();

    assertThatThrownBy(() -> start(voter(ELSEWHERE).put("unprotected", true), "127.0.0.1"))
        .hasMessageContaining("cannot listen on " + ELSEWHERE);
  }

  @Test
  void certsAlsoServesTheClientUnlessTlsIsOptional() {
    CoordinationOptions options = new CoordinationOptions(voter(ELSEWHERE).put("certs", "keys"));

    assertThat(Voter.channelOptions(options.validate()).getCerts()).isEqualTo("keys");
    options.getTransport().setTlsOptional(true);
    assertThat(Voter.channelOptions(options.validate()).isTls()).isFalse();
  }
}
