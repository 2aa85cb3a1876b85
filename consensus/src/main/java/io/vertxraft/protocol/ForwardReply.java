package io.vertxraft.protocol;

import static io.vertxraft.impl.text.Text.format;

/**
 * The outcome of a forwarded command, as seen by the member that received it.
 *
 * @param requestId the id of the request
 * @param outcome applied, rejected, unknown or fatal
 * @param reason name of the reason for a rejection or unknown outcome; empty if applied
 * @param message human-readable detail; empty if applied
 * @param leaderId the leader known to the replying member, or null
 * @param term the term of the command's entry; 0 if it is not known
 * @param index the index of the command's entry; 0 if it is not known. For a rejection because of
 *     the leader's backlog, its length in milliseconds
 * @param reply the state machine's reply if applied, else empty
 */
public record ForwardReply(
    long requestId,
    Outcome outcome,
    String reason,
    String message,
    String leaderId,
    long term,
    long index,
    byte[] reply)
    implements PeerRpc {
  /** Creates a reply without a log position. */
  public ForwardReply(
      long requestId,
      Outcome outcome,
      String reason,
      String message,
      String leaderId,
      byte[] reply) {
    this(requestId, outcome, reason, message, leaderId, 0, 0, reply);
  }

  /** The outcome of the command. */
  public enum Outcome {
    /** Committed and applied; {@code reply} is the state machine's reply. */
    APPLIED,
    /** Certainly not in the log. */
    REJECTED,
    /** May or may not be applied. */
    UNKNOWN,
    /** The replying member's state machine or storage failed. */
    FATAL
  }

  /** Returns the outcome and reason, but never the state machine's reply. */
  @Override
  public String toString() {
    return format("ForwardReply[requestId=%d, %s %s]", requestId, outcome, reason);
  }
}
