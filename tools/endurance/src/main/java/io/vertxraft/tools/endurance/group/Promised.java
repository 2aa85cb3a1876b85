package io.vertxraft.tools.endurance.group;

import java.util.Locale;

/**
 * The recovery deadlines of a group.
 *
 * <p>The guide specifies a new leader after 1 to 1.5 election timeouts. Split votes and a machine
 * shared by all members take longer, so the deadline is a configurable number of timeouts. A
 * starting member also needs time to load its data, in proportion to the size.
 *
 * @param electionTimeoutMs the members' election timeout
 * @param timeouts the deadline, in election timeouts
 * @param dataBytes the approximate data size
 */
public record Promised(long electionTimeoutMs, int timeouts, long dataBytes) {
  /** The minimum load rate at startup on a busy machine. */
  private static final long LOADED_BYTES_PER_MS = 5_000;

  /** A starting member must also catch up on the writes that it missed. */
  private static final int STARTS_TIMEOUTS = 4;

  /** Returns the longest allowed time without an acknowledged write once a quorum is available. */
  public long serviceMs() {
    return timeouts * electionTimeoutMs + loadMs();
  }

  /** The longest time until a member that was started is ready. */
  public long readyMs() {
    return STARTS_TIMEOUTS * timeouts * electionTimeoutMs + loadMs();
  }

  private long loadMs() {
    return dataBytes / LOADED_BYTES_PER_MS;
  }

  /** Returns the violation for this recovery time, or null. */
  public String judge(long servedAfterMs) {
    return servedAfterMs <= serviceMs()
        ? null
        : String.format(
            Locale.ROOT,
            "no write was acknowledged for %d ms; the limit is %d ms",
            servedAfterMs,
            serviceMs());
  }
}
