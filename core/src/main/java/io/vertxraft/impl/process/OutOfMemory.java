package io.vertxraft.impl.process;

/**
 * Finds an {@link OutOfMemoryError}, which codecs and futures often wrap. That error describes the
 * process and not the code that met it, so it must never become a replicated outcome. The methods
 * allocate nothing.
 */
public final class OutOfMemory {
  /** Bounds the search in a chain of causes, which may have a cycle. */
  private static final int CAUSES_MAX = 16;

  private OutOfMemory() {}

  /** Returns the error if it is a failure or one of its causes; otherwise null. */
  public static OutOfMemoryError in(Throwable failure) {
    Throwable cause = failure;
    for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++) {
      if (cause instanceof OutOfMemoryError error) {
        return error;
      }
      cause = cause.getCause();
    }
    return null;
  }

  /** Throws the result of {@link #in}, if any. Call it before a failure becomes an outcome. */
  public static void rethrowFrom(Throwable failure) {
    OutOfMemoryError error = in(failure);
    if (error != null) {
      throw error;
    }
  }
}
