package io.vertxraft.impl.client;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.SessionOptions;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.RequestTrace;
import io.vertxraft.spi.RaftScheduler;
import java.util.function.Supplier;

/** Limits the bytes of the pending queries of a client or session. Thread-safe. */
final class QueryBudget {
  /** A smaller query costs less than its call does, and continues however many writes wait. */
  private static final int COUNTED_FROM_BYTES = 1024;

  private final RaftScheduler scheduler;
  private final CallBudget budget;

  QueryBudget(RaftScheduler scheduler, SessionOptions options, PendingBytes shared) {
    this.scheduler = scheduler;
    this.budget = CallBudget.ofBytes(options, shared);
  }

  /** Starts a read, unless too many bytes are pending. */
  Future<Buffer> read(Buffer query, Supplier<Future<Buffer>> read) {
    int bytes = query.length();
    if (bytes < COUNTED_FROM_BYTES) {
      return read.get();
    }
    if (!budget.tryAcquire(bytes)) {
      return CallerFutures.failed(scheduler, budget.overloaded("the client"));
    }
    // Released on the client's context, because the caller's may end before the read does.
    RequestTrace trace = RequestTrace.capture(scheduler);
    return CallerFutures.onContext(
        scheduler, () -> trace.run(read).andThen(done -> budget.release(bytes)));
  }
}
