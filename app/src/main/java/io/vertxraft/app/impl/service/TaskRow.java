package io.vertxraft.app.impl.service;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * The value of a task's row. Its components are part of the format.
 *
 * @param attempts the number of recorded failures
 * @param dueMs the log time from which it may run, or at which it has failed
 * @param dueAtMs that time as a time of day; 0 if the task has been due since it was enqueued
 * @param error the cause of the last failure, or null
 * @param failedAtMs the time of day of the last failure; 0 if that is not recorded
 * @param key orders the tasks of a tag, or is null
 * @param sequence rises with each task; 0 if a leader may have run this one without a record
 * @param json the encoded task; null if the application's codec has encoded it
 * @param bytes the output of that codec, or null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonPropertyOrder({
  "attempts",
  "bytes",
  "dueAtMs",
  "dueMs",
  "error",
  "failedAtMs",
  "json",
  "key",
  "sequence"
})
public record TaskRow(
    int attempts,
    long dueMs,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) long dueAtMs,
    String error,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) long failedAtMs,
    String key,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) long sequence,
    String json,
    byte[] bytes) {
  private static final ObjectMapper MAPPER =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  /** Returns the row of a new task that is due at once. */
  public static TaskRow of(Buffer payload, boolean isJson, Moment at, String key, long sequence) {
    return isJson
        ? new TaskRow(0, at.timeMs(), 0, null, 0, key, sequence, payload.toString(), null)
        : new TaskRow(0, at.timeMs(), 0, null, 0, key, sequence, null, payload.getBytes());
  }

  static TaskRow parse(byte[] row) {
    try {
      return MAPPER.readValue(row, TaskRow.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  byte[] toBytes() {
    try {
      return MAPPER.writeValueAsBytes(this);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the encoded task. */
  public Buffer payload() {
    return json == null ? Buffer.buffer(bytes) : Buffer.buffer(json);
  }

  /** Returns this row with a wait that begins at a moment. */
  public TaskRow dueIn(long waitMs, Moment at) {
    long newDueAtMs = at.wallMs() + waitMs;
    return new TaskRow(
        attempts, at.timeMs() + waitMs, newDueAtMs, error, failedAtMs, key, sequence, json, bytes);
  }

  public TaskRow withAttempts(int number) {
    return new TaskRow(number, dueMs, dueAtMs, error, failedAtMs, key, sequence, json, bytes);
  }

  public TaskRow withError(String text, Moment at) {
    return new TaskRow(attempts, dueMs, dueAtMs, text, at.wallMs(), key, sequence, json, bytes);
  }

  /** Returns this row without what only operators read, for a state that is full. */
  public TaskRow withoutDetails() {
    return new TaskRow(attempts, dueMs, 0, "", 0, key, sequence, json, bytes);
  }
}
