package io.vertxraft.app;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.impl.model.TemporaryRefusals;

/**
 * A refusal whose cause passes, such as a rate limit. It does not use up the call's {@linkplain
 * Idempotent idempotency key}, and raises no alarm. The caller receives this class, and {@link
 * HttpFailures} responds with 503.
 *
 * <p>A delayed attempt with the same key can still succeed after its caller was refused, so the
 * caller should retry with that key. In a transactional model, a timer or a worker's result that is
 * refused in this way is repeated after a minute.
 */
public final class TemporaryRefusalException extends CommandRefusedException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates the refusal. Its detail belongs to the library.
   *
   * @param kind an application-defined error code
   * @param message a human-readable reason; if null, the kind is used
   */
  public TemporaryRefusalException(String kind, String message) {
    super(kind, message, TemporaryRefusals.detail());
  }
}
