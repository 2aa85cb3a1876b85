package io.vertxraft.runtime.host.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import java.util.Collection;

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

  public static Rejected full(String nodeId, int groupsMax) {
    return rejected(
        Rejected.Reason.HOST_FULL,
        format(
            "%s hosts groupsMax = %d groups: raise it or choose another node", nodeId, groupsMax));
  }

  public static Rejected unavailable(Collection<String> nodeIds) {
    return rejected(
        Rejected.Reason.NODE_UNAVAILABLE,
        format(
            "no answer from %s: start it or check its connectivity, and retry; decommission it if it is lost",
            String.join(", ", nodeIds)));
  }

  public static Rejected plainNode(String nodeId) {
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

  public static IllegalArgumentException unknownNode(String nodeId, Collection<String> known) {
    return new IllegalArgumentException(
        format(
            "the node '%s' is not among the known nodes %s: correct the id, or start that node",
            nodeId, known));
  }

  public static Rejected drained(String nodeId) {
    return rejected(
        Rejected.Reason.MEMBERSHIP_REFUSED,
        format(
            "%s is drained, and takes no new replicas: undrain it or choose another node", nodeId));
  }

  public static Rejected rebuilding() {
    return busy("the cluster's registry is being built");
  }

  public static Rejected lost(String groupId) {
    return rejected(
        Rejected.Reason.GROUP_EXISTS,
        format(
            "group '%s' is registered, but no node holds a replica of it: bring back the directory of one of its nodes, or free the id with a forced destruction",
            groupId));
  }

  public static Rejected duplicated(String groupId) {
    return rejected(
        Rejected.Reason.GROUP_EXISTS,
        format(
            "more than one group has the id '%s': choose the one to discard, and name one of its nodes in a forced destruction",
            groupId));
  }

  /** Returns the failure of a call that may have had an effect. */
  public static Unknown undecided(String effect, Throwable cause) {
    return new Unknown(
        Unknown.Reason.FORWARD_LOST,
        format("%s; repeat the call to find out (%s)", effect, cause.getMessage()),
        null);
  }

  /** Returns the refusal of a call that needs the registry's present format. */
  public static Rejected notFinalized() {
    return rejected(
        Rejected.Reason.VERSION_UNSUPPORTED,
        "the cluster's registry is missing or has an earlier format: upgrade all nodes, and run 'raftctl finalize-upgrade'. If a node is lost for good, run 'raftctl nodes rebuild-registry --lost NODE' instead");
  }

  /** Returns the refusal of a restore under an id that is in use. */
  public static Rejected existsBeforeRestore(String groupId) {
    return rejected(
        Rejected.Reason.GROUP_EXISTS,
        format("group '%s' exists: restore under another id, or destroy the group first", groupId));
  }
}
