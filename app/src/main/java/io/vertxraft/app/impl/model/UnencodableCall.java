package io.vertxraft.app.impl.model;

import io.vertxraft.CodecException;

/** A caller's write or query cannot be encoded, so nothing was sent. */
public final class UnencodableCall extends CodecException {
  private static final long serialVersionUID = 1L;

  /** Creates the exception. */
  public UnencodableCall(String message, Throwable cause) {
    super(message, false, cause);
  }
}
