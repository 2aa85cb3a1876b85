package io.vertxraft;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.options.OptionText;
import io.vertxraft.impl.witness.WitnessVoters;
import io.vertxraft.spi.GroupIdentity;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The id, peer address, election priority and role of a group member. Immutable. */
@DataObject
public class Member {
  private static final OptionReader READER = OptionReader.of(Member.class);

  private final String nodeId;
  private final String host;

  /** Default {@link #getPriority()}: {@value}. */
  public static final int DEFAULT_PRIORITY = 1;

  /** Highest {@link #getPriority()}: {@value}. */
  public static final int PRIORITY_MAX = 100;

  private final int port;
  private final int priority;
  private final boolean witness;

  /**
   * Creates a member with the default priority.
   *
   * @param nodeId 1 to 64 characters of {@code A-Z a-z 0-9 . _ -}
   * @param host the host name or IP address that peers connect to
   * @param port 1 to 65535
   * @throws IllegalArgumentException if an argument is invalid
   */
  public Member(String nodeId, String host, int port) {
    this(nodeId, host, port, DEFAULT_PRIORITY);
  }

  /**
   * Creates a member.
   *
   * @param nodeId 1 to 64 characters of {@code A-Z a-z 0-9 . _ -}
   * @param host the host name or IP address that peers connect to
   * @param port 1 to 65535
   * @param priority see {@link #getPriority()}
   * @throws IllegalArgumentException if an argument is invalid
   */
  public Member(String nodeId, String host, int port, int priority) {
    this(nodeId, host, port, priority, false);
  }

  private Member(String nodeId, String host, int port, int priority, boolean witness) {
    this.nodeId = GroupIdentity.requireId("nodeId", nodeId);
    if (host == null || host.isBlank()) {
      throw new IllegalArgumentException(format("host of member '%s' is missing", nodeId));
    }
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException(
          format("port %d of member '%s' is not within 1..65535", port, nodeId));
    }
    if (priority < 0 || priority > PRIORITY_MAX) {
      throw new IllegalArgumentException(
          format("priority %d of member '%s' is not within 0..%d", priority, nodeId, PRIORITY_MAX));
    }
    this.host = plainHost(nodeId, host);
    this.port = port;
    this.priority = priority;
    this.witness = witness;
  }

  /** Strips whitespace and IPv6 brackets, and rejects text that is more than a host. */
  private static String plainHost(String nodeId, String typed) {
    String host = typed.strip();
    if (host.startsWith("[") && host.endsWith("]")) {
      return host.substring(1, host.length() - 1);
    }
    if (!OptionText.isHost(host)) {
      throw new IllegalArgumentException(
          format(
              "host '%s' of member '%s' must be only a host name or an IP address", typed, nodeId));
    }
    return host;
  }

  /** Copies a member. */
  public Member(Member other) {
    this(other.nodeId, other.host, other.port, other.priority, other.witness);
  }

  /** Reads {@code nodeId}, {@code host}, {@code port}, {@code priority} and {@code witness}. */
  public Member(JsonObject json) {
    this(READER.read(json), DEFAULT_PRIORITY);
  }

  private Member(JsonObject json, int defaultPriority) {
    this(
        json.getString("nodeId"),
        json.getString("host"),
        json.getInteger("port", 0),
        json.getInteger("priority", defaultPriority),
        json.getBoolean("witness", false));
  }

  /**
   * Parses the command-line form {@code id=host:port}, with IPv6 addresses in brackets. A witness
   * is written {@code id=host:port/witness}.
   *
   * @throws IllegalArgumentException if the text does not have this form
   */
  public static Member parse(String text) {
    if (text.endsWith(OptionText.WITNESS)) {
      return parse(text.substring(0, text.length() - OptionText.WITNESS.length())).asWitness();
    }
    int equals = text.indexOf('=');
    int colon = text.lastIndexOf(':');
    if (equals < 1 || colon < equals + 2 || colon == text.length() - 1) {
      throw new IllegalArgumentException(
          format("member '%s' does not have the form id=host:port", text));
    }
    String host = text.substring(equals + 1, colon);
    if (host.startsWith("[") && host.endsWith("]")) {
      host = host.substring(1, host.length() - 1);
    }
    try {
      int port = Integer.parseInt(text.substring(colon + 1));
      return new Member(text.substring(0, equals), host, port);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(format("port of member '%s' is not a number", text), e);
    }
  }

  /** Returns the member's id, which is unique within the cluster. */
  public String getNodeId() {
    return nodeId;
  }

  /** Returns the host name or IP address. */
  public String getHost() {
    return host;
  }

  /** Returns the port for peer traffic. */
  public int getPort() {
    return port;
  }

  /**
   * Returns the election priority, which must be configured identically on every member. Before it
   * campaigns, a member waits one extra election timeout for each higher priority in the group. A
   * member with priority 0 votes, and leads only briefly, when a restarted peer needs its entries.
   */
  public int getPriority() {
    return priority;
  }

  /** Returns a copy with the given priority. */
  public Member withPriority(int newPriority) {
    return new Member(nodeId, host, port, newPriority, witness);
  }

  /**
   * Returns whether this member is a witness: it stores the log and votes, but has no state and
   * serves no requests. Its priority has no effect. See {@link StateMachine#witness()}.
   */
  public boolean isWitness() {
    return witness;
  }

  /** Returns a copy that is a {@linkplain #isWitness() witness}. */
  public Member asWitness() {
    return new Member(nodeId, host, port, priority, true);
  }

  /** Returns the JSON form that {@link #Member(JsonObject)} reads. */
  public JsonObject toJson() {
    JsonObject json =
        new JsonObject()
            .put("nodeId", nodeId)
            .put("host", host)
            .put("port", port)
            .put("priority", priority);
    return witness ? json.put("witness", true) : json;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Member that
        && nodeId.equals(that.nodeId)
        && host.equals(that.host)
        && port == that.port
        && priority == that.priority
        && witness == that.witness;
  }

  @Override
  public int hashCode() {
    return nodeId.hashCode();
  }

  /**
   * Validates a member list as a whole.
   *
   * @throws IllegalArgumentException if the list is invalid
   */
  static void validateAll(List<Member> members, String nodeId, String address) {
    if (members.isEmpty()) {
      throw new IllegalArgumentException("members is empty: list the group's initial members");
    }
    Set<String> ids = new LinkedHashSet<>();
    Set<String> addresses = new LinkedHashSet<>();
    for (Member member : members) {
      if (!ids.add(member.getNodeId())) {
        throw new IllegalArgumentException(
            format("members lists the id '%s' twice", member.getNodeId()));
      }
      String listed = member.getHost() + ":" + member.getPort();
      if (!addresses.add(listed)) {
        throw new IllegalArgumentException(format("members lists the address %s twice", listed));
      }
    }
    String objection =
        WitnessVoters.objection(
            members, Member::getNodeId, Member::isWitness, voter -> voter.priority > 0);
    if (objection != null) {
      throw new IllegalArgumentException("members is not valid: " + objection);
    }
    if (address != null) {
      parse(nodeId + "=" + address);
    } else if (!ids.contains(nodeId)) {
      throw new IllegalArgumentException(
          format(
              "nodeId '%s' is not among the members %s: correct nodeId or members, or set"
                  + " address if this node is joining the group",
              nodeId, ids));
    }
  }

  @Override
  public String toString() {
    return nodeId + "=" + host + ":" + port + (witness ? OptionText.WITNESS : "");
  }
}
