package io.vertxraft.testkit.impl.sim;

import io.vertx.core.Future;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.HostEndpoint;
import io.vertxraft.spi.HostReceiver;
import io.vertxraft.spi.PeerAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;

/** A host's endpoint in the simulated network. */
final class SimHostEndpoint implements HostEndpoint {
  private final SimNetwork network;
  private final SimTransport transport;
  private final GroupIdentity identity;
  private final int station;
  private final Executor context;
  private final HostReceiver receiver;
  private final Set<String> listed = new HashSet<>();

  /** The nodes that have connected to this one. */
  private final Set<String> heard = new HashSet<>();

  private boolean open = true;

  SimHostEndpoint(
      SimNetwork network,
      SimTransport transport,
      GroupIdentity identity,
      int station,
      Executor context,
      HostReceiver receiver) {
    this.network = network;
    this.transport = transport;
    this.identity = identity;
    this.station = station;
    this.context = context;
    this.receiver = receiver;
  }

  boolean isOpen() {
    return open && transport.isAlive();
  }

  boolean accepts(GroupIdentity sender) {
    return isOpen() && identity.clusterId().equals(sender.clusterId());
  }

  private boolean knows(String node) {
    return listed.contains(node) || heard.contains(node) || transport.sharesGroupWith(node);
  }

  @Override
  public void send(String node, byte[] payload) {
    HostEndpoint.checkSize(payload);
    if (isOpen() && !node.equals(identity.nodeId()) && knows(node)) {
      network.send(identity, station, node, payload);
    }
  }

  @Override
  public boolean isOlder(String node) {
    return network.isPlain(station, node);
  }

  @Override
  public boolean mayBePartitioned(String node) {
    return !network.refuses(station, node);
  }

  @Override
  public void nodes(List<PeerAddress> nodes) {
    listed.clear();
    nodes.forEach(node -> listed.add(node.nodeId()));
  }

  @Override
  public String trouble(String node) {
    return null;
  }

  @Override
  public Future<Void> close() {
    open = false;
    return SimTransport.completeOn(context);
  }

  void deliver(String from, byte[] payload) {
    heard.add(from);
    call(() -> receiver.receive(from, payload));
  }

  void unknownGroup(GroupIdentity sender, Origin origin, Message message) {
    heard.add(sender.nodeId());
    call(() -> receiver.unknownGroup(sender.nodeId(), sender.groupId(), origin, message));
  }

  void gone(String node) {
    if (knows(node)) {
      heard.remove(node);
      call(() -> receiver.gone(node));
    }
  }

  private void call(Runnable call) {
    context.execute(
        () -> {
          if (isOpen()) {
            call.run();
          }
        });
  }
}
