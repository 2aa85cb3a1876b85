package io.vertxraft.runtime.host.replica;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftException.Rejected;
import java.util.Collection;
import java.util.List;

/** The failures of creating, moving and destroying groups. */
public final class LifecycleErrors {
  private LifecycleErrors() {}

  public static Rejected rejected(Rejected.Reason reason, String message) {
    return new Rejected(reason, message, null);
  }

  public static boolean is(Throwable cause, Rejected.Reason reason) {
    return cause instanceof Rejected rejected && rejected.reason() == reason;
  }

  public static Rejected busy(String condition) {
    return rejected(Rejected.Reason.MEMBERSHIP_BUSY, condition + ": retry when that has ended");
  }

  public static Rejected occupied(String nodeId, String groupId) {
    return busy(format("%s is creating or deleting a replica of '%s'", nodeId, groupId));
  }

  public static Rejected unfinished(String nodeId, String groupId, List<String> founders) {
    return rejected(
        Rejected.Reason.MEMBERSHIP_BUSY,
        format(
            "%s holds an unfinished creation of group '%s': start its initial members %s, or destroy the"
                + " group",
            nodeId, groupId, founders));
  }

  public static Rejected leftBehind(String nodeId, String groupId) {
    return rejected(
        Rejected.Reason.GROUP_EXISTS,
        format(
            "%s holds a replica of group '%s' from before its forced recovery: stop that replica"
                + " and retry, which deletes its data, or choose another node",
            nodeId, groupId));
  }

  public static Rejected formerGroupIsLed(String nodeId, String groupId) {
    return rejected(
        Rejected.Reason.GROUP_EXISTS,
        format(
            "%s holds a replica of group '%s' from before its forced recovery, and that group still"
                + " has a leader: decide which group to keep, and stop all replicas of the other",
            nodeId, groupId));
  }

  static Rejected full(String nodeId, int groupsMax) {
    return rejected(
        Rejected.Reason.HOST_FULL,
        format(
            "%s hosts groupsMax = %d groups: raise it or choose another node", nodeId, groupsMax));
  }

  static Rejected unavailable(Collection<String> nodeIds) {
    return rejected(
        Rejected.Reason.NODE_UNAVAILABLE,
        format(
            "no answer from %s: start it or check its connectivity, and retry; decommission it if it is lost",
            String.join(", ", nodeIds)));
  }

  public static Rejected older(String nodeId) {
    return rejected(
        Rejected.Reason.VERSION_UNSUPPORTED,
        format("%s does not run a RaftHost: upgrade it first", nodeId));
  }

  public static Rejected notFound(String groupId) {
    return rejected(
        Rejected.Reason.GROUP_NOT_FOUND,
        format("no node holds a group '%s': check the id, or create the group", groupId));
  }

  public static Rejected noReplica(String nodeId, String groupId) {
    return rejected(
        Rejected.Reason.GROUP_NOT_FOUND,
        format("%s has no replica of group '%s': call a node that has one", nodeId, groupId));
  }

  public static Rejected notLeader(String nodeId, String groupId) {
    return rejected(
        Rejected.Reason.NOT_LEADER, format("%s does not lead group '%s': retry", nodeId, groupId));
  }

  public static Rejected closed(String nodeId) {
    return rejected(Rejected.Reason.SHUTTING_DOWN, nodeId + " is closed: call another node");
  }

  static IllegalArgumentException unknownNode(String nodeId, Collection<String> known) {
    return new IllegalArgumentException(
        format(
            "the node '%s' is not among the known nodes %s: correct the id, or start that node",
            nodeId, known));
  }
}
