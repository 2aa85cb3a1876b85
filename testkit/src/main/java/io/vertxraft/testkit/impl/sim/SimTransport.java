package io.vertxraft.testkit.impl.sim;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VertxException;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.HostEndpoint;
import io.vertxraft.spi.HostReceiver;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.Transport;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;

/** One life of a node's transport. */
final class SimTransport implements Transport {
  private final SimNetwork network;
  private final SimLoop loop;
  private final String nodeId;
  private final int station;
  private final SimContext incarnation;
  private final Map<String, SimEndpoint> endpoints = new LinkedHashMap<>();
  private SimHostEndpoint host;
  private boolean closed;

  SimTransport(
      SimNetwork network, SimLoop loop, String nodeId, int station, SimContext incarnation) {
    this.network = network;
    this.loop = loop;
    this.nodeId = nodeId;
    this.station = station;
    this.incarnation = incarnation;
  }

  @Override
  public Future<Endpoint> join(
      GroupIdentity identity, List<PeerAddress> members, Executor context, Receiver receiver) {
    Promise<Endpoint> promise = Promise.promise();
    String refusal = refusal(identity);
    if (refusal == null) {
      SimEndpoint endpoint = new SimEndpoint(identity, members, context, receiver);
      endpoints.put(identity.groupId(), endpoint);
      context.execute(() -> promise.complete(endpoint));
    } else {
      context.execute(() -> promise.fail(new VertxException(refusal, true)));
    }
    return promise.future();
  }

  @Override
  public Future<HostEndpoint> joinHost(
      String clusterId,
      String hostId,
      List<PeerAddress> nodes,
      Executor context,
      HostReceiver receiver) {
    if (closed || !hostId.equals(nodeId) || (host != null && host.isOpen())) {
      return Future.failedFuture(
          new VertxException(format("node '%s' cannot run the host '%s'", nodeId, hostId), true));
    }
    GroupIdentity identity = new GroupIdentity(clusterId, "host", nodeId);
    host = new SimHostEndpoint(network, this, identity, station, context, receiver);
    host.nodes(nodes);
    return completeOn(context).map(host);
  }

  /** Returns the host that accepts messages from {@code sender}, or null. */
  SimHostEndpoint hostFor(GroupIdentity sender) {
    return host != null && host.accepts(sender) ? host : null;
  }

  boolean isAlive() {
    return !closed && !incarnation.isKilled();
  }

  /** Returns whether the node runs members but no host. */
  boolean isPlain() {
    return isAlive() && host == null && !endpoints.isEmpty();
  }

  /** Returns whether one of the node's groups lists a node as a member. */
  boolean sharesGroupWith(String other) {
    return endpoints.values().stream().anyMatch(endpoint -> endpoint.members.contains(other));
  }

  private String refusal(GroupIdentity identity) {
    if (closed) {
      return format("the transport of node '%s' is closed", nodeId);
    }
    if (!identity.nodeId().equals(nodeId)) {
      return format("node '%s' cannot join as '%s'", nodeId, identity.nodeId());
    }
    for (SimEndpoint endpoint : endpoints.values()) {
      if (!endpoint.identity.clusterId().equals(identity.clusterId())) {
        return format(
            "node '%s' is in cluster '%s' and cannot join '%s'",
            nodeId, endpoint.identity.clusterId(), identity.clusterId());
      }
    }
    if (endpoints.containsKey(identity.groupId())) {
      return format("node '%s' has already joined group '%s'", nodeId, identity.groupId());
    }
    return null;
  }

  @Override
  public Future<Void> close() {
    closed = true;
    endpoints.values().forEach(endpoint -> endpoint.open = false);
    endpoints.clear();
    SimContext context = loop.current() == null ? incarnation : loop.current();
    return completeOn(context);
  }

  static Future<Void> completeOn(Executor context) {
    Promise<Void> promise = Promise.promise();
    context.execute(promise::complete);
    return promise.future();
  }

  /** Returns the endpoint that accepts messages from {@code sender}, or null. */
  SimEndpoint endpointFor(GroupIdentity sender) {
    SimEndpoint endpoint = endpoints.get(sender.groupId());
    boolean accepts =
        endpoint != null
            && !incarnation.isKilled()
            && endpoint.identity.clusterId().equals(sender.clusterId());
    return accepts ? endpoint : null;
  }

  /** Reports that another node's process has ended and connections to it are refused. */
  void gone(String other) {
    if (!incarnation.isKilled()) {
      if (host != null) {
        host.gone(other);
      }
      List.copyOf(endpoints.values()).forEach(endpoint -> endpoint.gone(other));
    }
  }

  /** A group's endpoint. */
  final class SimEndpoint implements Endpoint {
    private final GroupIdentity identity;
    private final Set<String> members = new LinkedHashSet<>();
    private final Executor context;
    private final Receiver receiver;
    private final EntryCodec codec;
    private boolean open = true;
    private Origin origin = Origin.NONE;

    private SimEndpoint(
        GroupIdentity identity, List<PeerAddress> members, Executor context, Receiver receiver) {
      this.identity = identity;
      this.context = context;
      this.receiver = receiver;
      this.codec = new EntryCodec(identity.groupId());
      members.forEach(member -> this.members.add(member.nodeId()));
    }

    GroupIdentity identity() {
      return identity;
    }

    int station() {
      return station;
    }

    EntryCodec codec() {
      return codec;
    }

    @Override
    public void send(String to, Message message) {
      boolean isKnown = members.contains(to) || MessageKind.of(message).isAnswer();
      if (open && !incarnation.isKilled() && isKnown && !to.equals(nodeId)) {
        network.send(this, to, message);
      }
    }

    @Override
    public long redialNanos() {
      return 0;
    }

    @Override
    public boolean announce(Origin newOrigin) {
      origin = newOrigin;
      return true;
    }

    Origin origin() {
      return origin;
    }

    @Override
    public boolean members(List<PeerAddress> newMembers) {
      members.clear();
      newMembers.forEach(member -> members.add(member.nodeId()));
      return true;
    }

    /** The process of another node has ended. */
    void gone(String other) {
      context.execute(
          () -> {
            if (open && members.contains(other)) {
              receiver.gone(other);
            }
          });
    }

    void deliver(String from, Origin sender, Message message) {
      context.execute(
          () -> {
            if (open) {
              network.received(nodeId, sender, message);
              receiver.receive(from, sender, message);
            }
          });
    }

    @Override
    public Future<Void> close() {
      if (open) {
        open = false;
        endpoints.remove(identity.groupId(), this);
      }
      return completeOn(context);
    }
  }
}
