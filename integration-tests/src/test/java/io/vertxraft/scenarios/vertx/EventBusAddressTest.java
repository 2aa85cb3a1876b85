package io.vertxraft.scenarios.vertx;

import static io.vertxraft.scenarios.vertx.GroupOfThree.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Bootstrap;
import io.vertxraft.Command;
import io.vertxraft.Member;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftService;
import io.vertxraft.RaftVerticle;
import io.vertxraft.SessionOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Several groups on one event bus: a client reaches the one that it has named, and no other. */
class EventBusAddressTest {
  private static final String CLUSTER = "c";
  private static final int COMMANDS = 20;
  private static final long PATIENCE_MS = 5_000;

  private final Vertx vertx = PausingClock.install(Vertx.vertx());

  @AfterEach
  void closeVertx() throws Exception {
    get(vertx.close());
  }

  /** Deploys the only member of a group, which answers with the group's label. */
  private RaftVerticle deploy(String groupId, String nodeId, String label) throws Exception {
    RaftVerticle member =
        new RaftVerticle(
            new RaftOptions()
                .setBootstrap(Bootstrap.AUTO)
                .setClusterId(CLUSTER)
                .setGroupId(groupId)
                .setNodeId(nodeId)
                .setMembers(List.of(new Member(nodeId, GroupOfThree.HOST, 1))),
            StateMachine.of((Command command) -> Buffer.buffer(label)),
            new MemoryStorage(),
            new LocalNetwork().transport());
    get(vertx.deployVerticle(member));
    get(member.node().whenReady());
    get(RaftService.register(vertx, member.node()));
    return member;
  }

  private RaftClient client(String groupId) {
    return RaftClient.overEventBus(
        vertx, new SessionOptions().setApplyTimeoutMs(PATIENCE_MS), CLUSTER, groupId);
  }

  @Test
  void memberOneOfShardDoesNotAnswerForGroupShardOne() throws Exception {
    deploy("shard", "1", "shard");
    deploy("shard.1", "n1", "shard.1");

    for (String groupId : List.of("shard", "shard.1")) {
      RaftClient client = client(groupId);
      for (int i = 0; i < COMMANDS; i++) {
        assertThat(get(client.apply(Buffer.buffer("x")))).hasToString(groupId);
      }
      get(client.close());
    }
  }

  @Test
  @Tag("long")
  void aClientDoesNotContinueWithAnotherGroupOfTheSameName() throws Exception {
    RaftVerticle production = deploy("orders", "n1", "production");
    RaftClient client = client("orders");
    assertThat(get(client.apply(Buffer.buffer("x")))).hasToString("production");
    get(vertx.undeploy(production.deploymentID()));
    deploy("orders", "n1", "staging");

    assertThatThrownBy(() -> get(client.apply(Buffer.buffer("x"))))
        .hasStackTraceContaining("has used another group 'orders'");
    get(client.close());
  }
}
