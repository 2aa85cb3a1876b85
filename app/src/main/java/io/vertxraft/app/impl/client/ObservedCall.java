package io.vertxraft.app.impl.client;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException;
import io.vertxraft.app.WriteHandler;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.impl.calls.CallObservers;
import io.vertxraft.impl.calls.CallObservers.Outcome;
import io.vertxraft.impl.context.CallSpan;
import io.vertxraft.impl.logging.Logs;
import java.lang.System.Logger;
import java.util.List;
import java.util.function.Function;

/** The span and the metrics of one call. Without either, nothing is allocated or timed. */
final class ObservedCall {
  static final ObservedCall NONE = new ObservedCall(CallObservers.ofMember(), CallSpan.NONE, null);

  private static final Logger LOG = Logs.of(ObservedCall.class);

  private final CallObservers observers;
  private final CallSpan span;
  private final Registered<?> type;
  private final long startNanos = System.nanoTime();

  private ObservedCall(CallObservers observers, CallSpan span, Registered<?> type) {
    this.observers = observers;
    this.span = span;
    this.type = type;
  }

  /** Begins a write or a read, on its caller's thread. */
  static ObservedCall begin(CallObservers observers, Registered<?> type) {
    return begin(observers, type, type.tag());
  }

  /** Begins the writes of one log entry, which share a span. */
  static ObservedCall begin(CallObservers observers, List<Registered<?>> types) {
    Registered<?> first = types.get(0);
    for (Registered<?> type : types) {
      if (!type.tag().equals(first.tag())) {
        return begin(observers, first, "applyEach");
      }
    }
    return begin(observers, first);
  }

  private static ObservedCall begin(CallObservers observers, Registered<?> type, String name) {
    CallSpan span = CallSpan.start(name, type.kind() == Kind.WRITE ? "write" : "query");
    return span == CallSpan.NONE && observers.isEmpty()
        ? NONE
        : new ObservedCall(observers, span, type);
  }

  CallSpan span() {
    return span;
  }

  /** Returns a call of the client that reports its attempts to the span. */
  <A, T> Function<A, T> reporting(Function<A, T> call) {
    return span == CallSpan.NONE ? call : argument -> span.around(() -> call.apply(argument));
  }

  /** Ends this call with a future, and returns that. */
  <T> Future<T> endWith(Future<T> result) {
    return this == NONE ? result : result.onComplete((value, failure) -> end(failure));
  }

  /** Like {@link #endWith(Future)}, but counts each write with its own outcome. */
  <R> Future<List<AsyncResult<R>>> endWith(
      List<Registered<?>> types, Future<List<AsyncResult<R>>> results) {
    return this == NONE
        ? results
        : results.onComplete(
            (each, failure) -> {
              for (int i = 0; i < types.size(); i++) {
                count(types.get(i), failure == null ? each.get(i).cause() : failure);
              }
              endSpan(failure);
            });
  }

  /** Ends this call; the failure is null if it has succeeded. */
  void end(Throwable failure) {
    if (this != NONE) {
      count(type, failure);
      endSpan(failure);
    }
  }

  private void count(Registered<?> of, Throwable failure) {
    long nanos = System.nanoTime() - startNanos;
    try {
      observers.ended(of.kind() == Kind.WRITE, of.tag(), outcomeOf(failure), nanos);
    } catch (RuntimeException e) {
      // The caller must still get the outcome.
      LOG.log(Logger.Level.DEBUG, "the metrics registry has not counted a call", e);
    }
  }

  /** A refusal is no error, and its message may quote the application's data. */
  private void endSpan(Throwable failure) {
    Outcome outcome = outcomeOf(failure);
    try {
      span.end(outcome.name(), outcome == Outcome.REFUSED ? null : failure);
    } catch (RuntimeException e) {
      LOG.log(Logger.Level.DEBUG, "the tracer has not ended a span", e);
    }
  }

  private static Outcome outcomeOf(Throwable failure) {
    if (failure == null) {
      return Outcome.OK;
    } else if (failure instanceof CommandRefusedException refusal) {
      return refusal.kind().equals(WriteHandler.FAILED) ? Outcome.FAILED : Outcome.REFUSED;
    } else if (failure instanceof RaftException.Rejected) {
      return Outcome.REJECTED;
    }
    return failure instanceof RaftException ? Outcome.UNKNOWN : Outcome.FAILED;
  }
}
