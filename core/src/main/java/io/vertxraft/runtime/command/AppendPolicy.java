package io.vertxraft.runtime.command;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.OverflowPolicy;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.impl.state.PresenceState;
import io.vertxraft.protocol.CopyCause;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.runtime.context.ConsensusHost;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;

/**
 * Enforces read-only mode and the limits of the session table on the leader, before the log.
 * Members apply whatever is in the log, so none of them can make them diverge. Confined to the
 * node's context.
 *
 * <p>Invariants: no command that can take effect follows an entry that turns read-only mode on,
 * until one turns it off. With {@link OverflowPolicy#REJECT}, no entry that this leader appends
 * evicts a session. No command that it appends is refused for lack of a slot. The first two depend
 * on the whole log, so a new leader waits for the entries of earlier terms to be applied, unless it
 * can see that they do not matter.
 */
public final class AppendPolicy {
  /** A member's knowledge that its data is a copy, which its log must record before it serves. */
  public interface Copy {
    /** Returns whether this member has yet to apply the entry that records the copy. */
    boolean isMarked();

    /** Returns whether that entry turns read-only mode on. */
    boolean startsReadOnly();

    /** Returns the cause for which this leader must append that entry now, or null. */
    CopyCause dueCause();

    /** Follows the applied state. */
    void turnEnded();
  }

  private final ConsensusHost host;
  private final Copy copy;
  private final RaftOptions options;
  private final RaftCore core;
  private final AppliedState applied;
  private final LogTime time;
  private final Optional<PresenceState> presence;

  /** The term in which this member last led. The fields below belong to it. */
  private long term;

  /** Whether the entries of earlier terms have been searched for a change of mode. */
  private boolean searched;

  /** Whether {@link #readOnly} is the mode at the end of the log. */
  private boolean modeKnown;

  private boolean readOnly;

  /** Whether this leader has appended the entry that records a copy. */
  private boolean hasHeldCopy;

  /** Whether this leader has found that no inherited session is left. */
  private boolean hasNoInherited;

  /** The indexes of appended entries that open a session and may not be applied yet. */
  private final ArrayDeque<Long> opening = new ArrayDeque<>();

  /** Creates the policy of one member. */
  public AppendPolicy(MemberContext parts, AppliedState applied, LogTime time, Copy copy) {
    this.host = parts.host();
    this.copy = copy;
    this.presence = parts.features().presence();
    this.time = time;
    this.options = parts.options();
    this.core = parts.core();
    this.applied = applied;
    time.readOnlyWhile(() -> core.isReady() && !isWritable());
  }

  /** Records a copy, before this leader appends anything else. */
  void turnEnded() {
    copy.turnEnded();
    if (!core.isLeader() || !copy.isMarked()) {
      return;
    }
    enterTerm();
    boolean mayAppend =
        !core.leadership().holdsProposals()
            && !core.eligibility().isDiskLow()
            && !core.witnesses().isLocal();
    CopyCause cause = mayAppend && !hasHeldCopy ? copy.dueCause() : null;
    if (cause != null) {
      hasHeldCopy = true;
      if (copy.startsReadOnly()) {
        modeKnown = true;
        readOnly = true;
      }
      byte[] entry =
          copy.startsReadOnly()
              ? Envelope.readOnlyCopy(cause, term)
              : Envelope.writableCopy(cause, term);
      time.stamp(entry, time.nowMs());
      host.step(raft -> raft.propose(List.of(entry)));
    }
  }

  AppliedState applied() {
    return applied;
  }

  /** Returns whether this leader cannot yet decide on an entry of the given kind. */
  boolean isUndecided(Envelope.Kind kind) {
    return switch (kind) {
      case COMMAND -> !knowsMode();
      case OPEN_SESSION -> rejectsOverflow() && !core.isReady();
      case READ_ONLY -> !knowsMode();
      default -> false;
    };
  }

  /** Returns whether this leader may do work that no caller has asked for. */
  boolean acceptsCommands() {
    return isWritable() && !applied.isDestroyed();
  }

  /** The end of read-only mode counts only once it is committed. */
  private boolean isWritable() {
    return knowsMode() && !readOnly && !applied.isReadOnly();
  }

  private boolean rejectsOverflow() {
    return options.getSessions().getOverflowPolicy() == OverflowPolicy.REJECT;
  }

  private void enterTerm() {
    if (term != core.term()) {
      term = core.term();
      searched = false;
      modeKnown = false;
      hasHeldCopy = false;
      hasNoInherited = false;
      opening.clear();
    }
  }

