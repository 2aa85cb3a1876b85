package io.vertxraft;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.options.OptionTable;

/** Options for a single {@code apply} call. */
@DataObject
@JsonGen(publicConverter = false)
public class ApplyOptions {
  private static final OptionTable TABLE = OptionTable.of(ApplyOptions.class);

  private static final OptionReader READER = OptionReader.of(ApplyOptions.class);

  @NumericOption(max = 86_400_000)
  private long timeoutMs;

  @NumericOption private long expectedTerm;

  /** Creates default options. */
  public ApplyOptions() {}

  /** Copies options. */
  public ApplyOptions(ApplyOptions other) {
    this.timeoutMs = other.timeoutMs;
    this.expectedTerm = other.expectedTerm;
  }

  /** Reads options from JSON; absent properties keep their defaults. */
  public ApplyOptions(JsonObject json) {
    ApplyOptionsConverter.fromJson(READER.read(json), this);
  }

  /** Returns the JSON form that {@link #ApplyOptions(JsonObject)} reads. */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    ApplyOptionsConverter.toJson(this, json);
    return json;
  }

  /**
   * Returns the timeout in milliseconds; 0 (the default) uses {@link
   * RaftOptions#getApplyTimeoutMs()} or {@link SessionOptions#getApplyTimeoutMs()}. After the
   * timeout the call fails with {@link RaftException.Unknown}, and the command may still be
   * applied.
   */
  public long getTimeoutMs() {
    return timeoutMs;
  }

  /** Sets the {@linkplain #getTimeoutMs() timeout} in milliseconds. */
  public ApplyOptions setTimeoutMs(long timeoutMs) {
    TABLE.check("timeoutMs", timeoutMs);
    this.timeoutMs = timeoutMs;
    return this;
  }

  /**
   * Returns the only term in which the command may be appended; 0 (the default) allows any. Use it
   * to fence work that is valid for one leadership only, with the {@link RaftEvent#getTerm()} of
   * the {@link RaftEventType#LEADER_READY} event.
   *
   * <p>The leader checks the term when it appends the command. In a later term the command fails
   * with {@link RaftException.Rejected} ({@code TERM_ENDED}) and never enters the log. It is never
   * retried in another term: if the term ends after the command was sent, the call fails with
   * {@link RaftException.Unknown}, even in a session.
   */
  public long getExpectedTerm() {
    return expectedTerm;
  }

  /** Sets the {@linkplain #getExpectedTerm() expected term}. */
  public ApplyOptions setExpectedTerm(long expectedTerm) {
    TABLE.check("expectedTerm", expectedTerm);
    this.expectedTerm = expectedTerm;
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
