package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.PeerResolver;
import io.vertxraft.spi.Transport;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;

/** A group that this node has joined: its members, and the inbox of its context. */
public final class JoinedGroup {
  private final GroupIdentity identity;
  private final PeerAddress self;
  private final List<PeerAddress> listed;
  private final PeerResolver resolver;
  private final Transport.Receiver receiver;
  private final TransportCounters counters;
  private final Inbox inbox;

  /** The addresses of the members, each member's most likely one first. */
  private volatile List<PeerAddress> members;

  private volatile Set<String> peerIds;

  /** The group identity and incarnation that this member sends with its messages. */
  private volatile Origin origin = Origin.NONE;

  public JoinedGroup(
      GroupIdentity identity,
      List<PeerAddress> members,
      PeerResolver resolver,
      Executor context,
      Transport.Receiver receiver,
      InboundBudget budget,
      TransportCounters counters) {
    this.identity = identity;
    this.listed = List.copyOf(members);
    Map<String, PeerAddress> byId = new LinkedHashMap<>();
    for (PeerAddress member : listed) {
      if (byId.put(member.nodeId(), member) != null) {
        throw new IllegalArgumentException(
            format(
                "member '%s' of group '%s' is listed twice", member.nodeId(), identity.groupId()));
      }
    }
    this.self = byId.get(identity.nodeId());
    if (self == null) {
      throw new IllegalArgumentException(
          format(
              "node '%s' is not among the members %s of group '%s'",
              identity.nodeId(), byId.keySet(), identity.groupId()));
    }
    members(listed);
    this.resolver = resolver;
    this.receiver = receiver;
    this.counters = counters;
    this.inbox = new Inbox(identity, context, budget, counters);
  }

  public GroupIdentity identity() {
    return identity;
  }

  public Origin origin() {
    return origin;
  }

  /** Sets the origin. Called by the {@link GroupRegistry} only, which counts the identities. */
  void announce(Origin newOrigin) {
    origin = newOrigin;
  }

  public PeerAddress self() {
    return self;
  }

  /** Returns the peer resolver, or null. */
  PeerResolver resolver() {
    return resolver;
  }

  /** Returns the members as they were listed when the group was joined. */
  List<PeerAddress> listed() {
    return listed;
  }

  /** Returns the addresses of the members, of which each may have several. */
  List<PeerAddress> members() {
    return members;
  }

  /** Replaces the members. Called by the {@link GroupRegistry} only, which indexes them. */
  void members(List<PeerAddress> newMembers) {
    Set<String> ids = new HashSet<>();
    newMembers.forEach(member -> ids.add(member.nodeId()));
    ids.remove(identity.nodeId());
    members = List.copyOf(newMembers);
    peerIds = Set.copyOf(ids);
  }

  /** Returns whether this group lists an address, and permits connections to it. */
  boolean mayDial(PeerAddress address) {
    return members.contains(address) && receiver.mayDial(address);
  }

  /** Returns the ids of the other members. */
  Set<String> peerIds() {
    return peerIds;
  }

  /** Returns whether {@code nodeId} is another member of this group. */
  public boolean hasPeer(String nodeId) {
    return peerIds.contains(nodeId);
  }

  /**
   * Queues a message for the group's context. Drops it if the inbox is full or the context rejects
   * tasks. Any thread; never throws.
   */
  void deliver(String from, Origin sender, Message message, long bytes) {
    deliver(from, sender, message, bytes, false);
  }

  /**
   * Queues a message.
   *
   * @param withOthers whether it may wait to share a wake-up with other groups' messages
   */
  void deliver(String from, Origin sender, Message message, long bytes, boolean withOthers) {
    inbox.offer(
        bytes,
        () -> {
          counters.countReceived(message);
          receiver.receive(from, sender, message);
        },
        withOthers);
  }

  /**
   * Reports an exit behind the member's last messages, which would otherwise revive it. Any thread.
   */
  void gone(String member) {
    inbox.offer(0, () -> receiver.gone(member));
  }

  /** Forwards a client's request to the group. Any thread. */
  public Future<ClientReply> serve(ClientRequest request) {
    return hasLeft()
        ? Future.succeededFuture(
            ClientReply.refused(format("this node has left group '%s'", identity.groupId())))
        : receiver.serve(request);
  }

  /**
   * Stops the delivery, and runs {@code done} once the receiver is not running. Does not depend on
   * the group's context running its tasks. Any thread; may be called repeatedly.
   */
  public void leave(Runnable done) {
    inbox.close(done);
  }

  public boolean hasLeft() {
    return inbox.isClosed();
  }
}
