package io.vertxraft.impl.peer;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.spi.PeerAddress;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The member list that one member sends to another. It has the members as the log records them. If
 * the sender does not use all of those addresses, a second list has the ones that it does use.
 */
public final class PeerList {
  private static final String MEMBERS = "members";
  private static final String USABLE = "usableMembers";
  private static final String INDEX = "membersIndex";

  private PeerList() {}

  /**
   * Adds the list to an answer.
   *
   * @param index the log index of the sender's committed membership; 0 if it has none
   * @param locator gives a member the address that the sender uses, or returns null
   */
  public static JsonObject addTo(
      JsonObject answer, List<Member> members, long index, UnaryOperator<Member> locator) {
    List<Member> usable = members.stream().map(locator).filter(Objects::nonNull).toList();
    answer.put(MEMBERS, JsonLists.array(members, Member::toJson)).put(INDEX, index);
    return usable.equals(members)
        ? answer
        : answer.put(USABLE, JsonLists.array(usable, Member::toJson));
  }

  /**
   * Returns the node ids in an answer.
   *
   * @throws IllegalArgumentException if it holds no member list
   */
  public static List<String> ids(byte[] answer) {
    return read(answer, MEMBERS, json -> json.getString("nodeId"));
  }

  /**
   * Returns the addresses that the sender of an answer uses, without invalid ones.
   *
   * @throws IllegalArgumentException if it holds no member list
   */
  public static List<PeerAddress> addresses(byte[] answer) {
    return read(answer, USABLE, PeerList::address);
  }

  /** Returns the log index of the membership in an answer that {@link #addresses} has read. */
  public static long index(byte[] answer) {
    return new JsonObject(Buffer.buffer(answer)).getLong(INDEX, 0L);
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

  private static <T> List<T> read(byte[] answer, String key, Function<JsonObject, T> element) {
    try {
      JsonObject json = new JsonObject(Buffer.buffer(answer));
      return json.getJsonArray(json.containsKey(key) ? key : MEMBERS, new JsonArray()).stream()
          .map(member -> member instanceof JsonObject object ? element.apply(object) : null)
          .filter(Objects::nonNull)
          .toList();
    } catch (DecodeException | ClassCastException e) {
      throw new IllegalArgumentException("its status holds no list of members", e);
    }
  }
}
