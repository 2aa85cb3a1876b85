package io.vertxraft.peer;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.protocol.StatusRequest;
import io.vertxraft.spi.PeerAddress;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * Asks known members for their member lists. This is how a node with an outdated configuration
 * recognizes a newer member whose certificate does not state a role, and how a member that has lost
 * its disk finds the members to which it must announce its address. It uses the ordinary status
 * request, which members of earlier versions answer too.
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
    return members(answer, json -> json.getString("nodeId"));
  }

  /**
   * Returns the addresses in an answer, without invalid ones.
   *
   * @throws ProtocolException if it holds no member list
   */
  static List<PeerAddress> addresses(StatusReply answer) {
    return members(answer, MemberInquiry::address);
  }

  private static PeerAddress address(JsonObject json) {
    try {
      Member member =
          new Member(
              json.getString("nodeId", ""), json.getString("host", ""), json.getInteger("port", 0));
      return new PeerAddress(member.getNodeId(), member.getHost(), member.getPort());
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  private static <T> List<T> members(StatusReply answer, Function<JsonObject, T> read) {
    try {
      return new JsonObject(Buffer.buffer(answer.json()))
          .getJsonArray("members", new JsonArray()).stream()
              .map(member -> member instanceof JsonObject json ? read.apply(json) : null)
              .filter(Objects::nonNull)
              .toList();
    } catch (DecodeException | ClassCastException e) {
      throw new ProtocolException("its status holds no list of members", e);
    }
  }
}
