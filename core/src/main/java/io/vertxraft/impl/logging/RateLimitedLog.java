package io.vertxraft.impl.logging;

import static io.vertxraft.impl.text.Text.format;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Rate-limits warnings that a remote caller can trigger. A key is logged once, and again only after
 * ten minutes without an occurrence or after its cause was resolved. The next warning states how
 * many were suppressed. Thread-safe.
 */
public final class RateLimitedLog {
  private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(10);

  /** Keys contain untrusted names, so keys beyond this number share one entry. */
  private static final int KEYS_MAX = 1_024;

  private final Logger logger;
  private final Map<String, Last> lasts = new ConcurrentHashMap<>();

  /** Creates a rate limiter for a logger. */
  public RateLimitedLog(Logger logger) {
    this.logger = logger;
  }

  /**
   * Logs a warning unless its key is suppressed.
   *
   * @param text evaluated only if the warning is logged
   */
  public void warn(String key, Supplier<String> text) {
    warn(key, text, null);
  }

  /** Like {@link #warn(String, Supplier)}, with the stack trace of a cause, which may be null. */
  public void warn(String key, Supplier<String> text, Throwable cause) {
    boolean known = lasts.containsKey(key) || lasts.size() < KEYS_MAX;
    Last last = lasts.computeIfAbsent(known ? key : "", k -> new Last());
    long heldBack = last.admit(System.nanoTime());
    if (heldBack >= 0) {
      String suffix = heldBack == 0 ? "" : format(" (and %d more like this)", heldBack);
      logger.log(Level.WARNING, () -> text.get() + suffix, cause);
    }
  }

  /**
   * Marks the cause of a warning as resolved.
   *
   * @return whether there was such a warning
   */
  public boolean over(String key) {
    return lasts.remove(key) != null;
  }

  /** Logs a message without a rate limit. */
  public void say(Level level, Supplier<String> text) {
    logger.log(level, text);
  }

  private static final class Last {
    private boolean any;
    private long atNanos;
    private long heldBack;

    /**
     * Returns the number of suppressed warnings since the last logged one, or -1 to suppress this
     * one.
     */
    synchronized long admit(long nowNanos) {
      boolean same = any && nowNanos - atNanos < QUIET_NANOS;
      any = true;
      atNanos = nowNanos;
      if (same) {
        heldBack++;
        return -1;
      }
      long count = heldBack;
      heldBack = 0;
      return count;
    }
  }
}
