package io.vertxraft.impl.memory;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.HostEndpoint;
import io.vertxraft.spi.HostReceiver;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.PeerResolver;
import io.vertxraft.spi.Transport;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Connects nodes in one JVM without sockets. Messages are delivered in order on the receiver's
 * context. None is lost between members that have joined, unless their link is {@linkplain #cut
 * cut}. When a host leaves, the other hosts and their groups are notified that it is gone.
 * Thread-safe.
 */
public final class InMemoryNetwork {
  private final Map<GroupIdentity, Station> stations = new ConcurrentHashMap<>();
  private final Map<Node, Host> hosts = new ConcurrentHashMap<>();

  /** The number of groups that each node has joined. */
  private final Map<Node, Integer> groupCounts = new ConcurrentHashMap<>();

  private final Set<Link> cuts = ConcurrentHashMap.newKeySet();
  private final Set<String> isolated = ConcurrentHashMap.newKeySet();

  /** One direction between two nodes. */
  private record Link(String from, String to) {}

  private record Node(String clusterId, String nodeId) {
    static Node of(GroupIdentity member) {
      return new Node(member.clusterId(), member.nodeId());
    }
  }

  /** Returns a transport for one node. */
  public Transport transport() {
    return new LocalTransport();
  }

  /**
   * Drops all further messages from one node to another, in all groups and between their hosts.
   * Messages in the opposite direction and messages already in flight still arrive.
   */
  public void cut(String fromNodeId, String toNodeId) {
    cuts.add(new Link(fromNodeId, toNodeId));
  }

  /** Partitions a node from all others, in both directions. */
  public void isolate(String nodeId) {
    isolated.add(nodeId);
  }

  /** Restores all links. Dropped messages are not redelivered. */
  public void heal() {
    cuts.clear();
    isolated.clear();
  }

  private boolean isCut(String from, String to) {
    return isolated.contains(from) || isolated.contains(to) || cuts.contains(new Link(from, to));
  }

  /** A member that has joined. */
  private static final class Station {
    final Executor context;
    final Transport.Receiver receiver;
    volatile List<PeerAddress> members;

    Station(Executor context, Transport.Receiver receiver, List<PeerAddress> members) {
      this.context = context;
      this.receiver = receiver;
      this.members = List.copyOf(members);
    }
  }

  /** A host that has joined. */
  private final class Host implements HostEndpoint {
    private final Node node;
    private final Executor context;
    private final HostReceiver receiver;
    private final Map<GroupIdentity, Station> groups;
    private volatile boolean left;

    Host(Node node, Executor context, HostReceiver receiver, Map<GroupIdentity, Station> groups) {
      this.node = node;
      this.context = context;
      this.receiver = receiver;
      this.groups = groups;
    }

    @Override
    public void send(String to, byte[] payload) {
      HostEndpoint.checkSize(payload);
      sendBulk(to, payload);
    }

    @Override
    public int bulkBytesMax(String to) {
      return Integer.MAX_VALUE;
    }

    @Override
    public void sendBulk(String to, byte[] payload) {
      Host target = hosts.get(new Node(node.clusterId(), to));
      if (target != null && !left && !isCut(node.nodeId(), to)) {
        target.call(host -> host.receive(node.nodeId(), payload));
      }
    }

    void call(Consumer<HostReceiver> call) {
      execute(
          context,
          () -> {
            if (!left) {
              call.accept(receiver);
            }
          });
    }

    @Override
    public boolean isOlder(String other) {
      Node peer = new Node(node.clusterId(), other);
      return groupCounts.containsKey(peer)
          && !hosts.containsKey(peer)
          && !isCut(node.nodeId(), other);
    }

    @Override
    public void nodes(List<PeerAddress> nodes) {
      // Nodes are found by id, so addresses are not needed.
    }

    @Override
    public String trouble(String other) {
      return null;
    }

    @Override
    public Future<Void> close() {
      left = true;
      if (hosts.remove(node, this)) {
        hosts.values().stream()
            .filter(other -> other.node.clusterId().equals(node.clusterId()))
            .filter(other -> !isCut(node.nodeId(), other.node.nodeId()))
            .forEach(other -> other.gone(node.nodeId()));
      }
      return Future.succeededFuture();
    }

    private void gone(String other) {
      call(host -> host.gone(other));
      for (Station group : groups.values()) {
        if (group.members.stream().anyMatch(member -> member.nodeId().equals(other))) {
          execute(group.context, () -> group.receiver.gone(other));
        }
      }
    }
  }

  private static void execute(Executor context, Runnable task) {
    try {
      context.execute(task);
    } catch (RejectedExecutionException e) {
      // The receiver is shutting down, which the sender need not know.
    }
  }

  private final class LocalTransport implements Transport {
    private final Map<GroupIdentity, Station> joined = new ConcurrentHashMap<>();
    private volatile Host host;

    @Override
    public Future<HostEndpoint> joinHost(
        String clusterId,
        String nodeId,
        List<PeerAddress> nodes,
        Executor context,
        HostReceiver receiver) {
      Host fresh = new Host(new Node(clusterId, nodeId), context, receiver, joined);
      if (hosts.putIfAbsent(fresh.node, fresh) != null) {
        return Future.failedFuture(
            new IllegalStateException(
                format("the host of %s/%s has already joined this network", clusterId, nodeId)));
      }
      host = fresh;
      return Future.succeededFuture(fresh);
    }

    @Override
    public Future<Endpoint> join(
        GroupIdentity identity, List<PeerAddress> members, Executor context, Receiver receiver) {
      Station station = new Station(context, receiver, members);
      if (stations.putIfAbsent(identity, station) != null) {
        return Future.failedFuture(
            new IllegalStateException(identity + " has already joined this network"));
      }
      joined.put(identity, station);
      groupCounts.merge(Node.of(identity), 1, Integer::sum);
      return Future.succeededFuture(
          new Endpoint() {
            private volatile Origin origin = Origin.NONE;

            @Override
            public void send(String to, Message message) {
              deliver(identity, origin, to, message);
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

            @Override
            public boolean members(List<PeerAddress> newMembers) {
              // Members are found by id, so addresses are not needed.
              station.members = List.copyOf(newMembers);
              return true;
            }

            @Override
            public Future<Void> close() {
              leave(identity, station);
              return Future.succeededFuture();
            }
          });
    }

    @Override
    public Future<Endpoint> join(
        GroupIdentity identity,
        List<PeerAddress> members,
        PeerResolver resolver,
        Executor context,
        Receiver receiver) {
      // Members are found by id, so addresses are not needed.
      return join(identity, members, context, receiver);
    }

    private void leave(GroupIdentity identity, Station station) {
      if (stations.remove(identity, station)) {
        groupCounts.computeIfPresent(Node.of(identity), (node, n) -> n == 1 ? null : n - 1);
      }
      joined.remove(identity, station);
    }

    @Override
    public Future<Void> close() {
      joined.forEach(this::leave);
      return host == null ? Future.succeededFuture() : host.close();
    }
  }

  private void deliver(GroupIdentity from, Origin origin, String to, Message message) {
    GroupIdentity target = new GroupIdentity(from.clusterId(), from.groupId(), to);
    if (!stations.containsKey(from) || isCut(from.nodeId(), to)) {
      return;
    }
    Station station = stations.get(target);
    if (station != null) {
      station.context.execute(() -> station.receiver.receive(from.nodeId(), origin, message));
      return;
    }
    Host host = hosts.get(Node.of(target));
    if (host != null) {
      host.call(receiver -> receiver.unknownGroup(from.nodeId(), from.groupId(), origin, message));
    }
  }
}
