package io.vertxraft.socket;

import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.peer.impl.Certificates;
import io.vertxraft.peer.impl.LogCapture;
import io.vertxraft.peer.impl.PeerStatus;
import io.vertxraft.peer.impl.TestNode;
import io.vertxraft.spi.PeerAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Members of one group with different transports. */
class WrongTransportTest {
  private Vertx vertx;
  private final PeerAddress n1 = address("n1");
  private final PeerAddress n2 = address("n2");

  @BeforeEach
  void start() {
    vertx = Vertx.vertx();
  }

  @AfterEach
  void stop() {
    get(vertx.close());
  }

  @Test
  void bothSidesReportTheTransportMismatch() {
    assertToldOf(new SocketTransportOptions(), new GrpcTransportOptions());
  }

  @Test
  void bothSidesReportTheMismatchWithTls() {
    var trust = Certificates.trust("n1", "cn");
    assertToldOf(
        new SocketTransportOptions()
            .setConnectTimeoutMs(20_000)
            .setKeyCertOptions(Certificates.key("n1"))
            .setTrustOptions(trust),
        new GrpcTransportOptions()
            .setConnectTimeoutMs(20_000)
            .setKeyCertOptions(Certificates.key("cn"))
            .setTrustOptions(trust));
  }

  private void assertToldOf(SocketTransportOptions socket, GrpcTransportOptions grpc) {
    try (LogCapture sockets = new LogCapture(SocketTransport.class)) {
      SocketTransport a = SocketTransport.create(vertx, socket);
      GrpcTransport b = GrpcTransport.create(vertx, grpc);
      TestNode first = TestNode.join(vertx, a, "c", "g", "n1", n1, n2);
      TestNode second = TestNode.join(vertx, b, "c", "g", "n2", n1, n2);
      sockets.await("'c/g/n1' refuses a stream", "gRPC transport", "the same transport");
      first.awaitTrouble("n2", "gRPC transport", "the same transport");
      second.awaitTrouble("n1", "does not speak HTTP/2", "the same transport");
      assertThat(a.peers()).noneMatch(PeerStatus::connected);
      assertThat(b.peers()).noneMatch(PeerStatus::connected);
    }
  }
}
