package io.vertxraft.app.impl.model;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.TemporaryRefusalException;

/** Recognizes a {@link TemporaryRefusalException} by its detail, because a reply has no class. */
public final class TemporaryRefusals {
  private static final Buffer DETAIL = Buffer.buffer("{\"io.vertxraft.temporary\":true}");

  private TemporaryRefusals() {}

  public static Buffer detail() {
    return DETAIL.copy();
  }

  public static boolean includes(Throwable cause) {
    return cause instanceof CommandRefusedException refusal && refusal.detail().equals(DETAIL);
  }
}
