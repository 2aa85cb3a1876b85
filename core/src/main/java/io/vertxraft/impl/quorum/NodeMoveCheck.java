package io.vertxraft.impl.quorum;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.HostStatus;
import io.vertxraft.Member;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.spi.GroupIdentity;
import java.util.List;

/** Decides whether a node may be moved, for a host and for the dry run of its console. */
public final class NodeMoveCheck {
  private NodeMoveCheck() {}

  /**
   * Returns the node with its new address.
   *
   * @param status that of the host that is asked for the move
   * @throws IllegalArgumentException if the id or the address is malformed
   * @throws Rejected if the node may not be moved
   */
  public static Member target(HostStatus status, String nodeId, String address) {
    Member target = Member.parse(GroupIdentity.requireId("nodeId", nodeId) + "=" + address);
    String to = MembershipEntry.Member.address(target.getHost(), target.getPort());
    List<String> ids = status.nodes().stream().map(NodeInfo::nodeId).toList();
    if (!ids.contains(nodeId)) {
      throw refused(
          format(
              "cannot move %s: not among the nodes %s; correct the id",
              nodeId, String.join(", ", ids)));
    }
    if (nodeId.equals(status.nodeId())) {
      throw refused(format("%s cannot move itself: ask another node", nodeId));
    }
    for (NodeInfo node : status.nodes()) {
      boolean isThere = node.address().equalsIgnoreCase(to);
      if (isThere && !node.nodeId().equals(nodeId)) {
        throw refused(
            format(
                "%s is the address of %s: choose another for %s, or move %s first",
                to, node.nodeId(), nodeId, node.nodeId()));
      }
      if (!isThere && node.nodeId().equals(nodeId) && node.up()) {
        throw refused(format("%s is up at %s: stop it first", nodeId, node.address()));
      }
    }
    return target;
  }

  private static Rejected refused(String why) {
    return new Rejected(Rejected.Reason.MEMBERSHIP_REFUSED, why, null);
  }
}
