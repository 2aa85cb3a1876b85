package io.vertxraft.impl.calls;

/** The limits of a client, for a caller that encodes or holds its commands. Thread-safe. */
public interface CallLimits {
  /**
   * Returns the size beyond which a command is certain to be rejected: {@code commandBytesMax} on a
   * member, and the limit of the channel elsewhere.
   */
  int commandBytesMax();

  /**
   * Counts a command that waits before it is submitted to this client.
   *
   * @return releases the bytes
   * @throws io.vertxraft.RaftException.Rejected if too many bytes are pending
   */
  Runnable hold(long bytes);
}
