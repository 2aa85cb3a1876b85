package io.vertxraft.consensus;

import io.vertxraft.protocol.InstallSnapshotReply;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.MembershipEntry;

/**
 * Tracks the snapshot that a member can offer and the one that it fetches, and applies compaction
 * and snapshot installation to its log (§7).
 */
public final class Snapshots {
  private final MemberState state;
  private long availableIndex;
  private long availableTerm;
  private long fetchedIndex;
  private long bytesDone;
  private long bytesTotal;

  /** Whether this member has turned out to be unable to save its state. */
  private boolean isGapWaived;

  Snapshots(MemberState state) {
    this.state = state;
  }

  /**
   * Records this member's newest readable snapshot, which it offers as leader.
   *
   * @param lastIndex index of the snapshot's last entry; 0 if there is no snapshot
   * @param lastTerm term of that entry
   */
  public void available(long lastIndex, long lastTerm) {
    availableIndex = lastIndex;
    availableTerm = lastTerm;
    state.witnesses().learn(lastIndex);
  }

  /**
   * Returns the index up to which the survivor of a forced recovery has yet to skip; 0 if there is
   * none. Until then it appends nothing that has an effect on the state, so a snapshot of any later
   * index has the same state. It saves one as of this index and {@linkplain #installed installs}
   * it.
   */
  public long gapEnd() {
    long end = state.log().memberships().inForce().ancestry().continuesAfter();
    // A member that has lost its log only passes through the time when it was alone.
    boolean isAhead =
        end > state.log().lastIndex() && !isGapWaived && !state.eligibility().isDamaged();
    return isAhead && state.isLoneVoter() && state.configuration().members().size() == 1 ? end : 0;
  }

  /** Continues without skipping indexes until the next start, for lack of a snapshot. */
  public void waiveGap() {
    isGapWaived = true;
  }

  /** Returns whether there is a snapshot from which the log continues without a gap. */
  boolean canOffer() {
    return availableIndex > 0 && availableIndex >= state.log().firstIndex() - 1;
  }

  long availableIndex() {
    return availableIndex;
  }

  long availableTerm() {
    return availableTerm;
  }

  /**
   * Compacts entries that a durable, verified snapshot covers. Does nothing if they are already
   * compacted.
   *
   * @param firstIndex the first entry to keep; all earlier entries must be applied and durable
   */
  public void compact(long firstIndex) {
    LogView log = state.log();
    if (firstIndex <= log.firstIndex()) {
      return;
    }
    state.requireInvariant(
        firstIndex - 1 <= state.appliedIndex() && firstIndex - 1 <= log.durableIndex(),
        "entries are removed that are not applied and durable, before index",
        firstIndex);
    state.reached(Mark.LOG_COMPACTED);
    log.compactTo(firstIndex);
    state.effects().compact(firstIndex);
    if (state.role() instanceof Leader leader) {
      leader.logCompacted();
    }
    state.stepped(Probe.Step.COMPACTED);
  }

  /**
   * Records the progress of a snapshot fetch, which the follower reports to its leader.
   *
   * @param lastIndex the snapshot's last index; 0 if none is being fetched
   * @param done bytes received
   * @param total size of the snapshot; 0 while it is not known
   */
  public void progress(long lastIndex, long done, long total) {
    fetchedIndex = lastIndex;
    bytesDone = done;
    bytesTotal = total;
  }

  InstallSnapshotReply progressReply() {
    return InstallSnapshotReply.underWay(state.term(), fetchedIndex, bytesDone, bytesTotal);
  }

  /**
   * Installs another member's snapshot, which is durable locally. If the log contains the
   * snapshot's last entry, the later entries are kept; otherwise the whole log is discarded (§7).
   * {@link Effects#restoreIndex} then requests that the snapshot be loaded.
   *
   * @param snapshotTerm the term in which the snapshot was taken. Only leaders from that term on
   *     are certain to hold its entries, so this member advances to it and rejects earlier leaders
   * @return false if nothing changed, because this member leads or has already committed these
   *     entries
   */
  public boolean installed(long lastIndex, long lastTerm, long snapshotTerm, long now) {
    return installed(lastIndex, lastTerm, snapshotTerm, MembershipEntry.UNKNOWN, now);
  }

  /**
   * Installs a snapshot together with its configuration.
   *
   * @param membership the configuration as of the snapshot
   */
  public boolean installed(
      long lastIndex, long lastTerm, long snapshotTerm, MembershipEntry membership, long now) {
    return installed(lastIndex, Lineage.of(lastTerm, lastIndex, 0), snapshotTerm, membership, now);
  }

  /** Installs a snapshot together with its configuration and the lineage of its entries. */
  public boolean installed(
      long lastIndex, Lineage lineage, long snapshotTerm, MembershipEntry membership, long now) {
    long lastTerm = lineage.lastTerm();
    if (state.isLeader() && lastIndex == gapEnd()) {
      state.becomeFollower(state.term(), null, "skips the indexes of the former group", now);
      state.stepped(Probe.Step.TICK);
    }
    if (lastIndex <= state.commitIndex() || state.isLeader()) {
      state.reached(Mark.SNAPSHOT_NEEDLESS);
      return false;
    }
    state.requireInvariant(
        lastTerm <= snapshotTerm, "a snapshot of a later term than its member's", lastTerm);
    if (snapshotTerm > state.term()) {
      state.reached(Mark.SNAPSHOT_OF_LATER_TERM);
      state.becomeFollower(snapshotTerm, null, "a snapshot of that term is here", now);
    }
    LogView log = state.log();
    if (log.contains(lastIndex) && log.matches(lastIndex, lastTerm, lineage.idAt(lastIndex))) {
      state.reached(Mark.SNAPSHOT_KEPT_SUFFIX);
    } else {
      state.reached(
          log.lastIndex() > lastIndex ? Mark.SNAPSHOT_OVER_CONFLICT : Mark.SNAPSHOT_REPLACED_LOG);
      log.restartAfter(lastIndex, lineage, membership);
    }
    state.effects().restore(lastIndex);
    state.commitTo(lastIndex);
    if (state.role() instanceof Follower follower) {
      follower.verifyTo(lastIndex);
      tellLeader(lastIndex);
    }
    state.stepped(Probe.Step.INSTALLED);
    return true;
  }

  /** Acknowledges the installation without waiting for the next offer. */
  private void tellLeader(long lastIndex) {
    String leader = state.leaderId();
    if (leader != null) {
      state
          .effects()
          .sendWhenDurable(leader, InstallSnapshotReply.installed(state.term(), lastIndex));
    }
  }

  /**
   * Returns the lowest index that a responsive follower still needs; {@link Long#MAX_VALUE} if
   * there is none, or this member is not the leader.
   */
  public long retainFrom(long now) {
    return state.role() instanceof Leader leader ? leader.retainFrom(false, now) : Long.MAX_VALUE;
  }

  /**
   * Returns the lowest index that a follower will need after fetching its snapshot; {@link
   * Long#MAX_VALUE} if none fetches one, or this member is not the leader. Compacting that entry
   * would make the snapshot useless, and the follower could fetch snapshots indefinitely.
   */
  public long retainForInstalls(long now) {
    return state.role() instanceof Leader leader ? leader.retainFrom(true, now) : Long.MAX_VALUE;
  }
}
