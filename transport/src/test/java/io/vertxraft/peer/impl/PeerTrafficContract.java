package io.vertxraft.peer.impl;

import static io.vertxraft.peer.impl.TestNode.HOST;
import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.ForwardReply;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.StatusRequest;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.TcpProxy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Large, many, damaged and unanswered messages. */
public abstract class PeerTrafficContract extends ContractTest {
  private static final int LASTING_STREAMS = 2;

  protected final PeerAddress n1 = address("n1");
  protected final PeerAddress n2 = address("n2");

  @Test
  void aMessageNearTheLimitTravels() {
    TestNode a = join("n1", o -> {});
    TestNode b = join("n2", o -> {});
    a.awaitStreams(b, "n2");
    AppendEntries large = append(1, 8 * 1024 * 1024 - 1024);
    a.endpoint.send("n2", large);
    assertThat(b.next().message()).isEqualTo(large);
  }

  @Test
  void anEntryThatStandsInALogArrivesWhateverTheLimitsOfBothEndsAre() {
    TestNode a = join("n1", PeerTrafficContract::small);
    TestNode b = join("n2", PeerTrafficContract::small);
    a.awaitStreams(b, "n2");
    AppendEntries large = append(1, 15_000_000);
    a.endpoint.send("n2", large);
    assertThat(b.next().message()).isEqualTo(large);
    assertThat(a.lastingStreams()).allMatch(peer -> peer.connects() == 1);
  }

  @Test
  void aBatchBeyondTheLimitArrivesInSeveral() {
    TestNode a = join("n1", o -> o.setMessageBytesMax(100_000));
    TestNode b = join("n2", o -> {});
    a.awaitStreams(b, "n2");
    AppendEntries batch = append(10, 30_000);
    a.endpoint.send("n2", batch);
    List<LogEntry> arrived = new ArrayList<>();
    while (arrived.size() < batch.entries().size()) {
      AppendEntries part = b.next(AppendEntries.class);
      assertThat(part.prevLogIndex()).isEqualTo(arrived.size());
      assertThat(part.prevLogTerm()).isEqualTo(arrived.isEmpty() ? 0 : 1);
      assertThat(part.entryBytes()).isLessThan(100_000);
      arrived.addAll(part.entries());
    }
    assertThat(arrived).isEqualTo(batch.entries());
  }

  @Test
  void anAnswerBeyondTheReceiversLimitArrivesToo() {
    TestNode a = join("n1", PeerTrafficContract::small);
    TestNode b = join("n2", o -> {});
    a.awaitStreams(b, "n2");
    var reply = new ForwardReply(1, ForwardReply.Outcome.APPLIED, "", "", null, new byte[500_000]);
    b.endpoint.send("n1", reply);
    assertThat(a.next(ForwardReply.class).reply()).isEqualTo(reply.reply());
  }

  @Test
  void newEntriesKeepToTheLimitOfTheirTransport() {
    TestNode a = join("n1", PeerTrafficContract::small);
    assertThat(a.endpoint.entryLimit().bytesMax()).isBetween(99_000, 100_000);
    assertThat(a.endpoint.entryLimit().cause()).contains("messageBytesMax", "100000");
    TestNode b = join("n2", o -> o.setMessageBytesMax(16_000_000));
    b.awaitStreams(a, "n1");
    assertThat(b.endpoint.entryLimit().bytesMax()).as("n1 takes all").isGreaterThan(15_000_000);
  }

