package io.vertxraft.grpc;

import static io.vertxraft.peer.impl.TestNode.HOST;
import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import io.vertxraft.peer.impl.LogCapture;
import io.vertxraft.peer.impl.TestNode;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A call that ends before the peer's HTTP/2 settings arrive causes no warning of Vert.x. */
@Tag("integration")
class SlowPeerTest {
  private static final Buffer SETTINGS = Buffer.buffer(new byte[] {0, 0, 0, 4, 0, 0, 0, 0, 0});
  private static final int LASTING_STREAMS = 2;
  private static final int LONG_TIMEOUT_MS = 60_000;
  private static final long LATE_MS = 200;

  private final Vertx vertx = Vertx.vertx();
  private final PeerAddress n1 = address("n1");
  private final PeerAddress n2 = address("n2");

  /** The open connections on which the caller has begun to speak. */
  private final List<NetSocket> callers = new CopyOnWriteArrayList<>();

  private final LogCapture log = new LogCapture("io.vertx.core.http");

  @BeforeEach
  void listen() {
    get(vertx.createNetServer().connectHandler(this::accept).listen(n2.port(), HOST));
  }

  @AfterEach
  void stop() {
    get(vertx.close());
    log.close();
  }

  private void accept(NetSocket socket) {
    socket.exceptionHandler(reset -> {});
    socket.closeHandler(closed -> callers.remove(socket));
    socket.handler(
        preface -> {
          socket.handler(rest -> {});
          callers.add(socket);
        });
  }

  @Test
  void aStopWaitsForTheSettings() {
    TestNode node = connect(LONG_TIMEOUT_MS);

    Future<Void> closed = node.transport.close();
    answerLate();
    get(closed);

    Await.until(callers::isEmpty);
    assertThat(log.with("")).isEmpty();
  }

  @Test
  void aConnectionThatHasTimedOutIsClosedAfterTheSettings() {
    TestNode node = connect(2_000);

    node.awaitTrouble("n2", "connectTimeoutMs");
    answerLate();

    Await.until(callers::isEmpty);
    assertThat(log.with("")).isEmpty();
  }

  @Test
  void aPeerThatNeverAnswersDoesNotHoldUpTheStop() {
    TestNode node = connect(LONG_TIMEOUT_MS);

    get(node.transport.close());

    Await.until(callers::isEmpty);
  }

  private TestNode connect(int timeoutMs) {
    GrpcTransportOptions options =
        new GrpcTransportOptions()
            .setPlainSockets(false)
            .setConnectTimeoutMs(timeoutMs)
            .setReconnectDelayMaxMs(LONG_TIMEOUT_MS)
            .setReconnectDelayMinMs(LONG_TIMEOUT_MS);
    TestNode node =
        TestNode.join(vertx, GrpcTransport.create(vertx, options), "c", "g", "n1", n1, n2);
    Await.until(() -> callers.size() == LASTING_STREAMS);
    return node;
  }

  private void answerLate() {
    vertx.setTimer(LATE_MS, id -> callers.forEach(socket -> socket.write(SETTINGS)));
  }
}
