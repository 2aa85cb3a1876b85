package io.vertxraft.peer.impl;

/** Describes exceptions in messages. */
public final class Reasons {
  private Reasons() {}

  /** Returns the message of a failure, or its type if it has none. */
  public static String of(Throwable failure) {
    String message = failure.getMessage();
    return message == null || message.isBlank() ? failure.getClass().getSimpleName() : message;
  }
}
