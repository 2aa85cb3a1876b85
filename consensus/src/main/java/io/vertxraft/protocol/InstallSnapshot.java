package io.vertxraft.protocol;

/**
 * Offers a snapshot in place of compacted entries that the receiver needs (§7). Repeated until the
 * receiver reports the installation. The receiver fetches the content from the leader or any other
 * member with {@link SnapshotRequest}. A witness needs no content: the offer tells it where its log
 * continues.
 *
 * @param term the leader's term
 * @param lastIndex last index of the leader's newest snapshot
 * @param lastTerm term of that entry
 * @param minIndex any snapshot that ends at or after this index suffices: the leader has the later
 *     entries, and retains them during the fetch
 * @param members the leader's configuration with its addresses, because the receiver may know none
 *     of the current members; {@link MembershipEntry#UNKNOWN} if the log has none
 * @param history the leader's log; {@link LogHistory#UNKNOWN} if omitted
 * @param witnessBase in an offer to a witness, the configuration as of {@code lastIndex}; otherwise
 *     {@link MembershipEntry#UNKNOWN}
 */
public record InstallSnapshot(
    long term,
    long lastIndex,
    long lastTerm,
    long minIndex,
    MembershipEntry members,
    LogHistory history,
    MembershipEntry witnessBase)
    implements Message.Immediate {

  /** Creates an offer to a data member. */
  public InstallSnapshot(
      long term,
      long lastIndex,
      long lastTerm,
      long minIndex,
      MembershipEntry members,
      LogHistory history) {
    this(term, lastIndex, lastTerm, minIndex, members, history, MembershipEntry.UNKNOWN);
  }

  /** Creates an offer without a history. */
  public InstallSnapshot(
      long term, long lastIndex, long lastTerm, long minIndex, MembershipEntry members) {
    this(term, lastIndex, lastTerm, minIndex, members, LogHistory.UNKNOWN);
  }

  /** Creates an offer without a configuration. */
  public InstallSnapshot(long term, long lastIndex, long lastTerm, long minIndex) {
    this(term, lastIndex, lastTerm, minIndex, MembershipEntry.UNKNOWN);
  }

  /** Returns whether this offer is meant for a witness, and has no content to fetch. */
  public boolean isForWitness() {
    return witnessBase.isKnown();
  }
}
