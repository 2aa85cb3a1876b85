package io.vertxraft.app.impl.service;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.vertx.core.buffer.Buffer;
import java.util.Base64;

/**
 * The value of a task's row in the queue, which says how far its attempt is. Recording an attempt
 * there copies no payload, and leaves nothing behind if release 0.0.10 ends the task.
 */
public record QueueMark(byte[] json) {
  public static final QueueMark WAITING = new QueueMark(TextRows.PRESENT);

  /** Returns the record of an attempt that begins at a time of day. */
  static QueueMark running(long sinceMs) {
    return new QueueMark(("{\"sinceMs\":" + sinceMs + "}").getBytes(US_ASCII));
  }

  /** Returns the record of a success whose encoded write cannot be applied yet. */
  public static QueueMark applying(long sinceMs, Buffer result) {
    String text = Base64.getEncoder().encodeToString(result.getBytes());
    return new QueueMark(
        ("{\"result\":\"" + text + "\",\"sinceMs\":" + sinceMs + "}").getBytes(US_ASCII));
  }

  public TaskState state() {
    if (json[0] != '{') {
      return TaskState.WAITING;
    }
    return json[2] == 'r' ? TaskState.APPLYING : TaskState.RUNNING;
  }

  /** Returns the time of day at which the attempt began or succeeded; not for a waiting task. */
  public long sinceMs() {
    return Buffer.buffer(json).toJsonObject().getLong("sinceMs");
  }

  /** Returns the encoded write of a task that is applying. */
  public Buffer result() {
    String text = Buffer.buffer(json).toJsonObject().getString("result");
    return Buffer.buffer(Base64.getDecoder().decode(text));
  }
}
