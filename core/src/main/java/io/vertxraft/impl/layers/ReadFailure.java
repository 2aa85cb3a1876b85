package io.vertxraft.impl.layers;

import java.io.IOException;

/**
 * A file of the state is corrupt or unreadable. It is an error, so that ordinary handlers let it
 * pass. A handler may still catch it, so callers also ask {@link LayerStore#requireIntact}.
 */
public final class ReadFailure extends Error {
  private static final long serialVersionUID = 1L;

  ReadFailure(IOException cause) {
    super("a file of the state cannot be read: " + cause.getMessage(), cause);
  }
}
