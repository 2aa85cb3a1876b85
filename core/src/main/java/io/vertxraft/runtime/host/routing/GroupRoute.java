package io.vertxraft.runtime.host.routing;

import java.util.ArrayList;
import java.util.List;

/**
 * Where a group was last seen. It is a hint: the nodes may have changed since.
 *
 * @param identity the group's identity, or 0 if the node that answered did not know it
 * @param leaderId the leader, or null if none was known
 * @param nodes the nodes that hold a replica, the most promising first; never empty
 */
public record GroupRoute(long identity, String leaderId, List<String> nodes) {
  /** Copies the nodes. */
  public GroupRoute {
    nodes = List.copyOf(nodes);
  }

  /** Returns the route with a leader, which comes first. */
  GroupRoute ledBy(String nodeId) {
    if (nodeId.equals(leaderId) && nodes.indexOf(nodeId) == 0) {
      return this;
    }
    List<String> ordered = new ArrayList<>(nodes);
    ordered.remove(nodeId);
    ordered.add(0, nodeId);
    return new GroupRoute(identity, nodeId, ordered);
  }

  /** Returns the route with one of its nodes last. */
  GroupRoute avoiding(String nodeId) {
    List<String> ordered = new ArrayList<>(nodes);
    if (ordered.remove(nodeId)) {
      ordered.add(nodeId);
    }
    return new GroupRoute(identity, nodeId.equals(leaderId) ? null : leaderId, ordered);
  }
}