  @Test
  void aGroupThatIsBusyLosesItsOwnMessagesOnly() throws Exception {
    Consumer<PeerTransportOptions<?>> small =
        o -> o.setMessageBytesMax(2_000_000).setInboundBytesMax(4_000_000);
    TestNode a = join("n1", small);
    TestNode b = join("n2", small);
    a.awaitStreams(b, "n2");
    Queue<Runnable> stuck = new ConcurrentLinkedQueue<>();
    get(
        b.transport.join(
            new GroupIdentity("c", "stuck", "n2"), List.of(n1, n2), stuck::add, (f, m) -> {}));
    TestNode a2 = TestNode.join(vertx, a.transport, "c", "stuck", "n1", n1, n2);

    ForwardRequest megabyte = new ForwardRequest(1, 1, new byte[1_000_000]);
    for (int i = 0; i < 10; i++) {
      a2.endpoint.send("n2", megabyte);
    }
    a.endpoint.send("n2", append(1, 100));

    assertThat(b.next().message()).isEqualTo(append(1, 100));
    assertThat(b.transport.stats().droppedQueueFull()).isPositive();
    assertThat(stuck).as("one task for all that waits").hasSize(1);
  }

  @Test
  void aPeerWhoseProcessHasEndedIsKnownToBeGone() throws Exception {
    TestNode a = join("n1", o -> o.setReconnectDelayMinMs(1));
    TestNode b = join("n2", o -> {});
    a.awaitStreams(b, "n2");
    assertThat(a.gone).isEmpty();

    get(b.transport.close());

    assertThat(a.gone.poll(TestNode.WAIT_SECONDS, TimeUnit.SECONDS)).isEqualTo("n2");
  }

  @Test
  void anExitIsReportedAgainAfterALateMessage() throws Exception {
    int frontPort = FreePorts.next();
    PeerAddress front = new PeerAddress("n2", HOST, frontPort);
    TestNode a =
        TestNode.join(
            vertx, transport(o -> o.setReconnectDelayMinMs(1)), "c", "g", "n1", n1, front);
    TestNode b =
        TestNode.join(vertx, transport(o -> o.setBindPort(n2.port())), "c", "g", "n2", n1, front);
    try (TcpProxy proxy = new TcpProxy(frontPort, n2.port())) {
      proxy.start();
      a.awaitStreams(b, "n2");
      b.awaitStreams(a, "n1");
    }
    assertThat(a.gone.poll(TestNode.WAIT_SECONDS, TimeUnit.SECONDS)).isEqualTo("n2");
    b.endpoint.send("n1", append(1, 100));
    a.next(AppendEntries.class);
    assertThat(a.gone).as("while n2 is still connected").isEmpty();

    get(b.transport.close());

    assertThat(a.gone.poll(TestNode.WAIT_SECONDS, TimeUnit.SECONDS)).isEqualTo("n2");
  }

  @Test
  void aBrokenConnectionIsNoSignOfAnEnd() throws Exception {
    int frontPort = FreePorts.next();
    try (TcpProxy proxy = new TcpProxy(frontPort, n2.port()).start()) {
      PeerAddress front = new PeerAddress("n2", HOST, frontPort);
      TestNode a =
          TestNode.join(
              vertx, transport(o -> o.setReconnectDelayMinMs(1)), "c", "g", "n1", n1, front);
      TestNode b =
          TestNode.join(vertx, transport(o -> o.setBindPort(n2.port())), "c", "g", "n2", n1, front);
      for (int i = 0; i < 5; i++) {
        a.awaitStreams(b, "n2");
        proxy.cutNewest();
      }
      a.awaitStreams(b, "n2");
      assertThat(a.gone).isEmpty();
    }
  }

