package io.vertxraft.examples.benchmark.transport;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.examples.harness.FreePorts;
import io.vertxraft.peer.PeerTransport;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.Message;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.Transport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** A node that has joined a group of two on an event loop of its own, as members do. */
final class Node {
  static final int ENTRY_BYTES = 128;

  private static final String HOST = "127.0.0.1";
  private static final long WAIT_SECONDS = 30;
  private static final long POLL_MS = 10;

  private final Context context;
  private final Transport.Endpoint endpoint;

  private Node(Context context, Transport.Endpoint endpoint) {
    this.context = context;
    this.endpoint = endpoint;
  }

  /** Joins; {@code receiver} gets each message, and this node to answer by. */
  static Node join(
      Vertx vertx,
      PeerTransport transport,
      String id,
      List<PeerAddress> members,
      BiConsumer<Node, Message> receiver) {
    Context context = vertx.getOrCreateContext();
    Promise<Node> joined = Promise.promise();
    Node[] self = new Node[1];
    context.runOnContext(
        v ->
            transport
                .join(
                    new GroupIdentity("benchmark", "g", id),
                    members,
                    task -> context.runOnContext(ignored -> task.run()),
                    (from, message) -> receiver.accept(self[0], message))
                .map(endpoint -> self[0] = new Node(context, endpoint))
                .onComplete(joined));
    return get(joined.future());
  }

  /** Sends to the other one. On the context. */
  void send(String to, Message message) {
    endpoint.send(to, message);
  }

  /** Runs something on the node's context. */
  void run(Runnable task) {
    context.runOnContext(v -> task.run());
  }

  /** Returns two free loopback addresses. */
  static List<PeerAddress> twoAddresses() throws IOException {
    List<Integer> ports = FreePorts.find(2);
    return List.of(
        new PeerAddress("n1", HOST, ports.get(0)), new PeerAddress("n2", HOST, ports.get(1)));
  }

  /** Waits until a transport has its lasting connections. */
  static void awaitConnected(PeerTransport transport) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS);
    while (!transport.peers().stream().allMatch(p -> p.connected() || p.kind().onDemand())) {
      if (System.nanoTime() > deadline) {
        throw new IllegalStateException("not connected: " + transport.peers());
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MS);
    }
  }

  static <T> T get(Future<T> future) {
    return future.toCompletionStage().toCompletableFuture().join();
  }

  /** Entries with random payloads. */
  static List<LogEntry> entries(int count) {
    EntryCodec codec = new EntryCodec("g");
    List<LogEntry> entries = new ArrayList<>(count);
    for (int i = 1; i <= count; i++) {
      byte[] payload = new byte[ENTRY_BYTES];
      ThreadLocalRandom.current().nextBytes(payload);
      entries.add(codec.encode(i, 1, EntryType.COMMAND, payload));
    }
    return entries;
  }
}
