package io.vertxraft.impl.context;

import io.vertx.core.VertxException;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.spi.tracing.SpanKind;
import io.vertx.core.spi.tracing.VertxTracer;
import io.vertx.core.tracing.TracingPolicy;
import io.vertxraft.impl.state.Thrown;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The span of background work, which starts a trace. Like a request, the work runs on a duplicate
 * of the current context, so that its own calls join that trace.
 */
public final class WorkSpan {
  /** The span of work that is not traced. */
  public static final WorkSpan NONE = new WorkSpan(null, failure -> {});

  private final ContextInternal context;
  private final Consumer<Throwable> end;

  private WorkSpan(ContextInternal context, Consumer<Throwable> end) {
    this.context = context;
    this.end = end;
  }

  /** Returns whether the current context has a tracer. */
  public static boolean isTraced() {
    ContextInternal current = ContextInternal.current();
    return current != null && current.tracer() != null;
  }

  /** Starts a span; call it only if {@link #isTraced}. */
  public static WorkSpan start(String name, List<Map.Entry<String, String>> tags) {
    ContextInternal own = ContextInternal.current().duplicate(false);
    VertxTracer<?, ?> tracer = own.tracer();
    return start(tracer, own, name, tags);
  }

  private static <I> WorkSpan start(
      VertxTracer<I, ?> tracer,
      ContextInternal own,
      String name,
      List<Map.Entry<String, String>> tags) {
    I span =
        tracer.receiveRequest(
            own, SpanKind.MESSAGING, TracingPolicy.ALWAYS, tags, name, List.of(), CallSpan.TAGS);
    return new WorkSpan(
        own,
        failure -> {
          var outcome = Map.entry("raft.outcome", failure == null ? "OK" : "FAILED");
          // The message of an application's exception may quote data or secrets.
          Throwable redacted =
              failure == null ? null : new VertxException(Thrown.name(failure), true);
          tracer.sendResponse(own, List.of(outcome), span, redacted, CallSpan.TAGS);
        });
  }

  /** Runs the work now, inside this span. */
  public <T> T around(Supplier<T> work) {
    return context == null ? work.get() : Contexts.as(context, work);
  }

  /** Ends the span; the failure is null if the work has succeeded. */
  public void end(Throwable failure) {
    end.accept(failure);
  }
}