  @Test
  void aPeerThatFallsSilentIsAbandonedAndReachedAgain() throws Exception {
    int frontPort = FreePorts.next();
    List<Semaphore> gates = new CopyOnWriteArrayList<>();
    try (TcpProxy proxy =
        new TcpProxy(frontPort, n2.port())
            .gates(
                connection -> {
                  Semaphore gate = new Semaphore(Integer.MAX_VALUE);
                  gates.add(gate);
                  return (toTarget, data) -> gate.acquire();
                })
            .start()) {
      // All that anybody knows of it, itself included.
      PeerAddress front = new PeerAddress("n2", HOST, proxy.port());
      Consumer<PeerTransportOptions<?>> impatient = o -> o.setPeerIdleTimeoutMs(600);
      TestNode a = TestNode.join(vertx, transport(impatient), "c", "g", "n1", n1, front);
      TestNode b =
          TestNode.join(vertx, transport(o -> o.setBindPort(n2.port())), "c", "g", "n2", n1, front);
      a.reach(b, "n2", new StatusRequest(1));
      a.reach(b, "n2", append(1, 1));

      int frozen = gates.size();
      gates.forEach(Semaphore::drainPermits);
      // Both streams connect again.
      Await.until(() -> gates.size() >= frozen + 2);
      a.reach(b, "n2", new StatusRequest(2));
      a.reach(b, "n2", append(2, 2));
      assertThat(a.lastingStreams())
          .allMatch(peer -> peer.lastError().contains("peerIdleTimeoutMs 600"));
    }
  }

  @Test
  void aSilentConnectionIsClosed() throws Exception {
    join("n1", o -> o.setPeerIdleTimeoutMs(100));
    try (Socket silent = new Socket(HOST, n1.port())) {
      silent.setSoTimeout((int) TimeUnit.SECONDS.toMillis(TestNode.WAIT_SECONDS));
      int read = silent.getInputStream().read();
      while (read >= 0) {
        // The other end may say something before it gives up.
        read = silent.getInputStream().read();
      }
      assertThat(read).as("the end of the stream").isEqualTo(-1);
    }
  }

  @Test
  void aListenerThatAcceptsAndSaysNothingDoesNotBarTheWayToThePeer() throws Exception {
    BlockingQueue<Socket> accepted = new LinkedBlockingQueue<>();
    TestNode a;
    Thread acceptor;
    try (ServerSocket silent = new ServerSocket()) {
      silent.setReuseAddress(true);
      silent.bind(new InetSocketAddress(HOST, n2.port()));
      acceptor = new Thread(() -> acceptAll(silent, accepted), "silent acceptor");
      acceptor.start();
      a = join("n1", o -> o.setConnectTimeoutMs(300));
      // Both streams, twice each: a retry is a new connection, and the earlier one is given up.
      for (int i = 0; i < 2 * LASTING_STREAMS; i++) {
        Socket socket = accepted.poll(TestNode.WAIT_SECONDS, TimeUnit.SECONDS);
        assertThat(socket).as("connection %d", i).isNotNull();
        socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(TestNode.WAIT_SECONDS));
        socket.getInputStream().readAllBytes();
      }
      assertThat(a.lastingStreams())
          .allMatch(peer -> peer.lastError().contains("connectTimeoutMs 300"));
    }
    // The port is free only when the thread that waits on it has gone.
    acceptor.join();
    TestNode b = join("n2", o -> {});
    a.awaitStreams(b, "n2");
    for (Socket socket : accepted) {
      socket.close();
    }
  }

  private static void acceptAll(ServerSocket server, Queue<Socket> accepted) {
    try {
      while (true) {
        accepted.add(server.accept());
      }
    } catch (IOException e) {
      assertThat(server.isClosed()).isTrue();
    }
  }

  /** Less than an entry takes. */
  private static void small(PeerTransportOptions<?> options) {
    options.setMessageBytesMax(100_000).setBulkQueueBytesMax(100_000).setInboundBytesMax(100_000);
  }

  protected AppendEntries append(int count, int payloadBytes) {
    EntryCodec codec = new EntryCodec("g");
    List<LogEntry> entries =
        LongStream.rangeClosed(1, count)
            .mapToObj(i -> codec.encode(i, 1, EntryType.COMMAND, new byte[payloadBytes]))
            .toList();
    return new AppendEntries(1, 0, 0, 0, entries);
  }

  protected final TestNode join(String node, Consumer<PeerTransportOptions<?>> settings) {
    return TestNode.join(vertx, transport(settings), "c", "g", node, n1, n2);
  }
}
