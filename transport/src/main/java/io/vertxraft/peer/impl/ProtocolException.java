package io.vertxraft.peer.impl;

/**
 * Signals a malformed message from a peer: it cannot be parsed, violates the protocol, or carries a
 * corrupt entry. The message is dropped and the connection stays open.
 */
public final class ProtocolException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates the exception; {@code message} names the offending field and its value. */
  public ProtocolException(String message) {
    this(message, null);
  }

  /** Creates the exception; it has no stack trace, because the fault is not in this process. */
  public ProtocolException(String message, Throwable cause) {
    super(message, cause, false, false);
  }
}
