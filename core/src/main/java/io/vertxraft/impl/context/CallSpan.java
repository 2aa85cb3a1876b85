package io.vertxraft.impl.context;

import io.vertx.core.Context;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.spi.tracing.SpanKind;
import io.vertx.core.spi.tracing.TagExtractor;
import io.vertx.core.spi.tracing.VertxTracer;
import io.vertx.core.tracing.TracingPolicy;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The span of a call in its caller's trace. The client reports its attempts to it, which it finds
 * through the {@link RequestTrace}. Thread-safe.
 */
public final class CallSpan {
  /** The span of a call that is in no trace. */
  public static final CallSpan NONE = new CallSpan((attributes, failure) -> {});

  /** Hands a span to the client, whose public methods have no parameter for it. */
  private static final ThreadLocal<CallSpan> CURRENT = ThreadLocal.withInitial(() -> NONE);

  static final TagExtractor<List<Map.Entry<String, String>>> TAGS =
      new TagExtractor<>() {
        @Override
        public int len(List<Map.Entry<String, String>> tags) {
          return tags.size();
        }

        @Override
        public String name(List<Map.Entry<String, String>> tags, int index) {
          return tags.get(index).getKey();
        }

        @Override
        public String value(List<Map.Entry<String, String>> tags, int index) {
          return tags.get(index).getValue();
        }
      };

  private final BiConsumer<List<Map.Entry<String, String>>, Throwable> end;
  private final long startedAt = System.nanoTime();
  private long queuedAt = startedAt;
  private boolean isQueued;
  private long clientQueueNanos;
  private long attemptedAt;
  private int attempts;
  private CallStages stages = CallStages.NONE;

  private CallSpan(BiConsumer<List<Map.Entry<String, String>>, Throwable> end) {
    this.end = end;
  }

  /** Starts a span if the calling context is in a trace; allocates nothing without a tracer. */
  public static CallSpan start(String name, String kind) {
    ContextInternal caller = ContextInternal.current();
    VertxTracer<?, ?> tracer = caller == null ? null : caller.tracer();
    return tracer == null ? NONE : start(tracer, caller, name, kind);
  }

  private static <O> CallSpan start(
      VertxTracer<?, O> tracer, Context caller, String name, String kind) {
    O span =
        tracer.sendRequest(
            caller,
            SpanKind.RPC,
            TracingPolicy.PROPAGATE,
            List.of(Map.entry("raft.kind", kind)),
            name,
            (header, value) -> {},
            TAGS);
    return span == null
        ? NONE
        : new CallSpan(
            (tags, failure) -> tracer.receiveResponse(caller, tags, span, failure, TAGS));
  }

  static CallSpan current() {
    return CURRENT.get();
  }

  /** Runs {@code call} now, so that the client which it calls reports to this span. */
  public <T> T around(Supplier<T> call) {
    CallSpan outer = CURRENT.get();
    CURRENT.set(this);
    try {
      return call.get();
    } finally {
      CURRENT.set(outer);
    }
  }

  /** Notes that the call waits in its client, behind other calls. */
  public void queued() {
    if (this != NONE) {
      synchronized (this) {
        queuedAt = System.nanoTime();
        isQueued = true;
      }
    }
  }

  /** Notes that an attempt starts, and returns its stages. */
  public CallStages attempt() {
    if (this == NONE) {
      return CallStages.NONE;
    }
    synchronized (this) {
      attempts++;
      attemptedAt = System.nanoTime();
      clientQueueNanos += isQueued ? attemptedAt - queuedAt : 0;
      isQueued = false;
      stages = new CallStages();
      return stages;
    }
  }

  /**
   * Ends the span.
   *
   * @param failure the exception to record, or null
   */
  public void end(String outcome, Throwable failure) {
    if (this != NONE) {
      end.accept(attributes(outcome), failure);
    }
  }

  private synchronized List<Map.Entry<String, String>> attributes(String outcome) {
    List<Map.Entry<String, String>> tags = new ArrayList<>();
    BiConsumer<String, Long> time =
        (stage, nanos) ->
            tags.add(
                Map.entry(
                    "raft." + stage + "_ms", BigDecimal.valueOf(nanos / 1_000, 3).toPlainString()));
    tags.add(Map.entry("raft.outcome", outcome));
    tags.add(Map.entry("raft.attempts", Integer.toString(attempts)));
    long waitedUntil = attempts == 0 ? System.nanoTime() : attemptedAt;
    time.accept("leader_wait", waitedUntil - startedAt - clientQueueNanos);
    stages.forEach(clientQueueNanos, time);
    return tags;
  }
}
