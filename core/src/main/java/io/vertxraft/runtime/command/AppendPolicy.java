package io.vertxraft.runtime.command;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.OverflowPolicy;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import java.util.ArrayDeque;
import java.util.List;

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
  private final RaftOptions options;
  private final RaftCore core;
  private final AppliedState applied;
  private final LogTime time;

  /** The term in which this member last led. The fields below belong to it. */
  private long term;

  /** Whether the entries of earlier terms have been searched for a change of mode. */
  private boolean searched;

  /** Whether {@link #readOnly} is the mode at the end of the log. */
  private boolean modeKnown;

  private boolean readOnly;

  /** The indexes of appended entries that open a session and may not be applied yet. */
  private final ArrayDeque<Long> opening = new ArrayDeque<>();

  /** Creates the policy of one member. */
  public AppendPolicy(MemberContext parts, AppliedState applied, LogTime time) {
    this.time = time;
    this.options = parts.options();
    this.core = parts.core();
    this.applied = applied;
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

  /** Returns whether a command could take effect at the end of this leader's log. */
  boolean acceptsCommands() {
    return knowsMode() && !readOnly && !applied.isDestroyed();
  }

  private boolean rejectsOverflow() {
    return options.getSessions().getOverflowPolicy() == OverflowPolicy.REJECT;
  }

  private void enterTerm() {
    if (term != core.term()) {
      term = core.term();
      searched = false;
      modeKnown = false;
      opening.clear();
    }
  }

  private boolean knowsMode() {
    enterTerm();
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

  private Rejected inReadOnlyMode() {
    return new Rejected(
        Rejected.Reason.READ_ONLY,
        format(
            "group '%s' is in read-only mode: retry after an operator has turned it off",
            options.getGroupId()),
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
