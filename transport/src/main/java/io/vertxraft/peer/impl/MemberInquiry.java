package io.vertxraft.peer.impl;

import io.vertxraft.impl.peer.PeerList;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.protocol.StatusRequest;
import java.util.List;

/**
 * Asks known members for their member lists. This is how a node with an outdated configuration
 * recognizes a newer member whose certificate does not state a role. It uses the ordinary status
 * request.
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
    try {
      return PeerList.ids(answer.json());
    } catch (IllegalArgumentException e) {
      throw new ProtocolException(e.getMessage(), e);
    }
  }
}
