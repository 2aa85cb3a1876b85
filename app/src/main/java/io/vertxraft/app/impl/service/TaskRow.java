package io.vertxraft.app.impl.service;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * The value of a task's row. Its components are part of the format.
 *
 * @param attempts the number of recorded failures
 * @param interruptions the changes of leader at which it was due, since its last failure
 * @param dueMs the log time from which it may run, or at which it has failed
 * @param error the cause of the last failure, or null
 * @param json the encoded task; null if the application's codec has encoded it
 * @param bytes the output of that codec, or null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonPropertyOrder({"attempts", "bytes", "dueMs", "error", "interruptions", "json"})
public record TaskRow(
    int attempts,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) int interruptions,
    long dueMs,
    String error,
    String json,
    byte[] bytes) {
  private static final ObjectMapper MAPPER =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  /** Returns the row of a new task. */
  public static TaskRow of(Buffer payload, boolean isJson, long timeMs) {
    return isJson
        ? new TaskRow(0, 0, timeMs, null, payload.toString(), null)
        : new TaskRow(0, 0, timeMs, null, null, payload.getBytes());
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

  public TaskRow with(int newAttempts, long newDueMs, String newError) {
    return new TaskRow(newAttempts, 0, newDueMs, newError, json, bytes);
  }

  public TaskRow interrupted(long newDueMs, String newError) {
    return new TaskRow(attempts, interruptions + 1, newDueMs, newError, json, bytes);
  }
}
