package io.vertxraft;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.options.OptionTable;
import java.util.Objects;

/**
 * The limits of a group's session table.
 *
 * <p>The limits are replicated: the group uses those of the member through which the newest session
 * was opened.
 */
@DataObject
@JsonGen(publicConverter = false)
public class SessionTableOptions {
  /** Default {@link #getCountMax()}: {@value}. */
  public static final int DEFAULT_COUNT_MAX = 10_000;

  /** Default {@link #getReplyBytesMax()}: {@value}. */
  public static final long DEFAULT_REPLY_BYTES_MAX = 16L * 1024 * 1024;

  private static final OptionTable TABLE = OptionTable.of(SessionTableOptions.class, "sessions");

  private static final OptionReader READER = OptionReader.of(SessionTableOptions.class);

  // These bounds guarantee that the session table fits into a snapshot manifest.
  @NumericOption(min = 1, max = 100_000)
  private int countMax = DEFAULT_COUNT_MAX;

  @NumericOption(max = 24L * 1024 * 1024)
  private long replyBytesMax = DEFAULT_REPLY_BYTES_MAX;

  private OverflowPolicy overflowPolicy = OverflowPolicy.REJECT;

  /** Creates default options. */
  public SessionTableOptions() {}

  /** Copies options. */
  public SessionTableOptions(SessionTableOptions other) {
    this.countMax = other.countMax;
    this.replyBytesMax = other.replyBytesMax;
    this.overflowPolicy = other.overflowPolicy;
  }

  /** Reads options from JSON; absent properties keep their defaults. */
  public SessionTableOptions(JsonObject json) {
    SessionTableOptionsConverter.fromJson(READER.read(json), this);
  }

  /** Returns the JSON form that {@link #SessionTableOptions(JsonObject)} reads. */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    SessionTableOptionsConverter.toJson(this, json);
    return json;
  }

  void validate() {
    TABLE.validate(this);
  }

  /** Returns the maximum number of sessions; {@link #getOverflowPolicy()} applies beyond it. */
  public int getCountMax() {
    return countMax;
  }

  /** Sets the {@linkplain #getCountMax() maximum number of sessions}. */
  public SessionTableOptions setCountMax(int countMax) {
    this.countMax = countMax;
    return this;
  }

  /**
   * Returns the limit in bytes on cached, unacknowledged replies across all sessions. Beyond it the
   * oldest replies are evicted, and a retry of such a command fails with {@link
   * RaftException.Unknown.Reason#REPLY_FORGOTTEN}.
   */
  public long getReplyBytesMax() {
    return replyBytesMax;
  }

  /** Sets the {@linkplain #getReplyBytesMax() size of the reply cache}. */
  public SessionTableOptions setReplyBytesMax(long replyBytesMax) {
    this.replyBytesMax = replyBytesMax;
    return this;
  }

  /**
   * Returns the response to a new session when the table is full; {@code REJECT} by default. The
   * leader's setting applies, so use the same on all voters.
   */
  public OverflowPolicy getOverflowPolicy() {
    return overflowPolicy;
  }

  /** Sets the {@linkplain #getOverflowPolicy() overflow policy}. */
  public SessionTableOptions setOverflowPolicy(OverflowPolicy overflowPolicy) {
    this.overflowPolicy = Objects.requireNonNull(overflowPolicy, "overflowPolicy");
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
