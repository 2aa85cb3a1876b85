package io.vertxraft.impl.context;

import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Limits the time that an event loop spends on work that another thread could do, until it has
 * polled its sockets and timers again. All members on that event loop share the budget.
 */
public final class TurnBudget {
  /** A few thread switches take as long, so it does not pay to avoid them for longer work. */
  public static final long NANOS = TimeUnit.MICROSECONDS.toNanos(200);

  private static final ThreadLocal<TurnBudget> OF_LOOP = ThreadLocal.withInitial(TurnBudget::new);

  private long spentNanos;

  private TurnBudget() {}

  /**
   * Returns whether this thread is an event loop with time left. Always true for a simulated {@code
   * owner}, whose work takes no time.
   */
  public static boolean hasTime(Executor owner) {
    if (!(owner instanceof VertxExecutor)) {
      return true;
    }
    ContextInternal loop = ContextInternal.current();
    return loop != null
        && loop.isEventLoopContext()
        && loop.inThread()
        && OF_LOOP.get().spentNanos < NANOS;
  }

  /** Counts work that this thread has begun while it {@link #hasTime}. */
  public static void spend(Executor owner, long nanos) {
    ContextInternal loop = Contexts.caller(owner);
    if (loop != null) {
      TurnBudget budget = OF_LOOP.get();
      boolean isFirst = budget.spentNanos == 0;
      budget.spentNanos += Math.max(1, nanos);
      if (isFirst) {
        Contexts.afterIo(loop, () -> budget.spentNanos = 0);
      }
    }
  }
}
