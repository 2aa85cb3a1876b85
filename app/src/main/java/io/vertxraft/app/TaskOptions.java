package io.vertxraft.app;

import static io.vertxraft.impl.text.Text.format;
import static java.util.Objects.requireNonNull;

import io.vertxraft.impl.rows.InvalidData;
import java.time.Duration;

/**
 * The order and delay of one task; see {@link WriteContext#enqueue(Object, TaskOptions)}. An
 * invalid value refuses the write whose handler sets it, like other data that a row cannot hold.
 */
public final class TaskOptions {
  private static final int KEY_CHARS_MAX = 255;
  private static final Duration DELAY_MAX = Duration.ofDays(36_500);

  private String key;
  private Duration delay = Duration.ZERO;

  /** Creates the options of a task that has no key and is due at once. */
  public TaskOptions() {}

  /**
   * Returns the key that orders the task, or null. The tasks of one class and key run one at a
   * time, in the order in which they were enqueued: a later one starts only after the earlier one
   * has ended. Keys take turns, so one that is slow or failing delays no other. A task that has
   * failed for good holds up its key, unless the model {@linkplain TaskFailureHandler handles}
   * that.
   */
  public String getKey() {
    return key;
  }

  /**
   * Sets {@link #getKey()}.
   *
   * @throws IllegalArgumentException unless it has 1 to 255 characters
   */
  public TaskOptions setKey(String key) {
    if (requireNonNull(key, "key").isEmpty() || key.length() > KEY_CHARS_MAX) {
      throw new InvalidData(
          format(
              "the key of a task has %d characters; expected 1 to %d",
              key.length(), KEY_CHARS_MAX));
    }
    this.key = key;
    return this;
  }

  /**
   * Returns the {@linkplain WriteContext#timeMs log time} that passes before the first attempt. The
   * later tasks of its key wait too.
   */
  public Duration getDelay() {
    return delay;
  }

  /**
   * Sets {@link #getDelay()}; a negative one counts as none.
   *
   * @throws IllegalArgumentException if it exceeds 36,500 days
   */
  public TaskOptions setDelay(Duration delay) {
    if (requireNonNull(delay, "delay").compareTo(DELAY_MAX) > 0) {
      throw new InvalidData(
          format("the delay of a task is %d days; expected at most 36500", delay.toDays()));
    }
    this.delay = delay.isNegative() ? Duration.ZERO : delay;
    return this;
  }
}
