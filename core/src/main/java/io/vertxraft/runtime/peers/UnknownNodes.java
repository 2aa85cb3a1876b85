package io.vertxraft.runtime.peers;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.SnapshotRequest;
import io.vertxraft.protocol.TimeoutNow;
import io.vertxraft.protocol.VoteRequest;
import java.util.function.Predicate;

/**
 * Keeps a node that cannot be verified, because no address is known for its id, from acting as a
 * member. It may belong to a copy or to another deployment, however long the known nodes are
 * silent. Confined to the node's context.
 */
final class UnknownNodes {
  /** A member with a leader forgets an ignored node after so many polls without its messages. */
  private static final int QUIET_POLLS_MAX = 10;

  private final String self;

  /** The last node that was ignored, or null. */
  private String ignored;

  private int quietPolls;

  UnknownNodes(String self) {
    this.self = self;
  }

  /**
   * Ends a poll.
   *
   * @param isLed whether this member has a leader with an address, which may be itself
   */
  void pollEnded(boolean isLed, Predicate<String> hasAddress) {
    if (ignored != null
        && (hasAddress.test(ignored) || (isLed && ++quietPolls > QUIET_POLLS_MAX))) {
      ignored = null;
    }
  }

  /** Handles a message from such a node, and returns whether to accept it. */
  boolean accept(String from, Message message) {
    if (!isOfMember(message)) {
      return true;
    }
    ignored = from;
    quietPolls = 0;
    return false;
  }

  /** Returns which possible leader this member ignores, with the remedy; or null. */
  String advice() {
    return ignored == null
        ? null
        : format(
            "%s claims to be a member, but is ignored because no address of it is known: if it"
                + " belongs to this group, list %1$s=HOST:PORT in the option members of %s, and restart that",
            ignored, self);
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
}
