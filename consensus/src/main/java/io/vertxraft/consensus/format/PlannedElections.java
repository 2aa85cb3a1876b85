package io.vertxraft.consensus.format;

/**
 * The causes of an election that the leader has initiated. Before events had the detail {@code
 * planned}, these texts identified such an election, so they cannot change.
 */
public final class PlannedElections {
  /** The cause if a leader needs a later term. */
  public static final String NEW_TERM = "begins a new term";

  private static final String TRANSFER = " hands over";

  private PlannedElections() {}

  /** Returns the cause of a leadership transfer. */
  public static String transferFrom(String leaderId) {
    return leaderId + TRANSFER;
  }

  /** Returns whether a text, which may be null, is one of these causes. */
  public static boolean isCause(String text) {
    return text != null && (text.endsWith(TRANSFER) || text.equals(NEW_TERM));
  }
}
