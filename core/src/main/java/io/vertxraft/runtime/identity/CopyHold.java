package io.vertxraft.runtime.identity;

import io.vertxraft.RaftStatus;
import io.vertxraft.consensus.LogView;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.state.PresenceState;
import io.vertxraft.impl.state.TimedState;
import io.vertxraft.protocol.CopyCause;
import io.vertxraft.runtime.command.AppendPolicy;
import io.vertxraft.runtime.command.AppliedState;
import io.vertxraft.runtime.command.CopyRecord;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.recovery.MemberMetadata;
import io.vertxraft.runtime.recovery.MemberRecovery;
import io.vertxraft.spi.SnapshotManifest;
import java.lang.System.Logger;
import java.util.Optional;

/**
 * Records in the log that a group is a copy. That makes it read-only if its state machine
 * {@linkplain TimedState#actsByItself acts by itself}, and delays the new clients of a {@link
 * PresenceState}. Confined to the node's context, except for {@link #notice}.
 *
 * <p>A member that starts with copied data <em>marks</em> the end of its log in its directory,
 * before its first write. While it has the mark, it leads only by first appending an entry that
 * records the copy. It drops the mark when it has applied such an entry that its copied log did not
 * have. A member that starts late therefore does not repeat what an operator has ended.
 *
 * <p>A member that starts empty has no mark, and needs none: the copy's first leader appends the
 * entry before any that admits such a member.
 */
public final class CopyHold implements AppendPolicy.Copy {
  private static final Logger LOG = Logs.of(CopyHold.class);

  private final MemberContext parts;
  private final RaftCore core;
  private final MemberRecovery.Opened opened;
  private final AppliedState applied;

  private final Optional<TimedState> timed;
  private final boolean hasPresence;

  private CopyRecord mark = CopyRecord.NONE;

  /** The last term in which this member has logged the notice as leader. */
  private long loggedTerm;

  private volatile String notice;
  private CopyRecord noticed = CopyRecord.NONE;

  CopyHold(MemberContext parts, MemberRecovery.Opened opened, AppliedState applied) {
    this.parts = parts;
    this.core = parts.core();
    this.opened = opened;
    this.applied = applied;
    this.timed = parts.features().timed();
    this.hasPresence = parts.features().presence().isPresent();
  }

  /**
   * Marks copied data; call before the member's first write.
   *
   * @param isRelocated the result of {@link Relocation#check}; false on a host
   */
  void start(boolean isRelocated) {
    if (timed.isEmpty() && !hasPresence) {
      return;
    }
    MemberMetadata metadata = opened.metadata();
    long place = Relocation.place(parts, opened, isRelocated);
    boolean hasMoved =
        place != 0 && place != metadata.place() && Relocation.isElsewhere(parts, opened);
    mark = metadata.copyMark();
    CopyCause cause = causeAtStart(hasMoved);
    if (cause != null && (hasPresence || timed.orElseThrow().actsByItself())) {
      store(new CopyRecord(cause, core.log().lastIndex(), core.log().lastTerm()));
    }
    metadata.place(place).onFailure(parts::storageFailed);
  }

  private CopyCause causeAtStart(boolean hasMoved) {
    if (endsWithImport()) {
      return CopyCause.RESTORE;
    } else if (endsWithForcedEntry()) {
      return CopyCause.RECOVERY;
    } else if (!hasMoved) {
      return null;
    }
    return mark.isOpen() ? mark.cause() : CopyCause.RELOCATION;
  }

  /** The only other snapshot that skips indexes follows a forced recovery. */
  private boolean endsWithImport() {
    if (opened.toLoad() == null) {
      return false;
    }
    SnapshotManifest snapshot = opened.toLoad().manifest();
    return snapshot.skippedIndexes() > 0
        && snapshot.membership().ancestry().epoch() == 0
        && snapshot.lastIndex() == core.log().lastIndex();
  }

  /** No later configuration of such a group is the first entry of its term. */
  private boolean endsWithForcedEntry() {
    LogView log = core.log();
    long last = log.lastIndex();
    return log.memberships().inForce().ancestry().epoch() > 0
        && log.memberships().index() == last
        && log.contains(last - 1)
        && log.termAt(last - 1) != log.lastTerm();
  }

  private void store(CopyRecord next) {
    mark = next;
    opened.metadata().copyMark(next).onFailure(parts::storageFailed);
  }

  @Override
  public boolean isMarked() {
    return mark.isOpen() && !applied.copy().follows(mark);
  }

  @Override
  public boolean startsReadOnly() {
    return timed.isPresent();
  }

  /**
   * A leader whose log may have the entry already first applies it. After a relocation it cannot
   * wait, because it would record addresses meanwhile, which stand for that entry.
   */
  @Override
  public CopyCause dueCause() {
    if (!isMarked()) {
      return null;
    } else if (mark.cause() != CopyCause.RELOCATION) {
      return core.isReady() || isFirstLeader() ? mark.cause() : null;
    } else if (Relocation.isElsewhere(parts, opened)) {
      return mark.cause();
    }
    // The group has run at these addresses, for example while this member was down.
    store(mark.closed());
    return null;
  }

  private boolean isFirstLeader() {
    LogView log = core.log();
    return log.contains(mark.index())
        && log.contains(mark.index() + 1)
        && log.termAt(mark.index() + 1) == core.term();
  }

  @Override
  public void turnEnded() {
    if (mark.isOpen() && !isMarked()) {
      store(mark.closed());
    }
    CopyRecord recorded = applied.copy();
    if (!recorded.equals(noticed)) {
      noticed = recorded;
      notice = recorded.isOpen() ? recorded.explanation() : null;
    }
    if (notice != null && core.isReady() && !mark.isOpen() && loggedTerm != core.term()) {
      loggedTerm = core.term();
      LOG.log(
          Logger.Level.WARNING,
          "group ''{0}'' on node ''{1}'': {2}",
          parts.options().getGroupId(),
          core.nodeId(),
          notice);
    }
  }

  /** Returns whether this member has applied read-only mode, or leads and is about to. */
  public boolean isReadOnly() {
    return applied.isReadOnly() || (core.isLeader() && isMarked() && startsReadOnly());
  }

  /** Returns whether the group is read-only as a copy, or may be about to become so. */
  public boolean awaitsOperator() {
    return applied.copy().isOpen() || (isMarked() && startsReadOnly());
  }

  /** Sets the mode in a status that has the state machine's notice, and adds the reason. */
  void describe(RaftStatus target) {
    target.setReadOnly(isReadOnly()).setNotice(notice(target.getNotice()));
  }

  /** Returns a state machine's notice, after the reason why this copy is read-only. */
  public String notice(String ofState) {
    String own = notice;
    if (own == null || ofState == null) {
      return own == null ? ofState : own;
    }
    return own + "; " + ofState;
  }
}
