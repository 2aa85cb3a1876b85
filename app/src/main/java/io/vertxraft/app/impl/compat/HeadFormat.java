package io.vertxraft.app.impl.compat;

/** The formats of a snapshot's head. Each keeps out the releases that would misread the state. */
public final class HeadFormat {
  /** For a state that every release loads. */
  public static final int FIRST = 1;

  /** For a JSON state that must not be loaded without its marks. */
  public static final int MARKED = 2;

  /** For a JSON state with null keys, and a managed one, whose rows hold the timers. */
  public static final int EXTENDED = 3;

  /** For a transactional state, which no managed model may continue. */
  public static final int TRANSACTIONAL = 4;

  private HeadFormat() {}

  /**
   * Returns the format of a JSON state. Marks keep out only 0.0.4: later releases read them, and
   * the one before loses the same in its own snapshots.
   */
  public static int ofJson(boolean needsMarks, boolean hasNullKeys, int groupFormat) {
    if (hasNullKeys) {
      return EXTENDED;
    }
    boolean mayBeIgnored =
        ModelCapability.MODEL_FILE.isIn(groupFormat) && !ModelCapability.LINKS.isIn(groupFormat);
    return needsMarks && mayBeIgnored ? MARKED : FIRST;
  }
}
