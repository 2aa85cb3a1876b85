package io.vertxraft.impl.state;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.VertxException;

/**
 * Describes an exception of an application's code to callers, in the status and in alarms. Its
 * message may quote stored values, so only the log has it.
 */
public final class Thrown {
  /** Bounds the search in a chain of causes, which may have a cycle. */
  private static final int CAUSES_MAX = 16;

  /** Marks an exception of the library whose message quotes no stored data. */
  public interface Public {}

  /** A failure whose own message quotes no data, unlike that of its cause. */
  public static class Redacted extends VertxException implements Public {
    private static final long serialVersionUID = 1L;

    public Redacted(String message, Throwable cause) {
      super(message, cause, true);
    }
  }

  /** The library aborts a call, and has a remedy for its caller that quotes no data. */
  public static class Aborted extends IllegalStateException implements Public {
    private static final long serialVersionUID = 1L;

    public Aborted(String message) {
      super(message);
    }
  }

  private Thrown() {}

  /** Returns the class of an exception, which must also be logged. */
  public static String name(Throwable thrown) {
    return thrown instanceof Aborted
        ? format("%s (%s)", IllegalStateException.class.getName(), thrown.getMessage())
        : thrown.getClass().getName() + " (see the member's log)";
  }

  /** Returns a text in which the causes of a failure have their messages again, for tests. */
  public static String reveal(String text, Throwable failure) {
    String revealed = String.valueOf(text);
    Throwable cause = failure;
    for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++) {
      revealed = revealed.replace(name(cause), cause.toString());
      cause = cause.getCause();
    }
    return revealed;
  }
}
