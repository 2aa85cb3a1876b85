package io.vertxraft.runtime.apply;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftOptions;
import io.vertxraft.impl.context.CallStages;
import io.vertxraft.impl.context.TurnBudget;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.reads.EncodedQueries;
import io.vertxraft.impl.state.PublishedState;
import java.lang.System.Logger;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Answers the short queries of clients on the event loop that holds them, which saves two thread
 * switches. That loop also runs the consensus, so the queries share its {@link TurnBudget}, and a
 * kind of query must first prove short on the state machine's thread. A handler that is always slow
 * therefore never runs here. Thread-safe.
 */
public final class DirectQueries {
  /** How many queries of a kind must be short at first, and at least after a slow one. */
  static final int PROBATION = 64;

  /** A slow query extends the probation by one query for each such time that it has taken. */
  static final long NANOS_PER_EXTENSION = TimeUnit.MICROSECONDS.toNanos(50);

  private static final long FOREVER = Long.MAX_VALUE;
  private static final Logger LOG = Logs.of(DirectQueries.class);

  private final RaftOptions options;
  private final Executor owner;
  private final LongSupplier nanoTime;
  private final PublishedState state;

  /** How many more short queries of each kind the state machine has to answer. */
  private final Map<String, AtomicLong> probations = new ConcurrentHashMap<>();

  public DirectQueries(
      RaftOptions options, Executor owner, LongSupplier nanoTime, PublishedState state) {
    this.options = options;
    this.owner = owner;
    this.nanoTime = nanoTime;
    this.state = state;
  }

  /**
   * Answers a query on this thread.
   *
   * @param published a state that has the consistency of the read; may be null
   * @return null if the state machine must answer
   */
  public Buffer answer(Object published, Buffer query, CallStages stages) {
    String kind = kindOf(published, query);
    AtomicLong probation = kind == null ? null : probations.get(kind);
    if (probation == null || probation.get() > 0 || !TurnBudget.hasTime(owner)) {
      return null;
    }
    stages.handling();
    long start = nanoTime.getAsLong();
    Buffer reply = ((EncodedQueries) published).answer(query);
    long nanos = nanoTime.getAsLong() - start;
    stages.handled();
    TurnBudget.spend(owner, nanos);
    record(kind, reply != null, nanos);
    return reply;
  }

  /** Answers a query from the latest state, on this thread; null if the state machine must. */
  Buffer answerLatest(Buffer query, CallStages stages) {
    return answer(state.published(), query, stages);
  }

  /** Passes a query to the state machine, on its context, and records whether it was short. */
  Future<Buffer> observe(Buffer query, Supplier<Future<Buffer>> stateMachine) {
    String kind = kindOf(state.published(), query);
    long start = nanoTime.getAsLong();
    Future<Buffer> reply = stateMachine.get();
    if (kind != null && probations.containsKey(kind)) {
      record(kind, reply.succeeded(), nanoTime.getAsLong() - start);
    } else if (kind != null) {
      // The first query loads classes, so its time says nothing.
      probations.put(kind, new AtomicLong(PROBATION));
    }
    return reply;
  }

  private static String kindOf(Object published, Buffer query) {
    return published instanceof EncodedQueries rows ? rows.kindOf(query) : null;
  }

  /**
   * A pause of the process also makes a query slow. The extension is therefore proportional to the
   * delay, unless a repetition could cause an election.
   */
  private void record(String kind, boolean isAnswered, long nanos) {
    AtomicLong probation = probations.get(kind);
    long millis = TimeUnit.NANOSECONDS.toMillis(nanos);
    if (millis >= options.getElectionTimeoutMs() / 2) {
      if (probation.getAndSet(FOREVER) < FOREVER / 2) {
        LOG.log(
            Logger.Level.WARNING,
            format(
                "query '%s' of group '%s' took %d ms, which can cause an election: until a restart,"
                    + " its remote calls run on the state machine's thread; unless the process was"
                    + " paused, let its handler compute less",
                kind, options.getGroupId(), millis));
      }
    } else if (!isAnswered || nanos > TurnBudget.NANOS) {
      probation.accumulateAndGet(PROBATION + nanos / NANOS_PER_EXTENSION, Math::max);
    } else if (probation.get() > 0) {
      probation.updateAndGet(left -> Math.max(0, left - 1));
    }
  }
}
