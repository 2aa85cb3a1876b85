package io.vertxraft.runtime.command;

import io.vertxraft.OverflowPolicy;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.impl.state.EvaluatingState;
import io.vertxraft.impl.state.TimedState;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.spi.RaftScheduler;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Keeps log time on the leader, and appends a tick when something is due that no client's entry has
 * reached: a wake-up of the state machine, or the expiry of a session. Confined to the node's
 * context.
 *
 * <p>The next leader continues from the last time in the log. Ticks therefore also record progress
 * during a long wait, so that a leader change does not restart it.
 *
 * <p>A plain command sees the newest time in the log. Invariant: at its append, the leader's clock
 * is less than {@link #TICK_GAP_MS} ahead of that time, so no timer that it starts is early by
 * more. If the time is {@linkplain #isStale stale}, the leader stamps the command or {@linkplain
 * #rewind rewinds} the clock.
 *
 * <p>The timers of a {@link TimedState} or an {@link EvaluatingState} wait in read-only mode, so
 * they get no wake-up. Those that every member runs would also fire at the end of a session, so for
 * them log time pauses.
 */
public final class LogTime {
  private static final long TICK_GAP_MS = 20;

  /** A state machine may name a time so distant that the wait would overflow in nanoseconds. */
  private static final long WAIT_MS_MAX = TimeUnit.DAYS.toMillis(1);

  /** A leader change adds at most this fraction of the remaining wait to a wake-up. */
  private static final int WAKE_UP_STEPS = 20;

  /** Coarser than the keep-alive interval, so that live sessions cause no ticks. */
  private static final int EXPIRY_STEPS = 2;

  private final MemberContext parts;
  private final RaftOptions options;
  private final RaftCore core;
  private final RaftScheduler scheduler;
  private final AppliedState applied;
  private final LogClock clock = new LogClock();
  private final boolean isTimed;
  private final EvaluatingState evaluating;

  private BooleanSupplier isReadOnly = () -> false;

  /** The index and log time of the last tick that this member has appended in its current role. */
  private long tickIndex;

  private long tickMs = -TICK_GAP_MS;

  /** The last log time that this member has stamped in its current role, or -1. */
  private long stampedMs = -1;

  private RaftScheduler.Timer timer;
  private long timerMs;
  private Runnable onWakeUp = () -> {};

  /** The limit at which a session was last refused, which is that of the member that asked. */
  private int refusedAt = Integer.MAX_VALUE;

  /** Creates the log time of one member. */
  public LogTime(MemberContext parts, AppliedState applied) {
    this.parts = parts;
    this.options = parts.options();
    this.core = parts.core();
    this.scheduler = parts.scheduler();
    this.applied = applied;
    this.isTimed = parts.features().timed().isPresent();
    this.evaluating = parts.features().evaluating();
  }

  /** Sets the source of a ready leader's mode. */
  void readOnlyWhile(BooleanSupplier mode) {
    isReadOnly = mode;
  }

  private boolean isEvaluated() {
    return evaluating.evaluatesAt(applied.applicationVersion());
  }

  /** Returns whether this leader holds the timers back, because the group is read-only. */
  boolean holdsTimers() {
    return (isTimed || isEvaluated()) && isReadOnly.getAsBoolean();
  }

  private boolean isPaused() {
    return isTimed && !isEvaluated() && isReadOnly.getAsBoolean();
  }

  private long wakeAtMs() {
    return holdsTimers() ? Long.MAX_VALUE : applied.wakeAtMs();
  }

  /**
   * Fires the timers that every member runs, up to the time of a switch to read-only mode, so that
   * none is due while time pauses.
   */
  void beforeSwitch(long nowMs) {
    boolean mayBeDue = applied.wakeAtMs() <= nowMs || applied.index() < core.log().lastIndex();
    if (isTimed && !isEvaluated() && mayBeDue && !isReadOnly.getAsBoolean()) {
      tick(true, nowMs);
    }
  }

  private void tick(boolean wakesUp, long nowMs) {
    byte[] tick = Envelope.tick(wakesUp);
    stamp(tick, nowMs);
    tickMs = nowMs;
    parts.host().step(raft -> tickIndex = raft.propose(List.of(tick)));
  }

  /** Sets what runs before this leader appends a wake-up. */
  void onWakeUp(Runnable action) {
    onWakeUp = action;
  }

  /** Notes that the session table is full for a member with the given limit. */
  void sessionRefused(int limit) {
    refusedAt = limit;
  }

  /** Continues from the last applied log time. */
  public void roleChanged() {
    clock.restart(applied.logTimeMs(), runningNanos());
    tickIndex = 0;
    tickMs = -TICK_GAP_MS;
    stampedMs = -1;
    stop();
  }

  /** Returns the log time. It advances only while this member can append keep-alives as leader. */
  public long nowMs() {
    // A quiescent leader reads the clock rarely; its host subtracts the pauses instead.
    long gapMsMax =
        parts.shared().isHosted()
            ? Long.MAX_VALUE
            : Math.max(options.getElectionTimeoutMs() / 2, options.getHeartbeatIntervalMs());
    return clock.nowMs(
        applied.logTimeMs(),
        runningNanos(),
        serves() && !isPaused() ? TimeUnit.MILLISECONDS.toNanos(gapMsMax) : 0);
  }

  /** Writes the log time into an envelope that this leader is about to append. */
  void stamp(byte[] entry, long nowMs) {
    Envelope.stamp(entry, nowMs);
    stampedMs = nowMs;
  }

  /** Returns whether the newest time in the log is too old for a plain command. */
  boolean isStale(long nowMs) {
    return nowMs - newestMs() >= TICK_GAP_MS;
  }

  /** Returns whether the log has a time, or a wake-up or a session waits for one. */
  boolean isInUse() {
    return stampedMs >= 0
        || applied.logTimeMs() > 0
        || applied.wakeAtMs() != Long.MAX_VALUE
        || applied.sessions() > 0;
  }

  /**
   * Sets the clock back to the newest time in the log, and returns that time. This can only delay a
   * timer, such as one of a command that is not applied yet.
   */
  long rewind() {
    clock.restart(newestMs(), runningNanos());
    return newestMs();
  }

  private long newestMs() {
    return Math.max(stampedMs, applied.logTimeMs());
  }

  /** Adds a leader's log time to its status, so that a console can show when timers are due. */
  public void describe(RaftStatus target) {
    target.setLogTimeMs(core.isLeader() && core.isReady() ? nowMs() : -1);
  }

  /** Returns whether this member leads, and can append entries. */
  boolean serves() {
    return core.isReady()
        && !core.eligibility().isDiskLow()
        && !core.eligibility().isIsolated()
        && !lacksWitness();
  }

  private boolean lacksWitness() {
    return core.leadership().fullWitness(scheduler.nanoTime()) != null;
  }

  private long runningNanos() {
    return parts.shared().supervision().runningNanos(scheduler.nanoTime());
  }

  /**
   * Appends a tick if one is due. An awake leader ends a turn at least once per heartbeat interval.
   */
  void turnEnded() {
    if (!core.isLeader() || core.snapshots().gapEnd() > 0) {
      return;
    }
    long now = nowMs();
    long dueMs = Math.max(nextTickMs(), tickMs + TICK_GAP_MS);
    if (dueMs == Long.MAX_VALUE
        || applied.index() < tickIndex
        || !core.leadership().mayAppend()
        || lacksWitness()) {
      return;
    }
    if (dueMs <= now) {
      boolean wakesUp = wakeAtMs() <= now;
      if (wakesUp) {
        onWakeUp.run();
      }
      tick(wakesUp, now);
    } else if ((dueMs - now <= options.getHeartbeatIntervalMs() || core.quiescence().isQuiescent())
        && (timer == null || dueMs < timerMs)) {
      stop();
      timerMs = dueMs;
      long waitMs = Math.min(dueMs - now, WAIT_MS_MAX);
      timer = scheduler.schedule(TimeUnit.MILLISECONDS.toNanos(waitMs), this::timerFired);
    }
  }

  private void timerFired() {
    timer = null;
    turnEnded();
  }

  /** Returns whether something will become due without a client's entry. */
  public boolean isAwaited() {
    return nextTickMs() != Long.MAX_VALUE;
  }

  private long nextTickMs() {
    if (isPaused()) {
      return Long.MAX_VALUE;
    }
    // A full table that refuses sessions needs its expired ones removed.
    boolean expiryMatters =
        applied.reportsSessionEnds()
            || (options.getSessions().getOverflowPolicy() == OverflowPolicy.REJECT
                && applied.sessions() >= Math.min(options.getSessions().getCountMax(), refusedAt));
    return Math.min(
        stepTowards(wakeAtMs(), WAKE_UP_STEPS),
        expiryMatters ? stepTowards(applied.nextExpiryMs(), EXPIRY_STEPS) : Long.MAX_VALUE);
  }

  private long stepTowards(long dueMs, int steps) {
    long loggedMs = applied.logTimeMs();
    if (dueMs == Long.MAX_VALUE || dueMs <= loggedMs) {
      return dueMs;
    }
    long stepMs = Math.max(options.getElectionTimeoutMs() / 2, (dueMs - loggedMs) / steps);
    return Math.min(dueMs, loggedMs + stepMs);
  }

  /** Cancels the timer. */
  public void stop() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }
}
