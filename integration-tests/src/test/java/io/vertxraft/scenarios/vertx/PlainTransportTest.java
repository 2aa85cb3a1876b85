package io.vertxraft.scenarios.vertx;

import static io.vertxraft.scenarios.vertx.GroupOfThree.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Bootstrap;
import io.vertxraft.Command;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftVerticle;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.protocol.Message;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.Transport;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A custom transport that predates the sender's identity in messages. */
class PlainTransportTest {
  private static final List<Member> MEMBERS =
      List.of(
          new Member("n1", GroupOfThree.HOST, 1),
          new Member("n2", GroupOfThree.HOST, 2),
          new Member("n3", GroupOfThree.HOST, 3));

  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final LocalNetwork network = new LocalNetwork();

  private record PlainTransport(Transport delegate) implements Transport {
    @Override
    public Future<Endpoint> join(
        GroupIdentity identity, List<PeerAddress> members, Executor context, Receiver receiver) {
      Receiver inbound = (from, message) -> receiver.receive(from, message);
      return delegate
          .join(identity, members, context, inbound)
          .map(
              endpoint ->
                  new Endpoint() {
                    @Override
                    public void send(String to, Message message) {
                      endpoint.send(to, message);
                    }

                    @Override
                    public Future<Void> close() {
                      return endpoint.close();
                    }
                  });
    }

    @Override
    public Future<Void> close() {
      return delegate.close();
    }
  }

  @AfterEach
  void closeVertx() throws Exception {
    get(vertx.close());
  }

  private RaftVerticle member(Member self, MemoryStorage storage) {
    return new RaftVerticle(
        new RaftOptions()
            .setBootstrap(Bootstrap.AUTO)
            .setNodeId(self.getNodeId())
            .setMembers(MEMBERS),
        StateMachine.of(Command::payload),
        storage,
        new PlainTransport(network.transport()));
  }

  @Test
  void itsGroupServesWithAnyTwoMembers() throws Exception {
    List<RaftVerticle> group = new ArrayList<>();
    List<Future<?>> deployed = new ArrayList<>();
    for (Member self : MEMBERS) {
      RaftVerticle member = member(self, new MemoryStorage());
      group.add(member);
      deployed.add(vertx.deployVerticle(member));
    }
    get(Future.all(deployed));
    get(group.get(0).node().whenReady());
    assertThat(get(group.get(0).node().apply(Buffer.buffer("all")))).hasToString("all");

    // The member that bootstrapped the group, and bound only its own disk.
    String first = get(group.get(0).node().status()).getLeaderId();
    RaftVerticle leader =
        group.remove(MEMBERS.stream().map(Member::getNodeId).toList().indexOf(first));
    get(vertx.undeploy(leader.deploymentID()));
    get(group.get(0).node().whenReady());
    assertThat(get(group.get(0).node().apply(Buffer.buffer("two")))).hasToString("two");
  }
}
