package io.vertxraft.peer.impl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertxraft.peer.PeerTransport;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.HostEndpoint;
import io.vertxraft.spi.HostReceiver;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A host as seen by the transport: its endpoint and what it has received. */
public final class TestHost implements HostReceiver {
  public final PeerTransport transport;
  public final HostEndpoint endpoint;

  /** Each as {@code sender: text}. */
  public final Queue<String> received = new ConcurrentLinkedQueue<>();

  public final Queue<String> gone = new ConcurrentLinkedQueue<>();
  public final Queue<Unknown> unknown = new ConcurrentLinkedQueue<>();
  volatile long cluster;
  volatile PeerAddress barred;

  private final String id;

  public record Unknown(String from, String groupId, Origin origin, Message message) {}

  /** Joins cluster c and waits until it has. */
  public TestHost(Vertx vertx, PeerTransport transport, String id, PeerAddress... nodes) {
    this.transport = transport;
    this.id = id;
    Context context = vertx.getOrCreateContext();
    this.endpoint =
        TestNode.get(
            transport.joinHost(
                "c", id, List.of(nodes), task -> context.runOnContext(v -> task.run()), this));
  }

  @Override
  public void receive(String from, byte[] payload) {
    received.add(from + ": " + new String(payload, UTF_8));
  }

  @Override
  public long clusterIdentity() {
    return cluster;
  }

  @Override
  public boolean mayDial(PeerAddress listed) {
    return !listed.equals(barred);
  }

  @Override
  public void gone(String node) {
    gone.add(node);
  }

  @Override
  public void unknownGroup(String from, String groupId, Origin origin, Message message) {
    unknown.add(new Unknown(from, groupId, origin, message));
  }

  /** Repeats messages on both streams until they arrive, because early ones are dropped. */
  public void reach(TestHost other) {
    String control = "control " + System.nanoTime();
    String bulk = "bulk " + System.nanoTime();
    Await.until(
        () -> {
          endpoint.send(other.id, control.getBytes(UTF_8));
          endpoint.sendBulk(other.id, bulk.getBytes(UTF_8));
          return other.received.containsAll(List.of(id + ": " + control, id + ": " + bulk));
        });
  }

  /** Waits until this node's own lasting streams are open. */
  public void awaitStreams() {
    Await.until(
        () -> transport.peers().stream().allMatch(p -> p.connected() || p.kind().onDemand()));
  }
}
