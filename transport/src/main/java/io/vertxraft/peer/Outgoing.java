package io.vertxraft.peer;

import io.vertxraft.peer.impl.MessageSizes;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;

/**
 * A message that is queued for sending.
 *
 * @param groupId the group that it belongs to; null for a message of the host
 * @param origin the sender's group identity and incarnation
 * @param message the message of a group, or null
 * @param bytesMax an upper bound of its size on the wire
 * @param hostPayload the message of the host, or null
 */
public record Outgoing(
    String groupId, Origin origin, Message message, long bytesMax, byte[] hostPayload) {
  /** Creates a message of a group. */
  public Outgoing(String groupId, Origin origin, Message message, long bytesMax) {
    this(groupId, origin, message, bytesMax, null);
  }

  /** Creates a message without an origin. */
  public Outgoing(String groupId, Message message, long bytesMax) {
    this(groupId, Origin.NONE, message, bytesMax);
  }

  /** Creates a message of the host. */
  public static Outgoing ofHost(byte[] payload) {
    return new Outgoing(null, Origin.NONE, null, MessageSizes.bytesMax(payload), payload);
  }
}
