package io.vertxraft.runtime.command;

/**
 * How fast a leader works off commands that have been waiting for long, and so whether another one
 * has a prospect. One that is refused at once has certainly not happened; one that runs into its
 * deadline leaves its caller in doubt, and is worked on all the same.
 *
 * <p>A pace is known only while commands are answered and still wait long: a pause says nothing of
 * what the group can do.
 */
final class BacklogPace {
  /** So many are always taken: fewer are slow because the way is long, not because they queue. */
  private static final int COMMANDS_MIN = 256;

  /** This part of the usual timeout is a long wait, and the least time that is measured. */
  private static final int SLOW_SHARE = 10;

  private final long timeoutNanos;
  private boolean measuring;
  private long since;
  private long answered;

  /** 0 while there is no backlog. */
  private volatile long nanosEach;

  BacklogPace(long timeoutNanos) {
    this.timeoutNanos = timeoutNanos;
  }

  /**
   * Commands have left; on the node's context.
   *
   * @param oldestNanos age of the oldest one that remains in the log, 0 if none does
   */
  void left(int commands, long oldestNanos, long now) {
    long slowNanos = timeoutNanos / SLOW_SHARE;
    answered += commands;
    if (oldestNanos <= slowNanos) {
      measuring = false;
      nanosEach = 0;
    } else if (!measuring || now - since >= slowNanos) {
      nanosEach = measuring ? (now - since) / answered : 0;
      measuring = true;
      since = now;
      answered = 0;
    }
  }

  /** How long so many commands take, 0 if that is not known; on any thread. */
  long nanosFor(int commands) {
    return commands * nanosEach;
  }

  /**
   * Whether a command would wait behind others for more than half of the usual timeout, and of its
   * own; on any thread.
   */
  boolean refuses(int inFlight, long allowedNanos) {
    return inFlight >= COMMANDS_MIN
        && nanosFor(inFlight) > Math.max(allowedNanos, timeoutNanos) / 2;
  }
}
