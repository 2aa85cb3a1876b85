package io.vertxraft.app.impl.format;

/**
 * The marks in calls. Those of a managed model have only {@link #SET}, and the timers of release
 * 0.0.7 have none. Jackson's annotations and settings may have omitted components of their stored
 * classes.
 */
public final class CallMarks {
  /**
   * Precedes the value of a property that is false, 0 or empty, and is not the zero of a primitive
   * type. It is white space to a JSON parser.
   */
  public static final byte SET = '\r';

  /**
   * Ends a transactional model's JSON that has every component of its stored classes, so that an
   * absent one is missing from the caller's class. It is white space to a JSON parser.
   */
  public static final byte ALL_WRITTEN = '\n';

  /**
   * Follows the tag of a call whose values a managed model would lose, and precedes the names of
   * their components. Such a write waits for the switch to the transactional model.
   */
  public static final String BEFORE_IGNORED = " that keeps the ignored ";

  private CallMarks() {}
}
