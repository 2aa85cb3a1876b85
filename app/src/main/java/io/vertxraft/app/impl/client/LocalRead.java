package io.vertxraft.app.impl.client;

import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.app.Revised;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.PublishedRows;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.impl.context.Blocking;
import io.vertxraft.impl.context.CallSpan;
import io.vertxraft.impl.context.CallStages;
import io.vertxraft.impl.context.CallerTurns;
import io.vertxraft.impl.reads.GatedReads;
import io.vertxraft.impl.reads.ReadGate;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * One read on its caller's thread, from the rows of a member in this process. If the gate rejects
 * it, or its query is long or fails, the client makes it again: that waits for a leader, retries,
 * uses a worker thread and reports failures.
 *
 * <p>Invariant: the query sees only whole, committed batches, and the rows are taken after the gate
 * has confirmed the consistency. A read that waits holds no rows.
 *
 * @param <R> the type of the reply
 */
final class LocalRead<R> {
  private final GatedReads client;
  private final ReadGate gate;
  private final CallSpan span;
  private final CallStages stages;
  private final Registered<?> type;
  private final Object query;
  private final Consistency consistency;
  private final long loadsAtStart;
  private final long startNanos = System.nanoTime();

  /** The query as it was at the call; null if it is immutable. */
  private final Frame encoded;

  private LocalRead(
      GatedReads client,
      ReadGate gate,
      CallSpan span,
      PublishedRows<?> atStart,
      Registered<?> type,
      Object query,
      Consistency consistency) {
    this.client = client;
    this.gate = gate;
    this.span = span;
    this.stages = span.attempt();
    this.type = type;
    this.query = query;
    this.consistency = consistency;
    this.loadsAtStart = atStart.loads();
    this.encoded = atStart.shares(type) ? null : Frame.of(type, query);
  }

  /** Returns a read; null unless a member in this process runs the query's handler now. */
  static <R> LocalRead<R> of(
      GatedReads client, CallSpan span, Registered<?> type, Object query, Consistency consistency) {
    ReadGate gate = client.gate();
    return gate != null && gate.published() instanceof PublishedRows<?> rows && rows.handles(type)
        ? new LocalRead<>(client, gate, span, rows, type, query, consistency)
        : null;
  }

  /**
   * Runs the query on a context.
   *
   * @param decode takes a reply of the client
   */
  Future<Revised<R>> run(Context caller, Function<Buffer, Future<Revised<R>>> decode) {
    Future<?> current =
        gate.isCurrent(consistency) ? CallerTurns.next(caller) : gate.whenCurrent(consistency);
    return current.transform(
        confirmed -> {
          Future<Revised<R>> answer = confirmed.succeeded() ? answer() : null;
          return answer == null ? askClient(confirmed.cause()).compose(decode) : answer;
        });
  }

  /** Like {@link #run}, on this thread. */
  Revised<R> runBlocking(Function<Buffer, Future<Revised<R>>> decode) {
    Throwable rejection =
        gate.isCurrent(consistency)
            ? null
            : Blocking.await(() -> gate.whenCurrent(consistency).transform(LocalRead::causeOf));
    Future<Revised<R>> answer = rejection == null ? answer() : null;
    return answer == null
        ? Blocking.await(() -> askClient(rejection).compose(decode))
        : Blocking.resultOf(answer);
  }

  private static Future<Throwable> causeOf(AsyncResult<?> outcome) {
    return Future.succeededFuture(outcome.cause());
  }

  /** Returns a complete future, or null. */
  private Future<Revised<R>> answer() {
    stages.handling();
    // The confirmation says nothing about a snapshot that was loaded meanwhile.
    Future<Revised<R>> answer =
        gate.published() instanceof PublishedRows<?> rows && rows.loads() == loadsAtStart
            ? gate.query(() -> rows.answer(type, this::argument))
            : null;
    stages.handled();
    return answer;
  }

  private Object argument() {
    return encoded == null ? query : type.decode(encoded.payload());
  }

  /** The wait at the gate counts as the first attempt, and has a rejection unless it succeeded. */
  private Future<Buffer> askClient(Throwable rejection) {
    long leftMs =
        client.timeoutMs() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    if (leftMs <= 0 && rejection != null) {
      return Future.failedFuture(rejection);
    }
    Frame frame = encoded == null ? Frame.of(type, query) : encoded;
    return span == CallSpan.NONE
        ? client.read(consistency, frame.toBuffer(), leftMs)
        : span.around(() -> client.read(consistency, frame.toBuffer(), leftMs));
  }
}
