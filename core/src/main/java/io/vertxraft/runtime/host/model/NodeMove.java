package io.vertxraft.runtime.host.model;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.protocol.MembershipEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The address that an operator has stated for a node. It replaces only the listed former addresses,
 * so an option with any other address wins, and so does the address of a copy.
 *
 * @param target the node's id and new address
 * @param former its earlier addresses as {@code host:port}, oldest first
 * @param version higher than that of each move that this one supersedes
 */
public record NodeMove(Member target, List<String> former, long version) {
  private static final int FORMER_MAX = 32;

  /** Concurrent moves have the same version, and all hosts must keep the same one. */
  private static final Comparator<NodeMove> ORDER =
      Comparator.comparingLong(NodeMove::version)
          .thenComparing(move -> address(move.target))
          .thenComparing(move -> move.former.toString());

  public NodeMove {
    former = List.copyOf(former.subList(Math.max(0, former.size() - FORMER_MAX), former.size()));
  }

  /** Returns the move that supersedes the given ones, and replaces all their addresses. */
  public static NodeMove after(List<NodeMove> earlier, Member target) {
    Set<String> former = new LinkedHashSet<>();
    earlier.forEach(move -> former.addAll(move.former));
    for (NodeMove move : earlier) {
      // The addresses in use go last, so that the limit never drops them.
      former.remove(address(move.target));
      former.add(address(move.target));
    }
    former.remove(address(target));
    long version = earlier.stream().mapToLong(NodeMove::version).max().orElse(0);
    return new NodeMove(target, new ArrayList<>(former), version + 1);
  }

  /** Returns a node's address as {@code host:port}. */
  public static String address(Member node) {
    return MembershipEntry.Member.address(node.getHost(), node.getPort());
  }

  public String nodeId() {
    return target.getNodeId();
  }

  public boolean supersedes(NodeMove other) {
    return ORDER.compare(this, other) > 0;
  }

  /** Returns whether the node has one of the former addresses. */
  public boolean retires(Member node) {
    return former.contains(address(node));
  }

  /** Returns whether the node has a former address or the new one. */
  public boolean appliesTo(Member node) {
    return retires(node) || address(node).equals(address(target));
  }

  public static NodeMove fromJson(JsonObject json) {
    return new NodeMove(
        Member.parse(json.getString("node")),
        JsonLists.strings(json.getJsonArray("former")),
        json.getLong("version"));
  }

  public JsonObject toJson() {
    return JsonObject.of(
        "node", target.toString(), "former", new JsonArray(former), "version", version);
  }
}
