package io.vertxraft.impl.memory;

import io.vertx.core.Future;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.PeerResolver;
import io.vertxraft.spi.Transport;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Connects nodes in one JVM without sockets. Messages are delivered in order on the receiver's
 * context. None is lost between members that have joined, unless their link is {@linkplain #cut
 * cut}. Thread-safe.
 */
public final class InMemoryNetwork {
  private final Map<GroupIdentity, Station> stations = new ConcurrentHashMap<>();
  private final Set<Link> cuts = ConcurrentHashMap.newKeySet();
  private final Set<String> isolated = ConcurrentHashMap.newKeySet();

  /** One direction between two nodes. */
  private record Link(String from, String to) {}

  /** Returns a transport for one node. */
  public Transport transport() {
    return new LocalTransport();
  }

  /**
   * Drops all further messages from one node to another, in all groups. Messages in the opposite
   * direction and messages already in flight still arrive.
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
  private record Station(Executor context, Transport.Receiver receiver) {}

  private final class LocalTransport implements Transport {
    private final Map<GroupIdentity, Station> joined = new ConcurrentHashMap<>();

    @Override
    public Future<Endpoint> join(
        GroupIdentity identity, List<PeerAddress> members, Executor context, Receiver receiver) {
      Station station = new Station(context, receiver);
      if (stations.putIfAbsent(identity, station) != null) {
        return Future.failedFuture(
            new IllegalStateException(identity + " has already joined this network"));
      }
      joined.put(identity, station);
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
      stations.remove(identity, station);
      joined.remove(identity, station);
    }

    @Override
    public Future<Void> close() {
      joined.forEach(this::leave);
      return Future.succeededFuture();
    }
  }

  private void deliver(GroupIdentity from, Origin origin, String to, Message message) {
    GroupIdentity target = new GroupIdentity(from.clusterId(), from.groupId(), to);
    Station station = stations.get(target);
    if (station != null && stations.containsKey(from) && !isCut(from.nodeId(), to)) {
      station.context().execute(() -> station.receiver().receive(from.nodeId(), origin, message));
    }
  }
}
