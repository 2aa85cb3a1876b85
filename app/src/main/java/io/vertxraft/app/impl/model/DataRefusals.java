package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.WriteHandler;
import io.vertxraft.impl.rows.InvalidData;

/**
 * The refusals of calls whose data a row or a log entry cannot hold. Their caller is at fault, so
 * they raise no alarm.
 *
 * <p>They have the kind of a failed handler and differ in their detail, because members of all
 * releases, and every replay of a log, must arrive at the same kind.
 */
public final class DataRefusals {
  /** The error code in an HTTP response. */
  public static final String CODE = "INVALID_DATA";

  private static final Buffer DETAIL = Buffer.buffer("{\"invalidData\":true}");

  private DataRefusals() {}

  /**
   * Returns the refusal for what a handler has thrown, or null if it has another cause.
   *
   * @param subject names the write or query
   */
  static CommandRefusedException of(Object subject, Throwable thrown) {
    return thrown instanceof InvalidData || thrown instanceof EffectsWriter.Full
        ? of(format("in %s, %s", subject, thrown.getMessage()))
        : null;
  }

  static CommandRefusedException of(String problem) {
    return new CommandRefusedException(
        WriteHandler.FAILED, problem + "; the call has no effect", DETAIL.copy());
  }

  /** Returns whether a refusal is one of these. */
  public static boolean includes(CommandRefusedException refusal) {
    return refusal.kind().equals(WriteHandler.FAILED) && refusal.detail().equals(DETAIL);
  }
}
