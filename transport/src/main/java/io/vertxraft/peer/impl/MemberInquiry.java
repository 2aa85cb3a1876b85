package io.vertxraft.peer.impl;

import io.vertxraft.impl.peer.PeerList;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.protocol.StatusRequest;
import io.vertxraft.spi.PeerAddress;
import java.util.List;
import java.util.function.Function;

/**
 * Asks known members for their member lists. This is how a node with an outdated configuration
 * recognizes a newer member whose certificate does not state a role, and how a member that has lost
 * its disk finds the members to which it must announce its address. The {@link IdGuard} asks in the
 * same way whether a member still answers. It uses the ordinary status request.
 */
final class MemberInquiry {
  /** The request ids of the runtime are never negative. */
  private static final long REQUEST_ID = -0x4d454d42L;

  static final StatusRequest REQUEST = new StatusRequest(REQUEST_ID, true);

  private MemberInquiry() {}

  /** Returns whether a message answers {@link #REQUEST}. */
  static boolean isAnswer(Message message) {
    return message instanceof StatusReply reply && reply.requestId() == REQUEST_ID;
  }

  /**
   * Returns the node ids in an answer.
   *
   * @throws ProtocolException if it holds no member list
   */
  static List<String> memberIds(StatusReply answer) {
    return read(answer, PeerList::ids);
  }

  /**
   * Returns the addresses that the sender of an answer uses.
   *
   * @throws ProtocolException if it holds no member list
   */
  static List<PeerAddress> addresses(StatusReply answer) {
    return read(answer, PeerList::addresses);
  }

  private static <T> List<T> read(StatusReply answer, Function<byte[], List<T>> reader) {
    try {
      return reader.apply(answer.json());
    } catch (IllegalArgumentException e) {
      throw new ProtocolException(e.getMessage(), e);
    }
  }
}
