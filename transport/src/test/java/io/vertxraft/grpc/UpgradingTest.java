package io.vertxraft.grpc;

import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertxraft.peer.impl.Certificates;
import io.vertxraft.peer.impl.TestNode;
import io.vertxraft.protocol.VoteReply;
import io.vertxraft.protocol.VoteRequest;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.tools.harness.TcpProxy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Who speaks over plain sockets on the port for gRPC, and who does not. */
@Tag("integration")
class UpgradingTest {
  private static final GrpcTransportOptions GRPC_ONLY =
      new GrpcTransportOptions().setPlainSockets(false);

  private Vertx vertx;
  private TcpProxy proxy;
  private final PeerAddress n1 = address("n1");
  private final PeerAddress n2 = address("n2");

  /** Where n1 looks for n2. */
  private PeerAddress seen = n2;

  /** How those who came through it began to speak. */
  private final List<String> openings = new CopyOnWriteArrayList<>();

  @BeforeEach
  void start() {
    vertx = Vertx.vertx();
  }

  @AfterEach
  void stop() {
    get(vertx.close());
    if (proxy != null) {
      proxy.close();
    }
  }

  @Test
  void membersThatSupportPlainSocketsUseNothingElse() throws IOException {
    proxy((toTarget, data) -> {});
    assertMeet(new GrpcTransportOptions(), new GrpcTransportOptions());
    assertThat(openings).allMatch(opening -> opening.startsWith("GET /vertx-raft HTTP/1.1\r\n"));
  }

  @Test
  void aMemberWithoutPlainSocketsIsReachedByGrpc() {
    assertMeet(new GrpcTransportOptions(), GRPC_ONLY);
  }

  @Test
  void aMemberWithoutPlainSocketsReachesOneWithThem() {
    assertMeet(GRPC_ONLY, new GrpcTransportOptions());
  }

  @Test
  void encryptionDoesNotKeepThemFromMeeting() {
    assertMeet(encrypted(true, "n1"), encrypted(false, "cn"));
  }

  private static GrpcTransportOptions encrypted(boolean plainSockets, String certificate) {
    return new GrpcTransportOptions()
        .setPlainSockets(plainSockets)
        .setKeyCertOptions(Certificates.key(certificate))
        .setTrustOptions(Certificates.trust("n1", "cn"));
  }

  @Test
  void membersConnectThroughAProxyThatSupportsOnlyHttp2() throws IOException {
    proxy(
        (toTarget, data) -> {
          throw new IOException("only HTTP/2");
        });
    assertMeet(new GrpcTransportOptions(), new GrpcTransportOptions());
    assertThat(openings).anyMatch(opening -> opening.startsWith("PRI * HTTP/2"));
  }

  @Test
  void aProxyThatNeverAnswersUpgradesLetsMembersMeetAnyway() throws IOException {
    proxy((toTarget, data) -> new CountDownLatch(1).await());
    assertMeet(new GrpcTransportOptions().setConnectTimeoutMs(1_000), new GrpcTransportOptions());
    assertThat(openings).anyMatch(opening -> opening.startsWith("PRI * HTTP/2"));
  }

  private void assertMeet(GrpcTransportOptions first, GrpcTransportOptions second) {
    // First: a proxy without anybody behind it hangs up, as one does that knows HTTP/2 only.
    GrpcTransportOptions behind = new GrpcTransportOptions(second).setBindPort(n2.port());
    TestNode b =
        TestNode.join(vertx, GrpcTransport.create(vertx, behind), "c", "g", "n2", n1, seen);
    TestNode a = TestNode.join(vertx, GrpcTransport.create(vertx, first), "c", "g", "n1", n1, seen);
    a.awaitStreams(b, "n2");
    b.awaitStreams(a, "n1");
    a.endpoint.send("n2", VoteRequest.of(3, 10, 2));
    assertThat(b.next(VoteRequest.class)).isEqualTo(VoteRequest.of(3, 10, 2));
    b.endpoint.send("n1", new VoteReply(3, true));
    assertThat(a.next(VoteReply.class)).isEqualTo(new VoteReply(3, true));
  }

  /** Starts a proxy in which connections that begin with HTTP/1.1 must pass a gate. */
  private void proxy(TcpProxy.Gate upgrades) throws IOException {
    seen = address("n2");
    proxy =
        new TcpProxy(seen.port(), n2.port())
            .gates(
                connection -> {
                  AtomicBoolean isNew = new AtomicBoolean(true);
                  return (toTarget, data) -> {
                    if (toTarget && data.length > 0 && isNew.getAndSet(false)) {
                      String opening = new String(data, StandardCharsets.ISO_8859_1);
                      openings.add(opening);
                      if (opening.startsWith("GET ")) {
                        upgrades.pass(true, data);
                      }
                    }
                  };
                })
            .start();
  }
}
