package io.vertxraft.protocol;

import static io.vertxraft.impl.text.Text.format;

/**
 * A command that a follower forwards to the presumed leader.
 *
 * @param requestId correlates the reply
 * @param term the sender's term. Only that term's leader may append the command, so a delayed
 *     request is not appended in a later term
 * @param type the entry type: a command or an envelope
 * @param command the entry's payload
 * @param callTimeoutMs how much longer the caller waits, including its retries; 0 if that is not
 *     known. For a session's command, it also permits the reply of an earlier attempt
 * @param overflows whether the caller's client has just rejected calls for lack of capacity
 */
public record ForwardRequest(
    long requestId,
    long term,
    EntryType type,
    byte[] command,
    long callTimeoutMs,
    boolean overflows)
    implements PeerRpc {
  /** Creates a request that does not state its caller's timeout. */
  public ForwardRequest(long requestId, long term, EntryType type, byte[] command) {
    this(requestId, term, type, command, 0, false);
  }

  /** Creates a request for a plain command. */
  public ForwardRequest(long requestId, long term, byte[] command) {
    this(requestId, term, EntryType.COMMAND, command);
  }

  /** Returns the request id, term and size, but never the command. */
  @Override
  public String toString() {
    return format("ForwardRequest[requestId=%d, term=%d, %dB]", requestId, term, command.length);
  }
}
