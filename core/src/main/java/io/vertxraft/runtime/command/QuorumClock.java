package io.vertxraft.runtime.command;

import static io.vertxraft.impl.text.Text.format;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.vertx.core.Future;
import io.vertxraft.RaftStatus;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Establishes a time that the wall clocks of a quorum have passed, for work that one wrong clock
 * must not start. The leader reads them in the status of the voters. Confined to the node's
 * context.
 *
 * <p>Invariant: {@link #passedMs} is not above the leader's clock, nor above what a majority of
 * each half of the configuration has reported in one round. A missing reply only lowers it.
 */
public final class QuorumClock {
  private static final long UNKNOWN = Long.MIN_VALUE;

  /** The least time between two rounds. */
  private static final long ROUND_NANOS_MIN = SECONDS.toNanos(1);

  /** How often an active leader compares the clocks while no deadline is due. */
  private static final long ROUND_NANOS_MAX = SECONDS.toNanos(10);

  /** How long a quiescent leader may miss that its clock was set. */
  private static final long SLEEP_MS_MAX = 60_000;

  private static final long SKEW_MS_MAX = 30_000;

  private final RaftScheduler scheduler;
  private final RaftCore core;
  private final Function<String, Future<RaftStatus>> statusOf;
  private Runnable onChange = () -> {};

  /** The readings of the round in flight, or null. */
  private Map<String, Long> round;

  private long roundNanos;
  private long quorumMs = UNKNOWN;
  private String alarm;
  private RaftScheduler.Timer timer;

  /** Creates the clock of a member, given its request for the status of another. */
  public QuorumClock(
      RaftScheduler scheduler, RaftCore core, Function<String, Future<RaftStatus>> statusOf) {
    this.scheduler = scheduler;
    this.core = core;
    this.statusOf = statusOf;
    this.roundNanos = scheduler.nanoTime() - ROUND_NANOS_MAX;
  }

  /** Sets what runs, outside a turn, when a deadline may have passed. */
  void onChange(Runnable action) {
    onChange = action;
  }

  /** Returns a time that has certainly passed, or {@link Long#MIN_VALUE}. */
  long passedMs() {
    return quorumMs == UNKNOWN ? UNKNOWN : Math.min(quorumMs, scheduler.wallMillis());
  }

  /** Returns the text of the alarm {@code CLOCK_SKEW}, or null. */
  public String alarm() {
    return alarm;
  }

  /**
   * Starts a round if one is due. An active leader calls it at least once per heartbeat interval.
   *
   * @param deadlineMs {@link Long#MAX_VALUE} stops the clock, and forgets its readings
   */
  void await(long deadlineMs) {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
    if (deadlineMs == Long.MAX_VALUE) {
      round = null;
      quorumMs = UNKNOWN;
      alarm = null;
    } else if (round == null) {
      long nowMs = scheduler.wallMillis();
      long sinceNanos = scheduler.nanoTime() - roundNanos;
      long untilDueMs = deadlineMs <= nowMs ? 0 : Math.min(deadlineMs - nowMs, SLEEP_MS_MAX);
      long waitNanos = Math.max(MILLISECONDS.toNanos(untilDueMs), ROUND_NANOS_MIN - sinceNanos);
      boolean isQuiescent = core.quiescence().isQuiescent();
      if (waitNanos == 0 || (sinceNanos >= ROUND_NANOS_MAX && !isQuiescent)) {
        ask(nowMs);
      } else if (isQuiescent) {
        timer = scheduler.schedule(waitNanos, onChange);
      }
    }
  }

  private void ask(long ownMs) {
    Map<String, Long> readings = new TreeMap<>(Map.of(core.nodeId(), ownMs));
    round = readings;
    roundNanos = scheduler.nanoTime();
    Configuration voters = core.configuration();
    List<Future<?>> replies = new ArrayList<>();
    for (String id : voters.members()) {
      if (voters.isVoter(id) && !id.equals(core.nodeId())) {
        replies.add(
            statusOf
                .apply(id)
                .andThen(
                    reply -> {
                      if (reply.succeeded()) {
                        readings.put(id, reply.result().getTimeMs());
                        count(readings, voters, false);
                      }
                    }));
      }
    }
    Future.join(replies).onComplete(all -> scheduler.execute(() -> count(readings, voters, true)));
  }

  @SuppressWarnings("ReferenceEquality")
  private void count(Map<String, Long> readings, Configuration voters, boolean isLast) {
    if (readings != round) {
      return;
    }
    quorumMs = passedBy(voters, readings);
    if (isLast) {
      round = null;
      alarm = quorumMs == UNKNOWN ? alarm : skew(readings.get(core.nodeId()));
    }
    scheduler.execute(onChange);
  }

  /** Returns the latest time that the readings of a quorum have reached. */
  static long passedBy(Configuration voters, Map<String, Long> readings) {
    long passedMs = passedBy(voters.voters(), readings);
    return voters.isJoint() ? Math.min(passedMs, passedBy(voters.outgoing(), readings)) : passedMs;
  }

  private static long passedBy(Set<String> voters, Map<String, Long> readings) {
    return voters.stream()
        .map(id -> readings.getOrDefault(id, UNKNOWN))
        .sorted(Comparator.reverseOrder())
        .skip(voters.size() / 2)
        .findFirst()
        .orElse(UNKNOWN);
  }

  /** The others have read their clocks after the start of the round, and before its end. */
  private String skew(long startMs) {
    long aheadMs = startMs - quorumMs;
    long behindMs = quorumMs - scheduler.wallMillis();
    if (Math.max(aheadMs, behindMs) <= SKEW_MS_MAX) {
      return null;
    }
    return format(
        "the clock of the leader %s is %d s %s those of a quorum, so its handlers compute wrong"
            + " deadlines, and rows expire by the slower clocks: synchronize the members' clocks",
        core.nodeId(), Math.max(aheadMs, behindMs) / 1_000, aheadMs > 0 ? "ahead of" : "behind");
  }
}
