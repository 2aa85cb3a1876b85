package io.vertxraft.grpc;

import static io.vertxraft.grpc.ServingMember.client;
import static io.vertxraft.grpc.ServingMember.command;
import static io.vertxraft.grpc.ServingMember.serving;
import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.grpc.ServingMember.Served;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ClientWatchTest {
  private static final long LONG_MS = 60_000;
  private static final ClientRequest WATCH = ClientRequest.watch(5, 0, Buffer.buffer("all"));

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void stop() {
    get(vertx.close());
  }

  @Test
  void watchesHaveTheirOwnLimitAndKeepAlivesPassAFullChannel() {
    ClientLimits limits = new ClientLimits().setCallsInFlightMax(2);
    ServingMember n1 = new ServingMember(vertx, serving().setClientLimits(limits), address("n1"));
    GrpcClientChannel channel =
        GrpcClientChannel.create(vertx, client(n1.seed()).setCallsInFlightMax(17));
    for (int i = 0; i < 15; i++) {
      channel.send(null, WATCH, LONG_MS);
      n1.next();
    }
    Future<ClientReply> sixteenth = channel.send(null, WATCH, LONG_MS);
    Served waiting = n1.next();
    assertThat(get(channel.send(null, WATCH, LONG_MS)).message()).contains("watchesMax=16");

    channel.send(null, command("fills the channel"), LONG_MS);
    n1.next();
    channel.send(null, ClientRequest.keepAlive(7, 0, 0), LONG_MS);
    assertThat(n1.next().request().kind()).isEqualTo(ClientRequest.Kind.KEEP_ALIVE);
    waiting.ok("page");
    assertThat(get(sixteenth).body()).hasToString("page");
  }
}
