package io.vertxraft;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.options.OptionTable;

/** The timeouts, retry backoff and limits of a {@link RaftSession}. */
@DataObject
@JsonGen(publicConverter = false)
public class SessionOptions {
  /** Default {@link #getKeptMs()}: {@value}. */
  public static final long DEFAULT_KEPT_MS = 60_000;

  /** Default {@link #getApplyTimeoutMs()}: {@value}. */
  public static final long DEFAULT_APPLY_TIMEOUT_MS = 30_000;

  /** Default {@link #getAttemptTimeoutMs()}: {@value}. */
  public static final long DEFAULT_ATTEMPT_TIMEOUT_MS = 5_000;

  /** Default {@link #getRetryDelayMs()}: {@value}. */
  public static final long DEFAULT_RETRY_DELAY_MS = 50;

  /** Default {@link #getRetryDelayMaxMs()}: {@value}. */
  public static final long DEFAULT_RETRY_DELAY_MAX_MS = 1_000;

  /** Default {@link #getInFlightMax()}: {@value}. */
  public static final int DEFAULT_IN_FLIGHT_MAX = 512;

  private static final OptionTable TABLE = OptionTable.of(SessionOptions.class);

  private static final OptionReader READER = OptionReader.of(SessionOptions.class);

  @NumericOption(min = 100, max = 30L * 86_400_000, alias = "sessionTimeoutMs")
  private long keptMs = DEFAULT_KEPT_MS;

  @NumericOption(max = 15L * 86_400_000)
  private long keepAliveIntervalMs;

  @NumericOption(max = 100)
  private int clockDriftMaxPercent = RaftOptions.DEFAULT_CLOCK_DRIFT_MAX_PERCENT;

  @NumericOption(min = 1, max = 86_400_000)
  private long applyTimeoutMs = DEFAULT_APPLY_TIMEOUT_MS;

  @NumericOption(min = 1, max = 86_400_000)
  private long attemptTimeoutMs = DEFAULT_ATTEMPT_TIMEOUT_MS;

  @NumericOption(min = 1, max = 60_000)
  private long retryDelayMs = DEFAULT_RETRY_DELAY_MS;

  @NumericOption(min = 1, max = 600_000, atLeast = "retryDelayMs")
  private long retryDelayMaxMs = DEFAULT_RETRY_DELAY_MAX_MS;

  @NumericOption(min = 1, max = 1_000)
  private int inFlightMax = DEFAULT_IN_FLIGHT_MAX;

  @NumericOption private long bytesInFlightMax;

  /** Creates default options. */
  public SessionOptions() {}

  /** Copies options. */
  public SessionOptions(SessionOptions other) {
    SessionOptionsConverter.fromJson(other.toJson(), this);
  }

  /** Reads options from JSON; absent properties keep their defaults. */
  public SessionOptions(JsonObject json) {
    SessionOptionsConverter.fromJson(READER.read(json), this);
  }

  /** Returns the JSON form that {@link #SessionOptions(JsonObject)} reads. */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    SessionOptionsConverter.toJson(this, json);
    return json;
  }

  /**
   * Validates every option.
   *
   * @return this
   * @throws IllegalArgumentException with the first invalid option, its value and the allowed
   *     values
   */
  public SessionOptions validate() {
    TABLE.validate(this);
    if (keepAliveIntervalMs > keptMs / 2) {
      throw new IllegalArgumentException(
          format(
              "keepAliveIntervalMs is %d, but must be at most half of keptMs (%d)",
              keepAliveIntervalMs, keptMs));
    }
    return this;
  }

  /**
   * Returns the session timeout in milliseconds of log time, which advances only while there is a
   * leader. An open session sends keep-alives automatically. JSON, files and variables may also
   * call it {@code sessionTimeoutMs}, as coordination does.
   */
  public long getKeptMs() {
    return keptMs;
  }

  /** Sets the {@linkplain #getKeptMs() session timeout}. */
  public SessionOptions setKeptMs(long keptMs) {
    this.keptMs = keptMs;
    return this;
  }

  /**
   * Returns the time between the keep-alives of an idle session in milliseconds, at most half of
   * the session timeout. The default, 0, means a third of it.
   */
  public long getKeepAliveIntervalMs() {
    return keepAliveIntervalMs;
  }

  /** Sets the {@linkplain #getKeepAliveIntervalMs() time between keep-alives}. */
  public SessionOptions setKeepAliveIntervalMs(long keepAliveIntervalMs) {
    this.keepAliveIntervalMs = keepAliveIntervalMs;
    return this;
  }

  /**
   * Returns how much faster than the client's monotonic clock a leader's may run, in percent. It
   * shortens {@link RaftSession#remainingMs()}.
   */
  public int getClockDriftMaxPercent() {
    return clockDriftMaxPercent;
  }

  /** Sets the {@linkplain #getClockDriftMaxPercent() clock drift bound}. */
  public SessionOptions setClockDriftMaxPercent(int clockDriftMaxPercent) {
    this.clockDriftMaxPercent = clockDriftMaxPercent;
    return this;
  }

  /** Returns the timeout of a call, including all retries, in milliseconds. */
  public long getApplyTimeoutMs() {
    return applyTimeoutMs;
  }

  /** Sets the {@linkplain #getApplyTimeoutMs() timeout of a call}. */
  public SessionOptions setApplyTimeoutMs(long applyTimeoutMs) {
    this.applyTimeoutMs = applyTimeoutMs;
    return this;
  }

  /** Returns the time after which an unanswered attempt is retried, in milliseconds. */
  public long getAttemptTimeoutMs() {
    return attemptTimeoutMs;
  }

  /** Sets the {@linkplain #getAttemptTimeoutMs() timeout of an attempt}. */
  public SessionOptions setAttemptTimeoutMs(long attemptTimeoutMs) {
    this.attemptTimeoutMs = attemptTimeoutMs;
    return this;
  }

  /** Returns the initial retry delay in milliseconds. It doubles after each failed attempt. */
  public long getRetryDelayMs() {
    return retryDelayMs;
  }

  /** Sets the {@linkplain #getRetryDelayMs() initial retry delay}. */
  public SessionOptions setRetryDelayMs(long retryDelayMs) {
    this.retryDelayMs = retryDelayMs;
    return this;
  }

  /** Returns the maximum retry delay in milliseconds. */
  public long getRetryDelayMaxMs() {
    return retryDelayMaxMs;
  }

  /** Sets the {@linkplain #getRetryDelayMaxMs() maximum retry delay}. */
  public SessionOptions setRetryDelayMaxMs(long retryDelayMaxMs) {
    this.retryDelayMaxMs = retryDelayMaxMs;
    return this;
  }

  /** Returns the limit on the session's calls in flight; more are rejected as overloaded. */
  public int getInFlightMax() {
    return inFlightMax;
  }

  /** Sets the {@linkplain #getInFlightMax() limit on calls in flight}. */
  public SessionOptions setInFlightMax(int inFlightMax) {
    this.inFlightMax = inFlightMax;
    return this;
  }

  /**
   * Returns the bytes of pending calls from which the session rejects more as overloaded. The
   * default, 0, means a twelfth of the maximum heap. All sessions of one member, host or remote
   * client share twice this limit, and each may take half of what the others leave.
   */
  public long getBytesInFlightMax() {
    return bytesInFlightMax;
  }

  /** Sets the {@linkplain #getBytesInFlightMax() limit on the bytes of pending calls}. */
  public SessionOptions setBytesInFlightMax(long bytesInFlightMax) {
    this.bytesInFlightMax = bytesInFlightMax;
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
