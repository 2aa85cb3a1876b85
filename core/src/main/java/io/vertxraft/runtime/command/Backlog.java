package io.vertxraft.runtime.command;

import static io.vertxraft.impl.text.Text.format;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.state.TimedState;
import io.vertxraft.impl.text.Words;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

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

  private static final int IDLE_SESSIONS_MAX = 256;
  private static final long REPORTED_NANOS = MILLISECONDS.toNanos(2_000);

  /** Timers that are less late than this are not counted. */
  private static final long TIMERS_LATE_MS = 100;

  /** A leaky bucket: the offered work, admitted or not, less the time that has passed. */
  private static final class Excess {
    private long nanos;
    private long at;

    long nanos(long now) {
      return nanos == 0 ? 0 : Math.max(0, nanos - Math.max(0, now - at));
    }

    void add(long work, long nanosMax, long now) {
      nanos = Math.min(nanosMax, nanos(now) + work);
      at = now;
    }
  }

  /** The commands that one member, or one of its sessions, has submitted. */
  static final class Source {
    /** Two counters, so that callers do not contend with the node's context. */
    private final AtomicLong entered = new AtomicLong();

    private final AtomicLong left = new AtomicLong();
    private final Excess offered = new Excess();

    /** A member's sessions, as seen during backlogs. Confined to the node's context. */
    private final Map<Long, Source> sessions = new HashMap<>();

    /** How many of those have pending commands. Confined likewise. */
    private int activeSessions;

    private Source session(long id) {
      if (sessions.size() > 2 * activeSessions + IDLE_SESSIONS_MAX) {
        sessions.values().removeIf(session -> session.pending() == 0);
      }
      return sessions.computeIfAbsent(id, unknown -> new Source());
    }

    private long pending() {
      long gone = left.get();
      return entered.get() - gone;
    }
  }

  private final long timeoutNanos;
  private final long shortNanos;
  private final Source local = new Source();
  private final Map<String, Source> peers = new ConcurrentHashMap<>(2);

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
  private volatile boolean leads;
  private volatile Proposal oldest;
  private volatile long timersDue;
  private volatile long timersLateNanos;
  private volatile long appliedAt;
  private volatile boolean hasRejected;
  private volatile long rejectsUntil;
  private volatile boolean isReported;

  /** Written under this object's lock, like the two fields below and each {@link Excess}. */
  private volatile boolean sheds;

  private final Excess offered = new Excess();

  /** The pace at which shedding began. A short queue would mistake its latency for a later one. */
  private long shedNanosEach;

  /** Creates an empty backlog for a member with the given default timeout. */
  Backlog(long timeoutNanos) {
    this.timeoutNanos = timeoutNanos;
    this.shortNanos = timeoutNanos / SHORT_WAITS_PER_TIMEOUT;
  }

  Source local() {
    return local;
  }

  Source of(String peer) {
    return peers.computeIfAbsent(peer, unknown -> new Source());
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
    Proposal.Conditions conditions = proposal.conditions;
    int commands = proposal.commands;
    if (proposal.id != null) {
      proposal.session = conditions.source().session(proposal.id.sessionId());
    }
    long pending = pending();
    long waitNanos = isLate(now) ? waitNanos(pending) : 0;
    long allowedNanos = conditions.deadlineNanos();
    boolean overflows = conditions.call().overflows();
    // A client whose calls are all pending offers nothing, although its overload lasts.
    sheds = sheds && leads && (overflows || isLate(now) || offered.nanos(now) > 0);
    if (waitNanos > (overflows ? 2 * shortNanos : limitNanos(allowedNanos))) {
      shedNanosEach = commandPace.nanosEach();
      offered.add(shortNanos, shortNanos, now);
      sheds = true;
    }
    long nanosEach = Math.min(shedNanosEach, commandPace.nanosEachMax());
    if (sheds) {
      offered.add(commands * nanosEach, shortNanos, now);
    }
    // Shedding one ordered command would fail all behind it. Its stream slows down by itself.
    boolean isShed = sheds && !proposal.isOrdered && exceedsShare(proposal, nanosEach, now);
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

  private long pending() {
    long pending = local.pending();
    for (Source peer : peers.values()) {
      pending += peer.pending();
    }
    return pending;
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

  /**
   * Returns whether a member exceeds its share, and a session its part of that. Remote clients are
   * sessions of the member that they call, so a busy one must not starve that member's others.
   */
  private boolean exceedsShare(Proposal proposal, long nanosEach, long now) {
    Source member = proposal.conditions.source();
    int members = local == member || local.pending() > 0 ? 1 : 0;
    for (Source peer : peers.values()) {
      members += peer == member || peer.pending() > 0 ? 1 : 0;
    }
    boolean ofMember = exceedsPart(member, members, proposal, nanosEach, now);
    Source session = proposal.session;
    if (session == null) {
      return ofMember;
    }
    int parts = members * (member.activeSessions + (session.pending() == 0 ? 1 : 0));
    boolean ofSession = exceedsPart(session, parts, proposal, nanosEach, now);
    // Parts of less than one command would together exceed the short wait.
    return ofMember && (ofSession || parts * nanosEach > shortNanos);
  }

  /**
   * Returns whether a source offers more than its part of the capacity, and has filled its part of
   * a short wait. A modest one is thus served even while the queue is still long.
   */
  private boolean exceedsPart(Source source, int parts, Proposal next, long nanosEach, long now) {
    boolean isBusy =
        next.conditions.call().overflows() || source.offered.nanos(now) > shortNanos / 2;
    source.offered.add(nanosEach * next.commands * parts, shortNanos, now);
    return isBusy && source.pending() * nanosEach > shortNanos / parts;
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
            ahead(pending()),
            timersDue > 0,
            rejects,
            lateNanos > REPORTED_NANOS && now - appliedAt > REPORTED_NANOS)
        : null;
  }

  /** Counts an admitted proposal until it has {@link #left}. Thread-safe. */
  void enter(Proposal proposal) {
    proposal.isCounted = true;
    proposal.conditions.source().entered.addAndGet(proposal.commands);
    if (proposal.session != null) {
      proposal.conditions.source().activeSessions += proposal.session.pending() == 0 ? 1 : 0;
      proposal.session.entered.addAndGet(proposal.commands);
    }
  }

  /** Records that this member has taken a counted proposal for its own log. */
  void take(Proposal proposal, long now) {
    if (takenCommands == 0) {
      commandPace.begin(now);
      oldest = proposal;
    }
    proposal.isTaken = true;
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
    if (proposal.isCounted) {
      proposal.isCounted = false;
      AtomicLong left = proposal.conditions.source().left;
      left.lazySet(left.get() + proposal.commands);
      if (proposal.session != null) {
        proposal.session.left.addAndGet(proposal.commands);
        proposal.conditions.source().activeSessions -= proposal.session.pending() == 0 ? 1 : 0;
      }
    }
    if (proposal.isTaken) {
      proposal.isTaken = false;
      takenCommands -= proposal.commands;
      appliedSinceFlush += proposal.index > 0 ? proposal.commands : 0;
      if (proposal.isResumable()) {
        attempts.remove(proposal.id, proposal);
      }
    }
  }

  /** Ends a batch of calls of {@link #left}. */
  void flush(long now) {
    while (!taken.isEmpty() && !taken.peek().isTaken) {
      taken.remove();
    }
    if (taken.size() > 2 * takenCommands + 1_024) {
      // One stuck proposal must not retain all that were rejected behind it.
      taken.removeIf(proposal -> !proposal.isTaken);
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
