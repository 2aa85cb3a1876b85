package io.vertxraft.consensus;

/**
 * The state of one leadership transfer (thesis 3.10). First the target catches up to the index at
 * which the transfer began, while the leader still accepts commands. Then the leader holds back
 * commands, replicates the rest and asks the target to campaign.
 */
final class TransferProgress {
  private final String target;
  private final long startIndex;
  private long deadline;
  private boolean holding;
  private boolean asked;

  TransferProgress(String target, long startIndex, long deadline) {
    this.target = target;
    this.startIndex = startIndex;
    this.deadline = deadline;
  }

  String target() {
    return target;
  }

  /** Returns whether commands are held back. */
  boolean isHolding() {
    return holding;
  }

  /** Returns whether the target has been asked to campaign. */
  boolean isAsked() {
    return asked;
  }

  boolean isOver(long now) {
    return now - deadline >= 0;
  }

  /**
   * Records the target's match index, and returns whether to ask it to campaign now.
   *
   * @param holdUntil the new deadline if holding begins now
   * @param committed whether the whole log is committed
   */
  boolean progressed(long matchIndex, long lastIndex, long holdUntil, boolean committed) {
    if (!holding && matchIndex >= startIndex) {
      holding = true;
      deadline = holdUntil;
    }
    if (asked || matchIndex < lastIndex || !committed) {
      return false;
    }
    asked = true;
    return true;
  }
}
