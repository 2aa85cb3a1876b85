package io.vertxraft.tools.verification.host;

import io.vertxraft.protocol.Message;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Counts the messages that nodes send, and drops those that a test selects. */
public final class HostTraffic {
  /**
   * A message that a node sends.
   *
   * @param groupId null for a message between hosts
   * @param message null for a message between hosts
   * @param payload null for a message of a group
   */
  @SuppressWarnings("ArrayRecordComponent")
  public record Sent(String from, String to, String groupId, Message message, byte[] payload) {
    /** Returns whether this is a message between hosts whose bytes contain {@code text}. */
    public boolean mentions(String text) {
      return payload != null && new String(payload, StandardCharsets.ISO_8859_1).contains(text);
    }
  }

  private final List<Predicate<Sent>> filters = new ArrayList<>();
  private final Map<String, long[]> byGroup = new HashMap<>();
  private long groupMessages;
  private long hostMessages;
  private long hostBytes;

  HostTraffic() {}

  /**
   * Drops the messages that match. A filter that always returns false is an observer.
   *
   * @return removes the filter
   */
  public Runnable drop(Predicate<Sent> filter) {
    filters.add(filter);
    return () -> filters.remove(filter);
  }

  /** Returns the number of messages that all groups have sent. */
  public long groupMessages() {
    return groupMessages;
  }

  /** Returns the number of messages that one group has sent. */
  public long groupMessages(String groupId) {
    return byGroup.containsKey(groupId) ? byGroup.get(groupId)[0] : 0;
  }

  /** Returns the number of messages between hosts, such as pings. */
  public long hostMessages() {
    return hostMessages;
  }

  /** Returns the payload bytes of the messages between hosts. */
  public long hostBytes() {
    return hostBytes;
  }

  boolean passes(String from, String to, String groupId, Message message) {
    groupMessages++;
    byGroup.computeIfAbsent(groupId, id -> new long[1])[0]++;
    return filters.isEmpty() || passes(new Sent(from, to, groupId, message, null));
  }

  boolean passes(String from, String to, byte[] payload) {
    hostMessages++;
    hostBytes += payload.length;
    return filters.isEmpty() || passes(new Sent(from, to, null, null, payload));
  }

  private boolean passes(Sent sent) {
    return List.copyOf(filters).stream().noneMatch(filter -> filter.test(sent));
  }
}
