package io.vertxraft.runtime.command;

import static io.vertxraft.impl.text.Text.format;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.state.TimedState;
import io.vertxraft.impl.text.Words;
import io.vertxraft.runtime.command.Proposal.Claim;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The work that a leader has admitted and not yet applied, wherever it waits, and the timers that
 * precede it. Decides whether a further command can finish: one that is rejected at once has
 * certainly not been applied, whereas one that times out has an unknown outcome and still costs its
 * time. Confined to the node's context, unless a method says otherwise.
 *
 * <p>Nothing is rejected until work has waited for a <em>short wait</em>, a tenth of the default
 * timeout. From then on, a command is rejected if it would wait for most of its timeout.
 *
 * <p>That rule alone would keep the queue as long as the timeouts, and whoever sends most would
 * fill it. A queue that has reached its limit therefore starts <em>shedding</em>: the members share
 * one short wait equally, for as long as more is offered than the group can apply. A burst, or
 * callers that wait for their replies, never start it unless they reach that limit. A client's own
 * limit may keep the queue below it, so a client that rejects calls starts it at two short waits.
 */
final class Backlog {
  private static final int SHORT_WAITS_PER_TIMEOUT = 10;

  private static final long REPORTED_NANOS = MILLISECONDS.toNanos(2_000);

  /** Timers that are less late than this are not counted. */
  private static final long TIMERS_LATE_MS = 100;

  private final long timeoutNanos;
  private final long shortNanos;
  private final FairShares shares;

  /**
   * The proposals that this member has taken as leader; those that have left are removed lazily.
   */
  private final ArrayDeque<Proposal> taken = new ArrayDeque<>(0);

  private final Map<CommandId, Proposal> attempts = new HashMap<>();
  private final Pace commandPace = new Pace();
  private final Pace timerPace = new Pace();

  /** The number of commands in the proposals of {@link #taken} that have not left. */
  private long takenCommands;

  private long appliedSinceFlush;
  private long timersFired;
  // Written on the node's context, and read by the callers' threads.
  private volatile boolean leads;
  private volatile Proposal oldest;
  private volatile long timersDue;
  private volatile long timersLateNanos;
  private volatile long appliedAt;

  // Written on any thread.
  private volatile boolean hasRejected;
  private volatile long rejectsUntil;
  private volatile boolean isReported;

  /**
   * Written under this object's lock, like the two fields below and each {@link FairShares.Excess}.
   */
  private volatile boolean sheds;

  private final FairShares.Excess offered = new FairShares.Excess();

  /** The pace at which shedding began. A short queue would mistake its latency for a later one. */
  private long shedNanosEach;

  /** Creates an empty backlog for a member with the given default timeout. */
  Backlog(long timeoutNanos) {
    this.timeoutNanos = timeoutNanos;
    this.shortNanos = timeoutNanos / SHORT_WAITS_PER_TIMEOUT;
    this.shares = new FairShares(shortNanos);
  }

  FairShares shares() {
    return shares;
  }

  /** Returns whether this leader has work that has waited for a short wait. Thread-safe. */
  boolean isLate(long now) {
    return lateNanos(now) > shortNanos;
  }

  private long lateNanos(long now) {
    Proposal first = oldest;
    return leads ? Math.max(timersLateNanos, first == null ? 0 : now - first.takenAt()) : 0;
  }

  /** Returns why a proposal must not be queued, or null. Thread-safe. */
  Rejected refusal(Proposal proposal, long now) {
    return sheds || isLate(now) ? decide(proposal, now) : null;
  }

  private synchronized Rejected decide(Proposal proposal, long now) {
    shares.findSession(proposal);
    long pending = shares.pending();
    long waitNanos = isLate(now) ? waitNanos(pending) : 0;
    long allowedNanos = proposal.conditions.deadlineNanos();
    updateShedding(proposal.conditions, waitNanos, now);
    long nanosEach = Math.min(shedNanosEach, commandPace.nanosEachMax());
    if (sheds) {
      offered.add(proposal.commands * nanosEach, shortNanos, now);
    }
    // Shedding one ordered command would fail all behind it. Its stream slows down by itself.
    boolean isShed = sheds && !proposal.isOrdered && shares.isExceeded(proposal, nanosEach, now);
    if (waitNanos > mostOf(allowedNanos)) {
      return rejection(
          waitNanos,
          format(
              "the write would wait %d ms behind %s, too long for its timeout of %d ms",
              NANOSECONDS.toMillis(waitNanos), ahead(pending), NANOSECONDS.toMillis(allowedNanos)),
          now);
    }
    return isShed
        ? rejection(
            pending * nanosEach,
            format(
                "more writes arrive than the group can apply (%d ms of work: %s), and this caller"
                    + " has used its share",
                NANOSECONDS.toMillis(pending * nanosEach), ahead(pending)),
            now)
        : null;
  }

  /** Ends shedding once less is offered than applied, and starts it when the wait is too long. */
  private void updateShedding(Proposal.Conditions conditions, long waitNanos, long now) {
    boolean overflows = conditions.call().overflows();
    // A client whose calls are all pending offers nothing, although its overload lasts.
    sheds = sheds && leads && (overflows || isLate(now) || offered.nanos(now) > 0);
    if (waitNanos > (overflows ? 2 * shortNanos : limitNanos(conditions.deadlineNanos()))) {
      shedNanosEach = commandPace.nanosEach();
      offered.add(shortNanos, shortNanos, now);
      sheds = true;
    }
  }

