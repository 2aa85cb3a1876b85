package io.vertxraft.impl.context;

import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.spi.context.storage.AccessMode;
import io.vertx.core.spi.context.storage.ContextLocal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Carries a caller's trace to the context of a client. Tracers keep the active span in context
 * locals, so the client sends on a duplicate of its own context that has the caller's locals. It
 * cannot send on the caller's context, which may be a worker that blocks.
 */
public final class RequestTrace {
  private static final RequestTrace NONE = new RequestTrace(null, List.of(), CallSpan.NONE);

  private record Local<T>(ContextLocal<T> key, T value) {
    static <T> Local<T> of(ContextLocal<T> key, ContextInternal context) {
      return new Local<>(key, context.getLocal(key, AccessMode.CONCURRENT));
    }

    void putInto(ContextInternal context) {
      context.putLocal(key, AccessMode.CONCURRENT, value);
    }
  }

  private final VertxInternal vertx;
  private final List<Local<?>> locals;
  private final CallSpan span;

  private RequestTrace(VertxInternal vertx, List<Local<?>> locals, CallSpan span) {
    this.vertx = vertx;
    this.locals = locals;
    this.span = span;
  }

  /**
   * Returns the trace of the calling thread; allocates nothing if Vert.x has no tracer.
   *
   * @param owner the executor of the object that is being called
   */
  public static RequestTrace capture(Executor owner) {
    ContextInternal caller = Contexts.caller(owner);
    if (caller == null || caller.tracer() == null) {
      return NONE;
    }
    List<Local<?>> locals = new ArrayList<>();
    for (ContextLocal<?> key : caller.owner().contextLocals()) {
      Local<?> local = Local.of(key, caller);
      if (local.value() != null) {
        locals.add(local);
      }
    }
    CallSpan span = CallSpan.current();
    return locals.isEmpty() && span == CallSpan.NONE
        ? NONE
        : new RequestTrace(caller.owner(), locals, span);
  }

  /** Returns the span of the typed call, to which the client reports its attempts. */
  public CallSpan span() {
    return span;
  }

  /** Runs {@code send} now, inside this trace. The handlers of the result run outside it again. */
  public <T> Future<T> run(Supplier<Future<T>> send) {
    ContextInternal own = this == NONE ? null : ContextInternal.current();
    if (own == null || own.owner() != vertx) {
      return send.get();
    }
    ContextInternal traced = own.duplicate(false);
    locals.forEach(local -> local.putInto(traced));
    return CallerFutures.bindTo(own.unwrap(), Contexts.as(traced, () -> span.around(send)));
  }
}
