package io.vertxraft.impl.layers;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A file of the state is corrupt or unreadable. It is an error, so that ordinary handlers let it
 * pass. A handler may still catch it, so callers also ask {@link LayerStore#requireIntact}.
 */
public final class ReadFailure extends Error {
  private static final long serialVersionUID = 1L;

  /** Bounds the search, because causes may form a cycle. */
  private static final int CAUSES_MAX = 16;

  public ReadFailure(Throwable cause) {
    super("a file of the state cannot be read: " + cause.getMessage(), cause);
  }

  /** Returns the failure among a throwable and its causes, if there is one. */
  public static Optional<ReadFailure> in(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .limit(CAUSES_MAX)
        .filter(ReadFailure.class::isInstance)
        .map(ReadFailure.class::cast)
        .findFirst();
  }
}
