package io.vertxraft.protocol;

/**
 * The first index of a term in a log. That term's leader wrote the entry, so all logs of one
 * history that contain the term agree on its first index.
 *
 * @param term the term
 * @param firstIndex index of the term's first entry; 0 if compaction may have removed it
 */
public record TermStart(long term, long firstIndex) {
  /** Maximum number of recent terms reported in the startup handshake. */
  public static final int COUNT_MAX = 64;

  /**
   * Returns whether the same term starts at different indexes, which proves different histories.
   */
  public boolean contradicts(TermStart other) {
    return term == other.term
        && firstIndex != 0
        && other.firstIndex != 0
        && firstIndex != other.firstIndex;
  }
}