  private boolean knowsMode() {
    enterTerm();
    if (!modeKnown && copy.isMarked()) {
      return false;
    }
    if (!modeKnown && (core.isReady() || (!searched && isModeApplied()))) {
      modeKnown = true;
      readOnly = applied.isReadOnly();
    }
    searched = true;
    return modeKnown;
  }

  /** Returns whether all entries that are not applied are in memory, and none changes the mode. */
  private boolean isModeApplied() {
    long pending = core.log().lastIndex() - applied.index();
    List<LogEntry> entries =
        core.log()
            .cachedFrom(
                applied.index() + 1, (int) Math.min(pending, Integer.MAX_VALUE), Integer.MAX_VALUE);
    return entries.size() == pending && entries.stream().noneMatch(Envelope::switchesReadOnly);
  }

  /**
   * Returns why an entry must not be appended, or null; the caller must then append it. The entry's
   * kind must not be {@linkplain #isUndecided undecided}.
   *
   * @param index the index that the entry will have
   */
  Rejected refusal(byte[] entry, long index) {
    if (applied.isDestroyed()) {
      return Rejections.destroyed(options.getGroupId());
    }
    EntryType type = EntryCodec.typeOf(entry);
    if (type != EntryType.ENVELOPE) {
      return readOnly && type == EntryType.COMMAND ? inReadOnlyMode() : null;
    }
    return switch (Envelope.kindOfUnsealed(entry)) {
      case COMMAND -> command(Envelope.ofUnsealed(entry), index);
      case OPEN_SESSION -> rejectsOverflow() ? open(Envelope.ofUnsealed(entry), index) : null;
      case READ_ONLY -> {
        readOnly = Envelope.ofUnsealed(entry).sequence() != 0;
        yield null;
      }
      default -> null;
    };
  }

  private Rejected command(Envelope command, long index) {
    if (applied.isSettled(command.sessionId(), command.sequence())) {
      // The retry of an applied command still gets its reply.
      return null;
    }
    if (readOnly) {
      return inReadOnlyMode();
    }
    if (mayHaveInherited() && joins(command)) {
      return awaitsInherited();
    }
    return command.sessionId() == 0 || applied.hasSlotFor(command, index)
        ? null
        : new Rejected(
            Rejected.Reason.OVERLOADED,
            format(
                "the session table has no slot for a command of session %d, because too many"
                    + " replies are unacknowledged: retry with backoff",
                command.sessionId()),
            null);
  }

  /** Until a leader is ready, the entry that records a copy may be in its log, but not applied. */
  private boolean mayHaveInherited() {
    if (presence.isEmpty() || hasNoInherited) {
      return false;
    }
    hasNoInherited = core.isReady() && !copy.isMarked() && applied.inheritedUntilMs() == 0;
    return !hasNoInherited;
  }

  private boolean joins(Envelope command) {
    return CommandBodies.commandsOf(command).stream()
        .map(part -> Buffer.buffer().appendBytes(part.bytes(), part.from(), part.length()))
        .anyMatch(presence.get()::joins);
  }

  private Rejected awaitsInherited() {
    long untilMs = applied.inheritedUntilMs();
    return new Rejected(
        Rejected.Reason.OVERLOADED,
        untilMs == 0
            ? format("the leader of group '%s' is not ready: retry", options.getGroupId())
            : format(
                "group '%s' was restored, recovered or moved, and admits no node until its"
                    + " inherited sessions have expired: retry in %d ms",
                options.getGroupId(), Math.max(0, untilMs - time.nowMs())),
        null);
  }

  private Rejected inReadOnlyMode() {
    String detail =
        applied.copy().isOpen()
            ? applied.copy().explanation()
            : "retry after an operator has turned it off";
    return new Rejected(
        Rejected.Reason.READ_ONLY,
        format("group '%s' is in read-only mode: %s", options.getGroupId(), detail),
        null);
  }

  private Rejected open(Envelope request, long index) {
    enterTerm();
    while (!opening.isEmpty() && opening.peek() <= applied.index()) {
      opening.poll();
    }
    // The table may already count the sessions of the batch in flight, which their ids reveal.
    long waiting = opening.stream().filter(id -> id > applied.newestSessionId()).count();
    int limit = request.terms().sessionsMax();
    if (applied.sessions() + waiting >= limit) {
      time.sessionRefused(limit);
      return new Rejected(
          Rejected.Reason.SESSIONS_FULL,
          format(
              "the group serves sessions.countMax = %d sessions, and no more can be opened: retry"
                  + " after one has expired, close sessions, or raise the limit",
              limit),
          null);
    }
    opening.add(index);
    return null;
  }
}
