package io.vertxraft.peer.impl;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.peer.PeerTransport;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.StatusRequest;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.PeerResolver;
import io.vertxraft.spi.Transport;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** A member of a group as seen by the transport: its endpoint and what it has received. */
public final class TestNode {
  public static final String HOST = "127.0.0.1";
  public static final long WAIT_SECONDS = Await.TIMEOUT.toSeconds();
  private static final long LAST_PROBE_WAIT_MS = 2_000;

  public final PeerTransport transport;
  public final Transport.Endpoint endpoint;
  public final BlockingQueue<Received> received;

  /** Members whose processes are said to have ended. */
  public final BlockingQueue<String> gone;

  public record Received(String from, Message message, boolean onContext) {}

  private TestNode(
      PeerTransport transport,
      Transport.Endpoint endpoint,
      BlockingQueue<Received> received,
      BlockingQueue<String> gone) {
    this.transport = transport;
    this.endpoint = endpoint;
    this.received = received;
    this.gone = gone;
  }

  /** Joins a group and waits until it has. */
  public static TestNode join(
      Vertx vertx,
      PeerTransport transport,
      String cluster,
      String group,
      String node,
      PeerAddress... members) {
    return join(vertx, transport, null, cluster, group, node, members);
  }

  /** The same with somebody who knows where members are. */
  public static TestNode join(
      Vertx vertx,
      PeerTransport transport,
      PeerResolver resolver,
      String cluster,
      String group,
      String node,
      PeerAddress... members) {
    BlockingQueue<Received> received = new LinkedBlockingQueue<>();
    BlockingQueue<String> gone = new LinkedBlockingQueue<>();
    Context context = vertx.getOrCreateContext();
    Transport.Receiver receiver =
        new Transport.Receiver() {
          @Override
          public void receive(String from, Message message) {
            received.add(new Received(from, message, Vertx.currentContext() == context));
          }

          @Override
          public void gone(String member) {
            gone.add(member);
          }
        };
    Promise<Transport.Endpoint> joined = Promise.promise();
    // On the group's context, as members do.
    context.runOnContext(
        onContext ->
            transport
                .join(
                    new GroupIdentity(cluster, group, node),
                    List.of(members),
                    resolver,
                    task -> context.runOnContext(v -> task.run()),
                    receiver)
                .onComplete(joined));
    return new TestNode(transport, get(joined.future()), received, gone);
  }

  public static <T> T get(Future<T> future) {
    try {
      return future.toCompletionStage().toCompletableFuture().get(WAIT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  public static PeerAddress address(String node) {
    return new PeerAddress(node, HOST, FreePorts.next());
  }

  /** Forgets the peers' addresses, so that a raw caller counts although it answers at none. */
  public TestNode withoutPeers() {
    endpoint.members(List.of());
    return this;
  }

  /** The next message; fails if none comes. */
  public Received next() {
    Received next = poll(TimeUnit.SECONDS.toMillis(WAIT_SECONDS));
    assertThat(next).as("a message within %d s", WAIT_SECONDS).isNotNull();
    return next;
  }

  /** The next message of a type, skipping others. */
  public <T extends Message> T next(Class<T> type) {
    while (true) {
      Message message = next().message();
      if (type.isInstance(message)) {
        return type.cast(message);
      }
    }
  }

  /** The state of the streams that are to be open all the time. */
  public List<PeerStatus> lastingStreams() {
    return transport.peers().stream().filter(peer -> !peer.kind().onDemand()).toList();
  }

  /** The state of the stream for snapshots to the only peer. */
  public PeerStatus snapshotStream() {
    List<PeerStatus> all =
        transport.peers().stream().filter(peer -> peer.kind() == StreamKind.SNAPSHOT).toList();
    assertThat(all).hasSize(1);
    return all.get(0);
  }

  private Received poll(long ms) {
    try {
      return received.poll(ms, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Waits until it is said with these words why a peer cannot be reached. */
  public void awaitTrouble(String peerId, String... words) {
    Await.value(
        "a problem with " + peerId + " that mentions " + List.of(words),
        () -> endpoint.trouble(peerId),
        trouble -> trouble != null && Stream.of(words).allMatch(trouble::contains));
  }

  /**
   * Sends {@code message} again and again until {@code other} has got one: what is sent before the
   * connection is up is dropped by design.
   */
  public void reach(TestNode other, String otherId, Message message) {
    Await.untilAsserted(
        "a message at " + otherId,
        () -> {
          endpoint.send(otherId, message);
          Received got = other.poll(20);
          // Skips earlier messages, which would otherwise cost a pause each.
          while (got != null && !got.message().equals(message)) {
            got = other.received.poll();
          }
          assertThat(got).as("%s", transport.peers()).isNotNull();
        });
  }

  /** Waits until both lasting streams to a peer work, and takes the probes out of its way. */
  public void awaitStreams(TestNode other, String otherId) {
    long probe = System.nanoTime();
    reach(other, otherId, new StatusRequest(probe));
    reach(other, otherId, new AppendEntries(probe, 0, 0, 0, List.of()));
    AtomicLong number = new AtomicLong(probe);
    Await.until(() -> deliversLastProbes(other, otherId, number.incrementAndGet()));
  }

  /**
   * Sends one probe on each lasting stream, and discards messages until both have arrived. No
   * earlier probe can arrive after them. Returns false if one is late or was lost in a reconnect;
   * the next attempt needs another number, so that a late probe is not taken for its own.
   */
  private boolean deliversLastProbes(TestNode other, String otherId, long number) {
    List<Message> missing = new ArrayList<>();
    missing.add(new StatusRequest(number));
    missing.add(new AppendEntries(number, 0, 0, 0, List.of()));
    missing.forEach(probe -> endpoint.send(otherId, probe));
    while (!missing.isEmpty()) {
      Received got = other.poll(LAST_PROBE_WAIT_MS);
      if (got == null) {
        return false;
      }
      missing.remove(got.message());
    }
    return true;
  }
}
