package io.vertxraft.grpc;

import static io.vertxraft.peer.impl.TestNode.HOST;
import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import io.vertxraft.peer.impl.TestNode;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.tools.harness.Await;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A peer that stops while it is being connected to leaves no error and no stack trace. */
class DyingPeerTest {
  private static final int ATTEMPTS = 60;
  private static final Buffer SETTINGS = Buffer.buffer(new byte[] {0, 0, 0, 4, 0, 0, 0, 0, 0});
  private static final Buffer GOAWAY =
      Buffer.buffer(new byte[] {0, 0, 8, 7, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0});

  private final Vertx vertx = Vertx.vertx();
  private final List<LogRecord> errors = new CopyOnWriteArrayList<>();
  private final Logger root = Logger.getLogger("");
  private final Handler handler =
      new Handler() {
        @Override
        public void publish(LogRecord entry) {
          if (entry.getLevel().intValue() > Level.WARNING.intValue() || entry.getThrown() != null) {
            errors.add(entry);
          }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
      };

  @BeforeEach
  void listen() {
    root.addHandler(handler);
  }

  @AfterEach
  void stop() {
    get(vertx.close());
    root.removeHandler(handler);
  }

  @Test
  void itMayStopWhenTheConnectionIsOpen() {
    assertQuiet(socket -> socket.end(SETTINGS));
  }

  @Test
  void itMayAnnounceThatItStops() {
    assertQuiet(socket -> socket.end(SETTINGS.copy().appendBuffer(GOAWAY)));
  }

  private void assertQuiet(Consumer<NetSocket> dying) {
    PeerAddress n1 = address("n1");
    PeerAddress n2 = address("n2");
    AtomicInteger attempts = new AtomicInteger();
    get(
        vertx
            .createNetServer()
            .connectHandler(
                socket -> {
                  attempts.incrementAndGet();
                  dying.accept(socket);
                })
            .listen(n2.port(), HOST));
    GrpcTransport transport =
        GrpcTransport.create(
            vertx,
            new GrpcTransportOptions()
                .setConnectTimeoutMs(2_000)
                .setReconnectDelayMinMs(1)
                .setReconnectDelayMaxMs(1));
    TestNode.join(vertx, transport, "c", "g", "n1", n1, n2);
    Await.until(() -> attempts.get() >= ATTEMPTS);
    get(transport.close());
    assertThat(errors).extracting(DyingPeerTest::said).isEmpty();
  }

  private static String said(LogRecord entry) {
    StringWriter cause = new StringWriter();
    if (entry.getThrown() != null) {
      entry.getThrown().printStackTrace(new PrintWriter(cause));
    }
    return entry.getLoggerName() + ": " + entry.getMessage() + " " + cause;
  }
}
