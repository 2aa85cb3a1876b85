package io.vertxraft.app.impl.compat;

import io.vertxraft.impl.release.Since;

/** The formats of a snapshot's head. Each keeps out the releases that would misread the state. */
public final class HeadFormat {
  /** For a state that every release loads. */
  @Since("0.0.3")
  public static final int FIRST = 1;

  /** For a JSON state that must not be loaded without its marks. */
  @Since("0.0.5")
  public static final int MARKED = 2;

  /** For a JSON state with null keys, and a managed one, whose rows hold the timers. */
  @Since("0.0.6")
  public static final int EXTENDED = 3;

  /** For a transactional state, which no managed model may continue. */
  @Since("0.0.7")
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
