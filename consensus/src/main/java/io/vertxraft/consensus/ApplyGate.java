package io.vertxraft.consensus;

/**
 * Withholds committed entries from the state machine until the term in which their commit was
 * learned is durable. Otherwise a persistent state machine could restart in an earlier term, whose
 * leader may lack entries that it has applied.
 */
final class ApplyGate {
  private record TermWrite(long seq) {}

  private TermWrite underWay;
  private long releasedIndex;

  /** Creates a gate; entries up to {@code releasedIndex} were released before the restart. */
  ApplyGate(long releasedIndex) {
    this.releasedIndex = releasedIndex;
  }

  /** Closes the gate until write {@code seq}, which holds a new term or vote, is durable. */
  void hardStateIssued(long seq) {
    underWay = new TermWrite(seq);
  }

  void persisted(long seq) {
    if (underWay != null && underWay.seq() <= seq) {
      underWay = null;
    }
  }

  boolean isOpen() {
    return underWay == null;
  }

  long releasedIndex() {
    return releasedIndex;
  }

  /** Returns the index up to which entries may be applied, or 0 if it has not advanced. */
  long release(long commitIndex) {
    if (underWay != null || commitIndex <= releasedIndex) {
      return 0;
    }
    releasedIndex = commitIndex;
    return commitIndex;
  }
}
