package io.vertxraft.runtime.host.routing;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.client.MemberList;
import io.vertxraft.impl.client.Replies;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.replica.HostAccess;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.replica.ReplicaTable;
import io.vertxraft.runtime.host.wire.GroupRef;
import io.vertxraft.runtime.host.wire.ReplicaMessages.Location;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.HostChannel;
import io.vertxraft.spi.RaftScheduler;

/**
 * Serves single attempts of client requests for any group: through the local replica if it can, and
 * otherwise through a node that has one. Confined to the host's context, except for {@link #serve}.
 */
public final class GroupRouter {
  /** The reason with which a host rejects a relayed request for a group that it does not hold. */
  private static final String NO_REPLICA = "NO_REPLICA";

  private static final String LOCAL = Consistency.LOCAL.toString();

  private final HostParts parts;
  private final RaftScheduler scheduler;
  private final GroupLocator locator;
  private final RequestRelay relay;

  public GroupRouter(HostParts parts) {
    this.parts = parts;
    this.scheduler = parts.scheduler();
    this.locator = new GroupLocator(parts);
    this.relay = new RequestRelay(parts, this::serveRelayed);
  }

  /** Returns this host's answer to another one's lookup. */
  public Future<Location> describe(GroupRef group) {
    return Future.succeededFuture(locator.describe(group));
  }

  /**
   * Returns the nodes that hold a group, from the cache or by asking the other hosts.
   *
   * @return fails with {@code GROUP_NOT_FOUND} if every host has answered, {@code GROUP_DESTROYED}
   *     if one has a tombstone and none a replica, and otherwise with {@code NOT_LEADER}
   */
  public Future<GroupRoute> locate(String groupId) {
    return locator.locate(groupId, 0);
  }

  /** Drops a route that has proved stale, so that the next lookup asks the other hosts. */
  public void forget(String groupId) {
    locator.forget(groupId);
  }

  public Future<Void> close() {
    relay.close();
    return Future.succeededFuture();
  }

  /** See {@link io.vertxraft.RaftHost#serve}; may be called on any thread. */
  public Future<ClientReply> serve(String groupId, ClientRequest request) {
    NodeRuntime node = localNode(groupId, request);
    if (node != null) {
      return node.serve(request)
          .compose(
              reply ->
                  isWorthRelaying(reply)
                      ? serveElsewhere(groupId, request, reply)
                      : Future.succeededFuture(reply));
    }
    if (groupId.equals(HostChannel.NO_GROUP) && request.kind() == ClientRequest.Kind.MEMBERS) {
      return now(Replies.ok(null, new MemberList(0, parts.nodes().confirmed()).encode()));
    }
    try {
      HostAccess.requireGroupId(groupId);
    } catch (IllegalArgumentException e) {
      return now(
          Replies.failed(
              null, new Rejected(Rejected.Reason.GROUP_NOT_FOUND, e.getMessage(), null)));
    }
    return serveElsewhere(groupId, request, null);
  }

  private Future<ClientReply> now(ClientReply reply) {
    return CallerFutures.bind(scheduler, Future.succeededFuture(reply));
  }

  private NodeRuntime localNode(String groupId, ClientRequest request) {
    Replica replica = parts.replicas().get(groupId);
    if (replica == null
        || groupId.equals(Roster.REGISTRY)
        || !GroupLocator.matches(replica.view().identity(), request.group())) {
      return null;
    }
    return request.kind() == ClientRequest.Kind.READ && !LOCAL.equals(request.consistency())
        ? HostAccess.currentNode(replica, parts.nodeId())
        : HostAccess.servingNode(replica, parts.nodeId());
  }

  /** A request that has used up its time is left to the client. */
  private static boolean isWorthRelaying(ClientReply reply) {
    return reply.outcome() == ClientReply.Outcome.REJECTED
        && reply.isMemberUnavailable()
        && !reply.reason().equals(Rejected.Reason.TIMEOUT.name());
  }

  /**
   * Relays a request.
   *
   * @param local the local replica's rejection, or null if there is no replica that serves
   */
  private Future<ClientReply> serveElsewhere(
      String groupId, ClientRequest request, ClientReply local) {
    return CallerFutures.onContext(
        scheduler,
        () ->
            route(groupId, request, local)
                .compose(
                    first ->
                        isMisrouted(first)
                            ? route(groupId, request, local)
                            : Future.succeededFuture(first))
                .map(last -> isMisrouted(last) ? ClientReply.refused(last.message()) : last));
  }

  private static boolean isMisrouted(ClientReply reply) {
    return reply.reason().equals(NO_REPLICA);
  }

  private Future<ClientReply> route(String groupId, ClientRequest request, ClientReply local) {
    parts.replicas().need(groupId, ReplicaTable.Need.CALL);
    return locator
        .locate(groupId, request.group())
        .compose(
            route -> forward(groupId, request, route, local),
            cause -> Future.succeededFuture(Replies.failed(null, cause)));
  }

  private Future<ClientReply> forward(
      String groupId, ClientRequest request, GroupRoute route, ClientReply local) {
    for (String nodeId : route.nodes()) {
      PeerHost peer = parts.liveness().peer(nodeId);
      if (peer != null && peer.isUp()) {
        return relay.send(peer, groupId, request).onSuccess(reply -> learn(groupId, nodeId, reply));
      }
    }
    locator.forget(groupId);
    return Future.succeededFuture(
        local != null
            ? local
            : misrouted(
                format(
                    "%s can reach no running replica of group '%s': check %s",
                    parts.nodeId(), groupId, String.join(", ", route.nodes()))));
  }

  private void learn(String groupId, String nodeId, ClientReply reply) {
    if (isMisrouted(reply) || reply.reason().equals(Rejected.Reason.GROUP_DESTROYED.name())) {
      locator.forget(groupId);
    } else if (reply.isMemberUnavailable()) {
      locator.failed(groupId, nodeId, reply.leaderId());
    } else {
      locator.served(groupId, reply.leaderId());
    }
  }

  /** Serves another host's request, which is never relayed again. */
  private Future<ClientReply> serveRelayed(String groupId, ClientRequest request) {
    NodeRuntime node = localNode(groupId, request);
    if (node != null) {
      return node.serve(request);
    }
    parts.replicas().need(groupId, ReplicaTable.Need.CALL);
    Replica replica = parts.replicas().get(groupId);
    String text = format("%s has no running replica of group '%s'", parts.nodeId(), groupId);
    boolean isHeld =
        replica != null && GroupLocator.matches(replica.view().identity(), request.group());
    return Future.succeededFuture(isHeld ? ClientReply.refused(text) : misrouted(text));
  }

  private static ClientReply misrouted(String message) {
    return new ClientReply(
        ClientReply.Outcome.REJECTED, NO_REPLICA, message, null, 0, 0, Buffer.buffer(0));
  }
}
