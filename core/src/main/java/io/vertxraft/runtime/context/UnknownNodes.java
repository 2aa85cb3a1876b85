package io.vertxraft.runtime.context;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.consensus.Quorum;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.SnapshotRequest;
import io.vertxraft.protocol.TimeoutNow;
import io.vertxraft.protocol.VoteRequest;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps a node that cannot be verified, because no address is known for its id, from acting as a
 * member. It may be a member of a copy. There are two exceptions, in which nobody else may be able
 * to tell this member of its group: it is the only voter that it knows, or it has started empty and
 * reaches no quorum of the nodes in its options. Confined to the node's context.
 */
final class UnknownNodes {
  /** So many polls in a row must lack a quorum before an empty member accepts any leader. */
  private static final int FAILED_POLLS_MAX = 10;

  private final RaftCore core;
  private final Set<String> reporters = new TreeSet<>();
  private int failedPolls;

  /** Whether the member has started empty, and has not had a leader with an address since. */
  private boolean isJoining;

  /** The last node that was ignored since this member had such a leader, or null. */
  private String ignored;

  UnknownNodes(RaftCore core) {
    this.core = core;
    this.isJoining = core.log().lastIndex() == 0;
  }

  /** Records that a peer has reported its membership in the current poll. */
  void reportedBy(String peer) {
    reporters.add(peer);
  }

  /**
   * Ends a poll.
   *
   * @param isLed whether this member has a leader with an address, whose log it receives
   */
  void pollEnded(boolean isLed) {
    reporters.add(core.nodeId());
    boolean isInformed = Quorum.reached(core.configuration(), reporters::contains);
    failedPolls = isInformed ? 0 : Math.min(failedPolls + 1, FAILED_POLLS_MAX);
    reporters.clear();
    if (isLed) {
      isJoining = false;
      ignored = null;
    }
  }

  /** Handles a message from such a node, and returns whether to accept it. */
  boolean accept(String from, Message message) {
    if (!isOfMember(message) || isOnlyVoter() || (isJoining && failedPolls == FAILED_POLLS_MAX)) {
      return true;
    }
    ignored = from;
    return false;
  }

  /** Adds the remedy to the reason why this member has no leader, if it ignores a possible one. */
  String explain(String reason) {
    return ignored == null
        ? reason
        : format(
            "%s. %2$s claims to be a member, but is ignored because no address of it is known: if it"
                + " was added to this group, list %2$s=HOST:PORT in the option members of %3$s, and restart that",
            reason, ignored, core.nodeId());
  }

  /** Other requests let a node learn that it waits to be added, or that it was removed. */
  private static boolean isOfMember(Message message) {
    return message instanceof AppendEntries
        || message instanceof Heartbeat
        || message instanceof InstallSnapshot
        || message instanceof VoteRequest
        || message instanceof TimeoutNow
        || message instanceof SnapshotRequest;
  }

  /** Such a quorum confirms nothing: the directory may be older than the other voters. */
  private boolean isOnlyVoter() {
    return core.configuration().voters().equals(Set.of(core.nodeId()));
  }
}
