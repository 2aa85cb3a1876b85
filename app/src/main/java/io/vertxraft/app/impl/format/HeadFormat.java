package io.vertxraft.app.impl.format;

/** The formats of a snapshot's head. Each keeps out the releases that would misread the state. */
public final class HeadFormat {
  /** For a state in the model's own format. Format 2 has only held JSON states. */
  public static final int FIRST = 1;

  /** For a managed state, whose rows hold the timers. */
  public static final int EXTENDED = 3;

  /** For a transactional state, which no managed model may continue. */
  public static final int TRANSACTIONAL = 4;

  private HeadFormat() {}
}
