package io.vertxraft.impl.client;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Member;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.PeerAddress;
import java.util.List;

/**
 * The answer to {@link ClientRequest.Kind#MEMBERS}, which describes the encoding.
 *
 * @param version orders the lists of one group
 * @param members voters and learners
 */
public record MemberList(long version, List<Member> members) {
  /** Several times the size of the largest group: a client connects to every listed member. */
  private static final int MEMBERS_MAX = 256;

  /** Returns the body of the answer. */
  public Buffer encode() {
    Buffer body = Buffer.buffer().appendLong(version);
    members.forEach(member -> body.appendString(address(member) + "\n"));
    return body;
  }

  /**
   * Decodes the body of an answer.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  static MemberList decode(Buffer body) {
    return decode(body, MEMBERS_MAX);
  }

  static MemberList decode(Buffer body, int membersMax) {
    List<String> lines =
        body.length() < Long.BYTES
            ? List.of()
            : body.getString(Long.BYTES, body.length(), "UTF-8").lines().toList();
    if (lines.isEmpty() || lines.size() > membersMax) {
      throw new IllegalArgumentException(
          format("the list has %d members; expected 1 to %d", lines.size(), membersMax));
    }
    return new MemberList(body.getLong(0), lines.stream().map(Member::parse).toList());
  }

  List<PeerAddress> addresses() {
    return members.stream().map(MemberList::address).toList();
  }

  private static PeerAddress address(Member member) {
    return new PeerAddress(member.getNodeId(), member.getHost(), member.getPort());
  }
}
