package io.vertxraft.coordination;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.options.OptionReader;

/** The timeout and the lock delay of one lock request. */
@DataObject
public class LockOptions {
  /** Default {@link #getTimeoutMs()}: {@value}. */
  public static final long DEFAULT_TIMEOUT_MS = 10_000;

  private static final OptionReader READER = OptionReader.strict(LockOptions.class);

  private long timeoutMs = DEFAULT_TIMEOUT_MS;
  private long lockDelayMs;

  /** Creates options with the defaults. */
  public LockOptions() {}

  /** Copies options. */
  public LockOptions(LockOptions other) {
    timeoutMs = other.timeoutMs;
    lockDelayMs = other.lockDelayMs;
  }

  /** Reads options from JSON; absent properties keep their defaults. */
  public LockOptions(JsonObject typed) {
    JsonObject json = READER.read(typed);
    timeoutMs = json.getLong("timeoutMs", timeoutMs);
    lockDelayMs = json.getLong("lockDelayMs", lockDelayMs);
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    return new JsonObject().put("timeoutMs", timeoutMs).put("lockDelayMs", lockDelayMs);
  }

  /** Returns the longest wait in milliseconds; 0 to get the lock only if it is free. */
  public long getTimeoutMs() {
    return timeoutMs;
  }

  /** Sets {@link #getTimeoutMs()}. */
  public LockOptions setTimeoutMs(long timeoutMs) {
    this.timeoutMs = timeoutMs;
    return this;
  }

  /**
   * Returns how many milliseconds the lock stays closed if this holder's session ends without a
   * release; 0 by default. It gives late writes to a resource without fencing time to arrive.
   */
  public long getLockDelayMs() {
    return lockDelayMs;
  }

  /** Sets {@link #getLockDelayMs()}. */
  public LockOptions setLockDelayMs(long lockDelayMs) {
    this.lockDelayMs = lockDelayMs;
    return this;
  }
}
