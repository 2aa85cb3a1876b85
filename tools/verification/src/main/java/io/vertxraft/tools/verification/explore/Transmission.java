package io.vertxraft.tools.verification.explore;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;

/**
 * A message between two {@link Node}s, with the origin that the transport attaches.
 *
 * @param message the message for the replica, or null
 * @param call the message for the host, or null
 */
record Transmission(String from, String to, Origin origin, Message message, HostCall call) {

  /** Returns the message with all its clock readings set to {@code instant}. */
  static Message stamped(Message message, long instant) {
    if (message instanceof Heartbeat beat) {
      return new Heartbeat(
          beat.term(),
          beat.commitIndex(),
          beat.commitTerm(),
          instant,
          beat.healIndex(),
          beat.leaseInUse(),
          beat.quiesceIndex(),
          beat.commitTermId(),
          beat.safeIndex());
    }
    return message instanceof HeartbeatReply reply
        ? new HeartbeatReply(
            reply.term(),
            instant,
            0,
            reply.damagedTerm(),
            reply.features(),
            0,
            reply.promiseNanos(),
            reply.protocolLevel())
        : message;
  }

  @Override
  public String toString() {
    return format(
        "%s:%d -> %s, group %d, %s",
        from, origin.incarnation(), to, origin.groupId(), message == null ? call : message);
  }
}