  private long waitNanos(long pending) {
    return pending * commandPace.nanosEach() + timersDue * timerPace.nanosEach();
  }

  /** Leaves a margin for the error of the estimate, and for the reply. */
  private static long mostOf(long nanos) {
    return nanos - nanos / 5;
  }

  /** Returns the wait that starts shedding. One impatient caller must not start it for all. */
  private long limitNanos(long allowedNanos) {
    Proposal first = oldest;
    long longest = Math.max(allowedNanos, first == null ? 0 : first.conditions.deadlineNanos());
    return Math.max(longest / 2, mostOf(timeoutNanos));
  }

  private String ahead(long pending) {
    long timers = timersDue;
    String writes = Words.count(pending, "pending write", "pending writes");
    if (timers == 0) {
      return writes;
    }
    String overdue = Words.count(timers, "overdue timer", "overdue timers");
    return pending == 0 ? overdue : writes + " and " + overdue;
  }

  private Rejected rejection(long waitNanos, String why, long now) {
    rejectsUntil = now + REPORTED_NANOS;
    hasRejected = true;
    return new Rejected(
        why + "; retry with backoff, send less, or make the handlers faster",
        Math.max(1, NANOSECONDS.toMillis(waitNanos)));
  }

  /**
   * Describes a backlog that an operator should know of, or returns null. It is reported from a
   * wait of two seconds or a rejection, until the wait is below one second. Thread-safe.
   */
  BacklogReport report(long now) {
    long lateNanos = lateNanos(now);
    boolean rejects = leads && hasRejected && rejectsUntil - now > 0;
    isReported = rejects || lateNanos > (isReported ? REPORTED_NANOS / 2 : REPORTED_NANOS);
    return isReported
        ? new BacklogReport(
            ahead(shares.pending()),
            timersDue > 0,
            rejects,
            lateNanos > REPORTED_NANOS && now - appliedAt > REPORTED_NANOS)
        : null;
  }

  /** Counts a proposal that was not rejected for the share of its source. Thread-safe. */
  void count(Proposal proposal) {
    proposal.claim = Claim.SHARE;
    shares.enter(proposal);
  }

  /** Records that this member has taken a counted proposal for its own log. */
  void take(Proposal proposal, long now) {
    if (takenCommands == 0) {
      commandPace.begin(now);
      oldest = proposal;
    }
    proposal.claim = Claim.BACKLOG;
    takenCommands += proposal.commands;
    taken.add(proposal);
    if (proposal.isResumable()) {
      attempts.putIfAbsent(proposal.id, proposal);
    }
  }

  /** Returns the pending earlier attempt of a proposal, or null. */
  Proposal earlierAttempt(Proposal retry) {
    return attempts.get(retry.id);
  }

  /** Records that a proposal is applied, or never will be by this leader. */
  void left(Proposal proposal) {
    if (proposal.isInBacklog()) {
      takenCommands -= proposal.commands;
      appliedSinceFlush += proposal.index > 0 ? proposal.commands : 0;
      if (proposal.isResumable()) {
        attempts.remove(proposal.id, proposal);
      }
    }
    if (proposal.isInBacklog() || proposal.claim == Claim.SHARE) {
      shares.left(proposal);
      proposal.claim = Claim.BUDGET;
    }
  }

  /** Ends a batch of calls of {@link #left}. */
  void flush(long now) {
    while (!taken.isEmpty() && !taken.peek().isInBacklog()) {
      taken.remove();
    }
    if (taken.size() > 2 * takenCommands + 1_024) {
      // One stuck proposal must not retain all that were rejected behind it.
      taken.removeIf(proposal -> !proposal.isInBacklog());
    }
    oldest = taken.peek();
    commandPace.completed(appliedSinceFlush, takenCommands, now);
    if (appliedSinceFlush > 0) {
      appliedAt = now;
      appliedSinceFlush = 0;
    }
  }

  /** Returns the proposals that have outlived their callers. */
  List<Proposal> lingering() {
    return taken.stream().filter(proposal -> proposal.lingers).toList();
  }

  /**
   * Learns that this member leads, and how far its timers are behind.
   *
   * @param timers null if the state machine has none
   */
  void lead(TimedState.Timers timers, long logTimeMs, long now) {
    if (!leads) {
      commandPace.begin(now);
      appliedAt = now;
      leads = true;
    }
    long lateMs = timers == null ? 0 : logTimeMs - Math.min(logTimeMs, timers.nextDueMs());
    if (lateMs < TIMERS_LATE_MS) {
      forgetTimers();
      return;
    }
    long fired = timers.fired();
    long due = timers.dueAt(logTimeMs);
    if (timersLateNanos == 0 || fired < timersFired) {
      timerPace.begin(now);
    } else {
      timerPace.completed(fired - timersFired, due, now);
    }
    timersFired = fired;
    timersDue = due;
    timersLateNanos = MILLISECONDS.toNanos(lateMs);
  }

  private void forgetTimers() {
    if (timersLateNanos != 0) {
      timersDue = 0;
      timersLateNanos = 0;
    }
  }

  /** Learns that this member no longer leads. */
  void follow() {
    leads = false;
    forgetTimers();
  }
}
