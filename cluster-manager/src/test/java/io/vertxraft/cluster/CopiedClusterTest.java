package io.vertxraft.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.VertxOptions;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.impl.host.CoordinationHost;
import io.vertxraft.testkit.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "copies the locked files of a running voter")
class CopiedClusterTest {
  private final List<TestNode> nodes = new ArrayList<>();
  @TempDir Path directory;

  @AfterEach
  void close() {
    nodes.forEach(node -> Outcomes.await(node.vertx.close()));
    nodes.clear();
  }

  /** Starts a cluster of one node, at a new address. */
  private TestNode start(String name, long sessionTimeoutMs) {
    return start(options(name, sessionTimeoutMs));
  }

  private CoordinationOptions options(String name, long sessionTimeoutMs) {
    CoordinationOptions options =
        new CoordinationOptions()
            .addMember(new Member("n1", "127.0.0.1", FreePorts.next()))
            .setVoterId("n1")
            .setSessionTimeoutMs(sessionTimeoutMs)
            .setDirectory(directory.resolve(name).toString());
    options.getStorage().setFreeSpaceBytesMin(0);
    options.getRaft().setBootstrap(Bootstrap.AUTO);
    return options;
  }

  private TestNode start(CoordinationOptions options) {
    TestNode node = new TestNode(options, new VertxOptions());
    nodes.add(node);
    return node;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCopyJoinsOnlyAfterTheNodesOfTheOriginalHaveExpiredInIt(boolean hasRunBefore) {
    TestNode original = start("original", 4_000);
    Outcomes.await(original.consume("orders").completion());
    Outcomes.await(original.vertx.sharedData().getAsyncMap("m").compose(map -> map.put("k", "v")));
    original
        .vertx
        .fileSystem()
        .copyRecursiveBlocking(directory + "/original", directory + "/copy", true);

    CoordinationOptions copied = options("copy", 30_000);
    if (hasRunBefore) {
      // The voter then has its own address in the log.
      CoordinationHost earlier = CoordinationHost.create(copied, false);
      Outcomes.await(earlier.start());
      Outcomes.await(earlier.close());
    }

    TestNode copy = start(copied);

    assertThat(copy.manager.getNodes()).containsExactly(copy.id());
    assertThat(copy.consumersOf("orders")).isEmpty();
    Object value =
        Outcomes.await(copy.vertx.sharedData().getAsyncMap("m").compose(m -> m.get("k")));
    assertThat(value).isEqualTo("v");
  }

  @Test
  void aNodeWithoutAVoterJoinsOnlyAfterTheNodesOfAnotherClusterIdHaveExpired() {
    CoordinationOptions group = options("restored", 30_000);
    CoordinationHost voter = CoordinationHost.create(group, false);
    try {
      Outcomes.await(voter.start());
      CoordinationOptions client = new CoordinationOptions().setMembers(group.getMembers());
      // It registers as it would have in the group that the backup is from.
      CoordinationOptions original = new CoordinationOptions(client).setSessionTimeoutMs(3_000);
      original.getRaft().setClusterId("original");
      TestNode inherited = new TestNode(original, client, new VertxOptions());
      nodes.add(inherited);
      Outcomes.await(inherited.consume("orders").completion());

      assertThatThrownBy(() -> start(new CoordinationOptions(client).setJoinTimeoutMs(3_000)))
          .hasMessageContaining("nodes of another clusterId");

      inherited.channel.partition(true);
      assertThat(start(client).consumersOf("orders")).isEmpty();
      inherited.channel.partition(false);
    } finally {
      close();
      Outcomes.await(voter.close());
    }
  }
}
