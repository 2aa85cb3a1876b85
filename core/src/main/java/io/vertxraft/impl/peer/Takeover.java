package io.vertxraft.impl.peer;

/**
 * The attempt of one process to use a node id that another process has had. The transport asks the
 * earlier process, and repeatedly reports here what it knows of it. The newcomer gets the id when
 * that process is evidently gone, or has been silent for a timeout. One that has once been refused
 * always waits for the timeout, so that a single failed connection does not admit a copy.
 *
 * <p>Reads no clock, so the simulator runs it too. Not thread-safe.
 */
public final class Takeover {
  /** What is known of the earlier process since the last call. */
  public enum Incumbent {
    /** It has answered, and has the same group's data as the newcomer. */
    ANSWERS,
    /** It has not answered, but still may. */
    SILENT,
    /** An attempt to reach it has failed, or the process at its address has other data or none. */
    GONE
  }

  /** What becomes of the newcomer. */
  public enum Verdict {
    ALLOWED,
    /** Its messages are dropped until the next verdict. */
    PENDING,
    REFUSED
  }

  /** One long gap between two calls may be a pause of this process, with an answer still unread. */
  private static final int CALLS_MIN = 4;

  private long silentNanos;
  private long calledAt;
  private boolean wasCalled;
  private boolean isRefused;

  /**
   * Returns the present verdict.
   *
   * @param timeoutNanos the silence after which the earlier process counts as gone
   */
  public Verdict judge(Incumbent incumbent, long timeoutNanos, long now) {
    silentNanos += wasCalled ? Math.min(now - calledAt, timeoutNanos / CALLS_MIN) : 0;
    calledAt = now;
    wasCalled = true;
    if (incumbent == Incumbent.ANSWERS) {
      isRefused = true;
      silentNanos = 0;
    }
    if (silentNanos >= timeoutNanos || (incumbent == Incumbent.GONE && !isRefused)) {
      return Verdict.ALLOWED;
    }
    return isRefused ? Verdict.REFUSED : Verdict.PENDING;
  }
}
