package io.vertxraft.app;

import static io.vertxraft.impl.text.Text.format;

import java.time.Duration;

/**
 * The limits and retries of a {@link TaskWorker}. The wait after a failure doubles from {@link
 * #getBackoffMs()} up to {@link #getBackoffMsMax()}, and is shortened by a random part of up to a
 * half. By default, a task is tried for about ten hours. It then stays as a failed task, until an
 * operator retries or removes it.
 */
public final class WorkerOptions {
  private static final long DURATION_MS_MAX = Duration.ofDays(365).toMillis();
  private static final int PER_KEY_MAX = 1_000;

  private int concurrency = 16;
  private int concurrencyPerKey = 1;
  private long timeoutMs = 30_000;
  private int attemptsMax = 25;
  private long backoffMs = 1_000;
  private long backoffMsMax = 3_600_000;

  /** Creates the default options. */
  public WorkerOptions() {}

  /** Creates a copy. */
  public WorkerOptions(WorkerOptions other) {
    concurrency = other.concurrency;
    concurrencyPerKey = other.concurrencyPerKey;
    timeoutMs = other.timeoutMs;
    attemptsMax = other.attemptsMax;
    backoffMs = other.backoffMs;
    backoffMsMax = other.backoffMsMax;
  }

  /** Returns how many attempts a process runs at once, in all its groups; 16 by default. */
  public int getConcurrency() {
    return concurrency;
  }

  /**
   * Sets {@link #getConcurrency()}.
   *
   * @throws IllegalArgumentException if it is not positive
   */
  public WorkerOptions setConcurrency(int concurrency) {
    require("concurrency", concurrency, Integer.MAX_VALUE);
    this.concurrency = concurrency;
    return this;
  }

  /**
   * Returns how many tasks of one {@linkplain TaskOptions#getKey key} may have begun and not ended;
   * 1 by default. More give up their order.
   */
  public int getConcurrencyPerKey() {
    return concurrencyPerKey;
  }

  /**
   * Sets {@link #getConcurrencyPerKey()}.
   *
   * @throws IllegalArgumentException if it is not between 1 and 1,000
   */
  public WorkerOptions setConcurrencyPerKey(int concurrencyPerKey) {
    require("concurrencyPerKey", concurrencyPerKey, PER_KEY_MAX);
    this.concurrencyPerKey = concurrencyPerKey;
    return this;
  }

  /**
   * Returns the time from the call of the worker after which an attempt has failed; 30 s by
   * default. The attempt is then {@linkplain Task#cancelled() cancelled}, and no longer counts
   * towards the concurrency. A late success still ends the task.
   */
  public long getTimeoutMs() {
    return timeoutMs;
  }

  /**
   * Sets {@link #getTimeoutMs()}.
   *
   * @throws IllegalArgumentException if it is not between 1 ms and 365 days
   */
  public WorkerOptions setTimeoutMs(long timeoutMs) {
    require("timeoutMs", timeoutMs, DURATION_MS_MAX);
    this.timeoutMs = timeoutMs;
    return this;
  }

  /** Returns the number of attempts after which a task has failed; 25 by default. */
  public int getAttemptsMax() {
    return attemptsMax;
  }

  /**
   * Sets {@link #getAttemptsMax()}.
   *
   * @throws IllegalArgumentException if it is not positive
   */
  public WorkerOptions setAttemptsMax(int attemptsMax) {
    require("attemptsMax", attemptsMax, Integer.MAX_VALUE);
    this.attemptsMax = attemptsMax;
    return this;
  }

  /** Returns the wait after the first failure; 1 s by default. */
  public long getBackoffMs() {
    return backoffMs;
  }

  /**
   * Sets {@link #getBackoffMs()}.
   *
   * @throws IllegalArgumentException if it is not between 1 ms and 365 days
   */
  public WorkerOptions setBackoffMs(long backoffMs) {
    require("backoffMs", backoffMs, DURATION_MS_MAX);
    this.backoffMs = backoffMs;
    return this;
  }

  /** Returns the wait at which the doubling ends; an hour by default. */
  public long getBackoffMsMax() {
    return backoffMsMax;
  }

  /**
   * Sets {@link #getBackoffMsMax()}.
   *
   * @throws IllegalArgumentException if it is not between 1 ms and 365 days
   */
  public WorkerOptions setBackoffMsMax(long backoffMsMax) {
    require("backoffMsMax", backoffMsMax, DURATION_MS_MAX);
    this.backoffMsMax = backoffMsMax;
    return this;
  }

  private static void require(String option, long value, long max) {
    if (value < 1 || value > max) {
      throw new IllegalArgumentException(format("%s is %d; expected 1 to %d", option, value, max));
    }
  }
}
