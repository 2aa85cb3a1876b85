package io.vertxraft.app.impl.model;

import io.vertxraft.impl.rows.KeyBytes;
import java.util.List;

/**
 * The outcome of an attempt of a task. A former leader sends it as a command. Applying it again
 * changes nothing, so it needs no session.
 *
 * @param name that of the task's row
 * @param attempt its number
 * @param backoffMs the wait if the attempt has failed, or {@link #LAST}
 * @param error null if the worker has succeeded
 * @param result the write that the worker has returned, or null
 */
public record AttemptEnd(String name, int attempt, long backoffMs, String error, Frame result) {
  /** The wait after an attempt that no other follows. */
  public static final long LAST = -1;

  static final String TAG = "$task";

  private static final int ERROR_CHARS_MAX = 300;

  /** Shortens the error. */
  public AttemptEnd {
    error = error == null ? null : shortened(error);
  }

  static String shortened(String error) {
    return error.substring(0, Math.min(error.length(), ERROR_CHARS_MAX));
  }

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

  public Frame toFrame() {
    KeyBytes head = new KeyBytes().add(name).add((long) attempt).add(backoffMs);
    return Frame.around(0, TAG, error == null ? head : head.add(error), result);
  }
}
