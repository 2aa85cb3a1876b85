package io.vertxraft.app.impl.compat;

/**
 * The marks in the calls of a transactional model. Release 0.0.7 writes none, and lets Jackson's
 * annotations and settings omit components of stored classes.
 */
public final class CallMarks {
  /**
   * Ends JSON that has every component of its stored classes, so that an absent one is missing from
   * the caller's class. Earlier releases read it as white space.
   */
  public static final byte ALL_WRITTEN = '\n';

  /**
   * Follows the tag of a call whose values an earlier release would lose, and precedes the names of
   * their components. That release rejects the call as an unknown one, and quotes them.
   */
  public static final String BEFORE_IGNORED = " that keeps the ignored ";

  private CallMarks() {}
}
