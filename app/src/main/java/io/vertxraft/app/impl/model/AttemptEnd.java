package io.vertxraft.app.impl.model;

import io.vertxraft.app.impl.service.TaskRow;
import io.vertxraft.impl.rows.KeyBytes;
import java.util.List;

/**
 * The command with which a worker reports an attempt of a task. Applying it again at most counts
 * another failure of its result, so it needs no session.
 *
 * @param key that of the task's row
 * @param attempt its number; or that of an interruption by a change of leader, negated
 * @param backoffMs the wait if the attempt has failed, or its result fails; negative for the last
 * @param error null if the worker has succeeded
 * @param result the write that the worker has returned, or null
 */
public record AttemptEnd(String key, int attempt, long backoffMs, String error, Frame result) {
  static final String TAG = "$task";

  /** The kind of a refusal after which the report is repeated, and not the attempt. */
  public static final String DEFERRED = "REPORT_DEFERRED";

  private static final int ERROR_CHARS_MAX = 300;

  public static boolean isIn(Frame frame) {
    return frame.tag().equals(TAG);
  }

  public static AttemptEnd parse(Frame frame) {
    List<Object> head = frame.head();
    return new AttemptEnd(
        (String) head.get(0),
        Math.toIntExact((Long) head.get(1)),
        (Long) head.get(2),
        head.size() > 3 ? (String) head.get(3) : null,
        frame.inner());
  }

  /** Returns whether the row has recorded all earlier failures, and not this one. */
  boolean follows(TaskRow row) {
    return attempt < 0 ? -attempt == row.interruptions() + 1 : attempt == row.attempts() + 1;
  }

  /** Returns this report as that of the row's next attempt. */
  AttemptEnd following(TaskRow row) {
    return new AttemptEnd(key, row.attempts() + 1, backoffMs, error, result);
  }

  /** Returns this attempt as a failure. */
  public AttemptEnd failed(String cause) {
    String text = cause.substring(0, Math.min(cause.length(), ERROR_CHARS_MAX));
    return new AttemptEnd(key, attempt, backoffMs, text, null);
  }

  /** Returns this attempt as the last one. */
  AttemptEnd last() {
    return new AttemptEnd(key, attempt, -1, error, result);
  }

  public Frame toFrame() {
    KeyBytes head = new KeyBytes().add(key).add((long) attempt).add(backoffMs);
    return Frame.around(0, TAG, error == null ? head : head.add(error), result);
  }
}
