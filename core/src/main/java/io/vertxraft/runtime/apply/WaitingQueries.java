package io.vertxraft.runtime.apply;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.logging.RateLimitedLog;
import io.vertxraft.runtime.context.CallContext;
import io.vertxraft.runtime.context.StateMachineFailures;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Holds reads until the state machine has applied their index. All due queries then run in one
 * task, between two batches of commands, unless {@link DirectQueries} answers them first. Confined
 * to the node's context.
 */
public final class WaitingQueries {
  /** The polls of watches, which see the state between batches like queries. */
  public interface Watched {
    boolean isEmpty();

    /** Runs the polls that are due, on the state at an index. */
    void run(long stateIndex);
  }

  private record Waiting(long index, long order, Read read) {}

  private record Answer(Read read, Future<Buffer> result) {}

  private final RaftScheduler scheduler;
  private final CallContext stateMachineContext;
  private final StateMachine stateMachine;
  private final RateLimitedLog failures = StateMachineFailures.newClientLog();
  private final PriorityQueue<Waiting> waiting =
      new PriorityQueue<>(
          Comparator.comparingLong(Waiting::index).thenComparingLong(Waiting::order));
  private BiConsumer<Read, Future<Buffer>> answered = (read, result) -> {};
  private Runnable batchDone = () -> {};
  private long added;
  private Watched watches;

  /** Null unless queries may bypass the state machine. */
  private DirectQueries direct;

  WaitingQueries(
      RaftScheduler scheduler, CallContext stateMachineContext, StateMachine stateMachine) {
    this.scheduler = scheduler;
    this.stateMachineContext = stateMachineContext;
    this.stateMachine = stateMachine;
  }

  /**
   * Sets the callbacks for results, which run on the node's context.
   *
   * @param handler receives each completed result
   * @param done called after each batch of results
   */
  public void answers(BiConsumer<Read, Future<Buffer>> handler, Runnable done) {
    answered = handler;
    batchDone = done;
  }

  /** Queues a read until the state machine has applied {@code index}. */
  void add(long index, Read read) {
    waiting.add(new Waiting(index, added++, read));
  }

  /** Checks the given watches whenever queries may run. */
  public void include(Watched newWatches) {
    watches = newWatches;
  }

  /** Offers the due queries of clients to {@code newDirect}, if any; call before the first read. */
  public void include(DirectQueries newDirect) {
    direct = newDirect;
  }

  boolean isEmpty() {
    return waiting.isEmpty() && (watches == null || watches.isEmpty());
  }

  /**
   * Runs the due queries; call only between batches.
   *
   * @param stateIndex the index that the state reflects, which may exceed {@code appliedIndex}
   */
  void run(long appliedIndex, long stateIndex) {
    if (watches != null) {
      watches.run(stateIndex);
    }
    if (waiting.isEmpty() || waiting.peek().index() > appliedIndex) {
      return;
    }
    List<Read> due = new ArrayList<>();
    List<Answer> here = new ArrayList<>();
    while (!waiting.isEmpty() && waiting.peek().index() <= appliedIndex) {
      Read read = waiting.poll().read();
      if (!read.isDone()) {
        read.stateIndex = stateIndex;
        Buffer reply = mayBeDirect(read) ? direct.answerLatest(read.query, read.stages) : null;
        if (reply != null || read.isBarrier()) {
          here.add(new Answer(read, Future.succeededFuture(reply)));
        } else {
          due.add(read);
        }
      }
    }
    if (!here.isEmpty()) {
      deliver(here);
    }
    if (!due.isEmpty()) {
      stateMachineContext.call(() -> ask(due));
    }
  }

  private boolean mayBeDirect(Read read) {
    return direct != null && read.isOfClient;
  }

  /** Runs queries on the state machine's context, and returns synchronous results in one task. */
  private void ask(List<Read> due) {
    List<Answer> answers = new ArrayList<>(due.size());
    for (Read read : due) {
      read.stages.handling();
      Future<Buffer> result =
          redacted(
              read,
              mayBeDirect(read) ? direct.observe(read.query, () -> query(read)) : query(read));
      if (result.isComplete()) {
        read.stages.handled();
        answers.add(new Answer(read, result));
      } else {
        result.onComplete(
            done -> {
              read.stages.handled();
              handBack(List.of(new Answer(read, result)));
            });
        if (read.attemptNanos > 0) {
          scheduler.execute(() -> limit(read, result));
        }
      }
    }
    if (!answers.isEmpty()) {
      handBack(answers);
    }
  }

  /** Fails a query that has had most of its attempt, early enough for the failure to arrive. */
  private void limit(Read read, Future<Buffer> result) {
    long waitedNanos = scheduler.nanoTime() - read.askedAt;
    if (waitedNanos > read.attemptNanos / 2 || result.isComplete()) {
      return;
    }
    String message =
        format(
            "the query did not finish within %d ms, and is not retried: return less data, or raise"
                + " the client's attemptTimeoutMs and the member's readTimeoutMs",
            TimeUnit.NANOSECONDS.toMillis(read.attemptNanos));
    RaftScheduler.Timer timer =
        scheduler.schedule(
            read.attemptNanos / 10 * 9 - waitedNanos,
            () ->
                handBack(
                    List.of(
                        new Answer(read, Future.failedFuture(new VertxException(message, true))))));
    result.onComplete(done -> scheduler.execute(timer::cancel));
  }

  private Future<Buffer> redacted(Read read, Future<Buffer> result) {
    return !read.isOfClient || result.succeeded()
        ? result
        : redacted("query", read.stateIndex, result);
  }

  /** Keeps the message of a state machine's exception from a client. Thread-safe. */
  public <T> Future<T> redacted(String method, long index, Future<T> result) {
    if (result.failed()) {
      return Future.failedFuture(
          StateMachineFailures.redact(failures, method, index, result.cause()));
    }
    return result.succeeded() ? result : result.transform(done -> redacted(method, index, result));
  }

  private Future<Buffer> query(Read read) {
    if (read.place != null) {
      // A command's fate is read from the log, not from the state machine.
      return Future.succeededFuture();
    }
    try {
      return Objects.requireNonNull(
          stateMachine.query(read.query), "StateMachine.query returned null instead of a future");
    } catch (Throwable t) {
      return Future.failedFuture(t);
    }
  }

  private void handBack(List<Answer> answers) {
    scheduler.execute(() -> deliver(answers));
  }

  private void deliver(List<Answer> answers) {
    for (Answer answer : answers) {
      answered.accept(answer.read(), answer.result());
    }
    batchDone.run();
  }
}
