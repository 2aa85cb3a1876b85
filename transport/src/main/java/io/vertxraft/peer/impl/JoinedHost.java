package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.HostReceiver;
import io.vertxraft.spi.PeerAddress;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * The host that has joined a transport. Its three kinds of input have separate inboxes, so that
 * neither bulk data nor a burst for unknown groups displaces or long delays a ping. Thread-safe.
 */
public final class JoinedHost {
  /** Takes the place of a group id in the identity that names the node in logs. */
  private static final String NAME = "host";

  private final GroupIdentity identity;
  private final PeerAddress self;
  private final HostReceiver receiver;
  private final TransportCounters counters;
  private final Inbox control;
  private final Inbox bulk;
  private final Inbox unknown;

  /**
   * Creates a host.
   *
   * @param groupsBudget shared with the groups
   * @throws IllegalArgumentException if an id is invalid, or the node is not listed
   */
  public JoinedHost(
      String clusterId,
      String nodeId,
      List<PeerAddress> nodes,
      Executor context,
      HostReceiver receiver,
      InboundBudget groupsBudget,
      TransportCounters counters) {
    this.identity = new GroupIdentity(clusterId, NAME, nodeId);
    this.self =
        nodes.stream()
            .filter(node -> node.nodeId().equals(nodeId))
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        format("node '%s' is not among the nodes %s: add it", nodeId, nodes)));
    this.receiver = receiver;
    this.counters = counters;
    InboundBudget own = new InboundBudget(SendQueue.HOST_BYTES_MAX);
    this.control = new Inbox(identity, context, own, counters);
    this.bulk = new Inbox(identity, context, groupsBudget, counters);
    this.unknown = new Inbox(identity, context, groupsBudget, counters);
  }

  public GroupIdentity identity() {
    return identity;
  }

  public PeerAddress self() {
    return self;
  }

  HostReceiver receiver() {
    return receiver;
  }

  void deliver(String from, StreamKind kind, byte[] payload) {
    Inbox inbox = kind == StreamKind.CONTROL ? control : bulk;
    inbox.offer(
        MessageSizes.bytesMax(payload),
        () -> {
          counters.countReceived(null);
          receiver.receive(from, payload);
        });
  }

  void unknownGroup(String from, String groupId, Origin origin, Message message) {
    unknown.offer(
        MessageSizes.bytesMax(message),
        () -> receiver.unknownGroup(from, groupId, origin, message));
  }

  /** Reports an exit behind the node's last messages, which would otherwise revive it. */
  void gone(String nodeId) {
    control.offer(0, () -> receiver.gone(nodeId));
  }

  /** Stops the delivery, and runs {@code done} once the receiver is not running. */
  public void leave(Runnable done) {
    control.close(() -> bulk.close(() -> unknown.close(done)));
  }

  public boolean hasLeft() {
    return control.isClosed();
  }
}
