package io.vertxraft.scenarios.vertx;

import static io.vertxraft.scenarios.vertx.GroupOfThree.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Bootstrap;
import io.vertxraft.Command;
import io.vertxraft.Member;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftService;
import io.vertxraft.RaftVerticle;
import io.vertxraft.StateMachine;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.testkit.MemoryStorage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A whole group in one process, as in tests and demos, over real connections. */
class ClosedVertxTest {
  /** Longer than the test waits for anything. */
  private static final long LONG_TIMEOUT_MS = 600_000;

  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final List<RaftVerticle> group = new ArrayList<>();

  private void deploy() throws Exception {
    List<Member> members = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      members.add(new Member("n" + i, GroupOfThree.HOST, FreePorts.next()));
    }
    List<Future<?>> deployed = new ArrayList<>();
    for (Member member : members) {
      RaftVerticle verticle =
          new RaftVerticle(
              new RaftOptions()
                  .setBootstrap(Bootstrap.AUTO)
                  .setNodeId(member.getNodeId())
                  .setMembers(members),
              StateMachine.of(Command::payload),
              new MemoryStorage(),
              GrpcTransport.create(vertx, new GrpcTransportOptions()));
      group.add(verticle);
      deployed.add(vertx.deployVerticle(verticle));
    }
    get(Future.all(deployed));
  }

  /** The network is closed first, so that the leader finds no target for a transfer. */
  @Test
  void closingVertxDoesNotWaitForMembersThatCannotAnswer() throws Exception {
    deploy();
    for (RaftVerticle member : group) {
      get(member.node().whenReady());
      get(RaftService.register(vertx, member.node()));
    }
    RaftClient client = RaftClient.overEventBus(vertx);
    assertThat(get(client.apply(Buffer.buffer("hello")))).hasToString("hello");
    Promise<Buffer> followed = Promise.promise();
    client.committed(1).handler(command -> followed.tryComplete(command.payload()));
    assertThat(get(followed.future())).hasToString("hello");
    get(client.close());

    // A member that waited for a peer would wait for an election timeout.
    for (RaftVerticle member : group) {
      get(member.node().reconfigure(JsonObject.of("electionTimeoutMs", LONG_TIMEOUT_MS)));
    }

    get(vertx.close());
  }
}
