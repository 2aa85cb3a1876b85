package io.vertxraft.runtime.command;

import static io.vertxraft.impl.text.Text.format;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.vertx.core.Future;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.runtime.command.ClockReadings.Median;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Gives a leader the time of day of its voters, so that one wrong clock neither sets a deadline nor
 * ends one. The leader asks them in rounds: at the start of its term, when its own clock has
 * jumped, when a deadline is due, and periodically. Confined to the node's context.
 *
 * <p>Invariant: {@link #passedMs} is not above the leader's clock, nor above what a majority of
 * each half of the configuration has reported in one round. A missing reply only lowers it.
 *
 * <p>Invariant: unless it is disputed, {@link #now} is within {@link #SKEW_MS_MAX} and the noise of
 * the median of the voters' clocks as they were last read, whatever the unread ones show.
 */
public final class QuorumClock {
  /**
   * The time of day for handlers.
   *
   * @param isDisputed whether no quorum agrees on a time, so that nothing may depend on this one
   */
  record Time(long wallMs, boolean isDisputed) {}

  /** A request to all other voters, with the times that have been read so far. */
  private record Round(Configuration voters, long askedMs, Map<String, Long> timesMs) {}

  private static final long UNKNOWN = ClockReadings.NONE;

  /** The least time between two rounds, unless the readings are void. */
  private static final long ROUND_NANOS_MIN = SECONDS.toNanos(1);

  /** How often an active leader compares the clocks while no deadline is due. */
  private static final long ROUND_NANOS_MAX = SECONDS.toNanos(10);

  /** How long a quiescent leader may miss that its clock was set. */
  private static final long SLEEP_MS_MAX = 60_000;

  private static final long SKEW_MS_MAX = 30_000;

  private final RaftScheduler scheduler;
  private final RaftCore core;
  private final Function<String, Future<Long>> wallMsOf;
  private Runnable onChange = () -> {};

  /** Null while the clock is stopped. */
  private ClockReadings readings;

  /** The round in flight, or null. */
  private Round round;

  /** The voters of the latest round for these readings, or null. */
  private Configuration asked;

  /** The result of the readings for those voters, or null if it takes further ones. */
  private Median median;

  /** Whether the last complete round for those voters has left them without an agreement. */
  private boolean isDisputed;

  private long roundNanos;
  private long quorumMs = UNKNOWN;
  private String alarm;
  private RaftScheduler.Timer timer;

  /** Creates the clock of a member, given its request for the wall clock of another. */
  public QuorumClock(
      RaftScheduler scheduler, RaftCore core, Function<String, Future<Long>> wallMsOf) {
    this.scheduler = scheduler;
    this.core = core;
    this.wallMsOf = wallMsOf;
  }

  /** Sets what runs, outside a turn, when a deadline may have passed or the time may be known. */
  void onChange(Runnable action) {
    onChange = action;
  }

  /** Returns a time that has certainly passed, or {@link Long#MIN_VALUE}. */
  long passedMs() {
    return quorumMs == UNKNOWN ? UNKNOWN : Math.min(quorumMs, scheduler.wallMillis());
  }

  /** Returns the time of day, or nothing while it waits for the replies of a round. */
  Optional<Time> now() {
    long ownMs = scheduler.wallMillis();
    renewIfVoid(ownMs);
    if (isAgreed()) {
      return Optional.of(new Time(ownMs + median.correctionMs(), false));
    }
    return isDisputed ? Optional.of(new Time(ownMs, true)) : Optional.empty();
  }

  private boolean isAgreed() {
    return median != null && median.widthMs() <= SKEW_MS_MAX;
  }

  /** Returns the text of the alarm {@code CLOCK_SKEW}, or null. */
  public String alarm() {
    return alarm;
  }

  /** Forgets all readings, because this member's term has ended. */
  void stop() {
    cancelTimer();
    readings = null;
    round = null;
    quorumMs = UNKNOWN;
    alarm = null;
  }

  private void cancelTimer() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  /**
   * Starts a round if one is due. An active leader calls it at least once per heartbeat interval.
   *
   * @param deadlineMs the earliest deadline, or {@link Long#MAX_VALUE}
   */
  void await(long deadlineMs) {
    cancelTimer();
    long nowMs = scheduler.wallMillis();
    boolean isQuiescent = core.quiescence().isQuiescent();
    if (isQuiescent && deadlineMs == Long.MAX_VALUE && alarm == null) {
      return;
    }
    renewIfVoid(nowMs);
    if (round != null) {
      return;
    }
    long sinceNanos = scheduler.nanoTime() - roundNanos;
    long untilDueMs =
        deadlineMs <= nowMs || !isAgreed() ? 0 : Math.min(deadlineMs - nowMs, SLEEP_MS_MAX);
    long waitNanos = Math.max(MILLISECONDS.toNanos(untilDueMs), ROUND_NANOS_MIN - sinceNanos);
    if (waitNanos == 0 || (sinceNanos >= ROUND_NANOS_MAX && (!isQuiescent || alarm != null))) {
      ask(nowMs);
    } else if (isQuiescent) {
      timer = scheduler.schedule(waitNanos, onChange);
    }
  }

  /** Starts a round at once if the last result does not apply any more. */
  private void renewIfVoid(long ownMs) {
    long nanos = scheduler.nanoTime();
    if (readings == null || readings.hasJumped(ownMs, nanos)) {
      readings = new ClockReadings(core.nodeId(), ownMs, nanos);
      asked = null;
    }
    if (!core.configuration().equals(asked)) {
      isDisputed = false;
      ask(ownMs);
    } else if (nanos - roundNanos >= ClockReadings.AGE_NANOS_MAX) {
      ask(ownMs);
    }
  }

  private void ask(long ownMs) {
    asked = core.configuration();
    Round started = new Round(asked, ownMs, new TreeMap<>(Map.of(core.nodeId(), ownMs)));
    round = started;
    roundNanos = scheduler.nanoTime();
    median = readings.median(asked, roundNanos);
    List<Future<?>> replies = new ArrayList<>();
    for (String id : asked.members()) {
      if (asked.isVoter(id) && !id.equals(core.nodeId())) {
        replies.add(wallMsOf.apply(id).onSuccess(timeMs -> answered(started, id, timeMs)));
      }
    }
    Future.join(replies).onComplete(all -> scheduler.execute(() -> ended(started)));
  }

  @SuppressWarnings("ReferenceEquality")
  private void answered(Round of, String id, long timeMs) {
    if (of != round) {
      return;
    }
    long ownMs = scheduler.wallMillis();
    renewIfVoid(ownMs);
    if (of == round) {
      of.timesMs().put(id, timeMs);
      readings.put(id, timeMs, of.askedMs(), ownMs, scheduler.nanoTime());
      count(of);
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private void ended(Round finished) {
    if (finished == round) {
      round = null;
      count(finished);
      isDisputed = median != null && !isAgreed();
      alarm = median == null ? alarm : skew();
    }
  }

  private void count(Round counted) {
    quorumMs = ClockReadings.reachedBy(counted.voters(), counted.timesMs());
    median = readings.median(counted.voters(), scheduler.nanoTime());
    scheduler.execute(onChange);
  }

  private String skew() {
    if (isDisputed) {
      return format(
          "the clocks of the leader %s and of the voters that answer it differ by %d s, and no"
              + " quorum agrees, so writes that read the time of day are refused: synchronize the"
              + " members' clocks, or start a missing voter",
          core.nodeId(), median.widthMs() / 1_000);
    }
    long behindMs = median.correctionMs();
    return Math.abs(behindMs) <= SKEW_MS_MAX
        ? null
        : format(
            "the clock of the leader %s is %d s %s those of a quorum, so handlers get the quorum's"
                + " time, and rows expire by the slower clocks: synchronize the members' clocks",
            core.nodeId(), Math.abs(behindMs) / 1_000, behindMs > 0 ? "behind" : "ahead of");
  }
}
