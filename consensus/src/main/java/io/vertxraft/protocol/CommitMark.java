package io.vertxraft.protocol;

/**
 * The last entry that a member knows to be committed, and holds durably.
 *
 * @param index its index; 0 for none
 * @param term its term
 * @param termId the {@linkplain Lineage id} of that term; 0 if it is not known
 */
public record CommitMark(long index, long term, long termId) {
  /** No entry is known to be committed. */
  public static final CommitMark NONE = new CommitMark(0, 0, 0);
}
