package io.vertxraft.tools.verification.host;

import io.vertx.core.Future;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.HostEndpoint;
import io.vertxraft.spi.HostReceiver;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.Transport;
import java.util.List;
import java.util.concurrent.Executor;

/** Shows a node's messages to the oracles and to the {@link HostTraffic}. */
final class ObservedTransport implements Transport {
  private final Transport transport;
  private final SimHost host;
  private final HostTraffic traffic;
  private final HostOracles oracles;

  ObservedTransport(Transport transport, SimHost host, HostTraffic traffic, HostOracles oracles) {
    this.transport = transport;
    this.host = host;
    this.traffic = traffic;
    this.oracles = oracles;
  }

  @Override
  public Future<Endpoint> join(
      GroupIdentity identity, List<PeerAddress> members, Executor context, Receiver receiver) {
    return transport
        .join(identity, members, context, receiver)
        .map(endpoint -> new GroupTap(identity.groupId(), endpoint));
  }

  @Override
  public Future<HostEndpoint> joinHost(
      String clusterId,
      String nodeId,
      List<PeerAddress> nodes,
      Executor context,
      HostReceiver receiver) {
    return transport.joinHost(clusterId, nodeId, nodes, context, receiver).map(HostTap::new);
  }

  @Override
  public Future<Void> close() {
    return transport.close();
  }

  private final class GroupTap implements Endpoint {
    private final String groupId;
    private final Endpoint endpoint;

    GroupTap(String groupId, Endpoint endpoint) {
      this.groupId = groupId;
      this.endpoint = endpoint;
    }

    @Override
    public void send(String to, Message message) {
      oracles.sent(host.replica(groupId), to, message);
      if (traffic.passes(host.nodeId(), to, groupId, message)) {
        endpoint.send(to, message);
      }
    }

    @Override
    public boolean announce(Origin origin) {
      host.announced(groupId, origin.incarnation());
      return endpoint.announce(origin);
    }

    @Override
    public boolean members(List<PeerAddress> members) {
      return endpoint.members(members);
    }

    @Override
    public long redialNanos() {
      return endpoint.redialNanos();
    }

    @Override
    public Future<Void> close() {
      host.left(groupId);
      return endpoint.close();
    }
  }

  private final class HostTap implements HostEndpoint {
    private final HostEndpoint endpoint;

    HostTap(HostEndpoint endpoint) {
      this.endpoint = endpoint;
    }

    @Override
    public void send(String node, byte[] payload) {
      if (traffic.passes(host.nodeId(), node, payload)) {
        endpoint.send(node, payload);
      }
    }

    @Override
    public boolean isOlder(String node) {
      return endpoint.isOlder(node);
    }

    @Override
    public boolean mayBePartitioned(String node) {
      return endpoint.mayBePartitioned(node);
    }

    @Override
    public void nodes(List<PeerAddress> nodes) {
      endpoint.nodes(nodes);
    }

    @Override
    public String trouble(String node) {
      return endpoint.trouble(node);
    }

    @Override
    public String ignoredCaller(String node) {
      return endpoint.ignoredCaller(node);
    }

    @Override
    public Future<Void> close() {
      return endpoint.close();
    }
  }
}
