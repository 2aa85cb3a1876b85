package io.vertxraft.spi;

import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.IndexGap;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Member;
import java.util.List;

/**
 * The stored state of a stopped member whose group has permanently lost its quorum. Computes the
 * write that restarts the member as the only voter of a new group.
 *
 * @param owner the member
 * @param log its log, which must not be corrupt
 * @param snapshot its newest usable snapshot, or null
 */
public record Survivor(GroupIdentity owner, RecoveredLog log, SnapshotManifest snapshot) {
  /** Rejects a corrupt log. */
  public Survivor {
    if (log.health().damaged()) {
      throw new IllegalArgumentException(log.health().detail());
    }
  }

  /** Returns whether the log ends before the snapshot's last entry or conflicts with it. */
  private boolean beginsAfterSnapshot() {
    return snapshot != null
        && (snapshot.lastIndex() > log.lastIndex()
            || log.termAt(snapshot.lastIndex()) != snapshot.lastTerm());
  }

  /** Returns the index of the member's last entry; 0 if it has none. */
  public long lastIndex() {
    return beginsAfterSnapshot() ? snapshot.lastIndex() : log.lastIndex();
  }

  /** Returns the term of that entry. */
  public long lastTerm() {
    return beginsAfterSnapshot() ? snapshot.lastTerm() : log.termAt(log.lastIndex());
  }

  /** Returns the membership at that entry; {@link MembershipEntry#UNKNOWN} if none is recorded. */
  public MembershipEntry membership() {
    List<LogEntry> said = log.configurations();
    if (!beginsAfterSnapshot() && !said.isEmpty()) {
      return MembershipCodec.decode(said.get(said.size() - 1));
    }
    return snapshot == null ? MembershipEntry.UNKNOWN : snapshot.membership();
  }

  /** Returns whether the member is a witness, which has no state to recover a group from. */
  public boolean isWitness() {
    Member known = membership().member(owner.nodeId());
    return (known != null && known.witness()) || (snapshot != null && !snapshot.hasState());
  }

  /**
   * Returns the membership entry that makes this member the only voter of a new group.
   *
   * @param incarnation the incarnation of its storage directory
   * @param formerId the identity of the old group; 0 if unknown
   * @param newId a random identity for the new group
   * @param address the member's peer address
   * @throws IllegalStateException if the member is a witness
   */
  public MembershipEntry alone(long incarnation, long formerId, long newId, PeerAddress address) {
    if (isWitness()) {
      throw new IllegalStateException(
          owner.nodeId() + " is a witness, and has no state: use a data member");
    }
    Member known = membership().member(owner.nodeId());
    // The only voter must be able to lead, so its priority cannot be 0.
    int priority = known == null ? 1 : Math.max(1, known.priority());
    return membership()
        .beginningAnew(
            formerId,
            newId,
            Member.voter(owner.nodeId(), incarnation, address.host(), address.port(), priority),
            issuedIndex() + IndexGap.afterForcedRecovery(newId));
  }

  /** An earlier recovery may not have skipped its indexes yet. */
  private long issuedIndex() {
    return Math.max(lastIndex(), membership().ancestry().continuesAfter());
  }

  /**
   * Returns the write that appends the entry in a new term, in which the member votes for itself.
   * If the entry skips indexes, the term is above any that the former group can have reached, and
   * follows the system clock; see {@link IndexGap}.
   */
  public StorageWrite write(MembershipEntry alone) {
    return write(alone, System.currentTimeMillis());
  }

  /**
   * Does the same as {@link #write(MembershipEntry)} at a given time.
   *
   * @param nowMs the wall-clock time in milliseconds since the epoch
   */
  public StorageWrite write(MembershipEntry alone, long nowMs) {
    long term = 1 + Math.max(log.hardState().term(), snapshot == null ? 0 : snapshot.term());
    long gap = alone.ancestry().continuesAfter() - lastIndex();
    if (gap > 0) {
      term = Math.max(term + IndexGap.terms(gap), IndexGap.recoveredTerm(issuedIndex(), nowMs));
    }
    LogEntry entry =
        new EntryCodec(owner.groupId())
            .encode(
                lastIndex() + 1,
                term,
                EntryType.CONFIGURATION,
                MembershipCodec.encodeForced(alone, term));
    StorageWrite.LogStart start =
        beginsAfterSnapshot() ? new StorageWrite.LogStart(lastIndex() + 1, lastTerm()) : null;
    return new StorageWrite(new HardState(term, owner.nodeId()), start, 0, List.of(entry));
  }
}
