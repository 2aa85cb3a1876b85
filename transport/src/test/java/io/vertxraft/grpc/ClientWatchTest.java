package io.vertxraft.grpc;

import static io.vertxraft.grpc.GrpcClientChannelTest.rejected;
import static io.vertxraft.grpc.ServingMember.client;
import static io.vertxraft.grpc.ServingMember.command;
import static io.vertxraft.grpc.ServingMember.serving;
import static io.vertxraft.peer.impl.TestNode.HOST;
import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.grpc.server.GrpcServer;
import io.vertxraft.Member;
import io.vertxraft.grpc.ServingMember.Served;
import io.vertxraft.peer.impl.Handshake;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.GroupIdentity;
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

  @Test
  void aWatchAvoidsAnOlderMemberOrNamesIt() {
    GrpcServer older = GrpcServer.server(vertx);
    older.callHandler(
        ClientMethod.SERVER,
        call -> {
          Handshake.putResponse(call.response().headers(), new GroupIdentity("c", "g", "n1"));
          call.response().headers().set(Handshake.MESSAGE_BYTES_MAX, "100000");
          call.response().writeHead();
        });
    int port = get(vertx.createHttpServer().requestHandler(older).listen(0, HOST)).actualPort();
    Member n1 = new Member("n1", HOST, port);
    assertThat(rejected(GrpcClientChannel.create(vertx, client(n1)).send(null, WATCH, LONG_MS)))
        .hasMessageContaining("member 'n1' does not support watches");

    ServingMember n2 = new ServingMember(vertx, serving(), address("n2"));
    GrpcClientChannel.create(vertx, client(n1, n2.seed())).send("n1", WATCH, LONG_MS);
    assertThat(n2.next().request()).isEqualTo(WATCH);
  }
}
