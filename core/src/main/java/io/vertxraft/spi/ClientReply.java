package io.vertxraft.spi;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import java.util.Set;

/**
 * A member's reply to a client request.
 *
 * @param outcome the outcome of the request
 * @param reason the name of the failure reason; empty on success
 * @param message a human-readable description of the failure. On success it is empty, or holds
 *     timings for tracing, which a channel should pass on
 * @param leaderId the leader known to the member, or null
 * @param term the term of the command's entry, if known for an {@link Outcome#UNKNOWN} outcome;
 *     otherwise 0
 * @param index the index of that entry. For a rejection, {@link
 *     io.vertxraft.RaftException.Rejected#backlogMs}; otherwise 0
 * @param body the result; empty on failure
 * @param group the random identity of the member's group; 0 if unknown
 */
public record ClientReply(
    Outcome outcome,
    String reason,
    String message,
    String leaderId,
    long term,
    long index,
    Buffer body,
    long group) {
  /** The reasons that concern the request or the whole group. */
  private static final Set<String> SAME_AT_EVERY_MEMBER =
      Set.of(
          "OVERLOADED",
          "TOO_LARGE",
          "STORAGE_FULL",
          "SESSION_EXPIRED",
          "SKIPPED",
          "TERM_ENDED",
          "INVALID_COMMAND",
          "VERSION_UNSUPPORTED",
          "SESSIONS_FULL",
          "READ_ONLY",
          "GROUP_NOT_FOUND",
          "GROUP_DESTROYED",
          "GROUP_EXISTS",
          "NODE_UNAVAILABLE",
          "HOST_FULL",
          "REPLY_FORGOTTEN");

  /** Creates a reply without a group identity. */
  public ClientReply(
      Outcome outcome,
      String reason,
      String message,
      String leaderId,
      long term,
      long index,
      Buffer body) {
    this(outcome, reason, message, leaderId, term, index, body, 0);
  }

  /** The outcomes of a request. The names are part of the wire format. */
  public enum Outcome {
    /** The request succeeded, and the body holds the result. */
    OK,
    /** The request definitely had no effect. */
    REJECTED,
    /** The request may or may not take effect. */
    UNKNOWN,
    /** The state machine failed a query; nothing was changed. */
    FAILED
  }

  /**
   * Creates the rejection for a request that this node cannot serve or forward. The request had no
   * effect and may be retried on another member.
   */
  public static ClientReply refused(String message) {
    return new ClientReply(Outcome.REJECTED, "NOT_LEADER", message, null, 0, 0, Buffer.buffer(0));
  }

  /**
   * Returns whether the member could not serve the request although another member might: it has no
   * leader, was removed, is recovering or has failed. A channel should prefer other members after
   * such a reply. Reasons that this version does not know count as unavailability.
   */
  public boolean isMemberUnavailable() {
    return (outcome == Outcome.REJECTED || outcome == Outcome.UNKNOWN)
        && !SAME_AT_EVERY_MEMBER.contains(reason);
  }

  /** Returns a copy with the given group identity. */
  public ClientReply ofGroup(long newGroup) {
    return new ClientReply(outcome, reason, message, leaderId, term, index, body, newGroup);
  }

  /** Returns the outcome and reason, without the body. */
  @Override
  public String toString() {
    return format("ClientReply[%s %s]", outcome, reason);
  }
}
