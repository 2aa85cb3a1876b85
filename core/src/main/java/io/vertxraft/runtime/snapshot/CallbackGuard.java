package io.vertxraft.runtime.snapshot;

import io.vertx.core.Promise;
import io.vertxraft.impl.context.ReportingContext;
import io.vertxraft.impl.process.OutOfMemory;
import io.vertxraft.runtime.context.CallContext;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Runs the state machine's callbacks during one snapshot save or load, and reports the exceptions
 * they throw. Without it a load would succeed with a partial state, and a save would wait for its
 * timeout.
 *
 * <p>Vert.x does not propagate an exception from a handler such as {@code onSuccess}: it passes it
 * to the future's context, which derived futures inherit. So the futures given to the state machine
 * belong to a proxy of its context that also reports such exceptions here. Wrapping the futures is
 * not possible, because Vert.x casts them to its own class. An exception handler on the context
 * itself would also catch exceptions that have nothing to do with the snapshot.
 */
final class CallbackGuard implements Executor {
  private final CallContext stateMachineContext;
  private final Consumer<Throwable> failureSink;

  /** Null before {@link #enter()}, and in a simulation, which has no Vert.x context. */
  private ReportingContext reporting;

  /**
   * Creates a guard.
   *
   * @param failureSink called on the state machine's context with each exception
   */
  CallbackGuard(CallContext stateMachineContext, Consumer<Throwable> failureSink) {
    this.stateMachineContext = stateMachineContext;
    this.failureSink = failureSink;
  }

  /** Must be called on the state machine's context, just before the state machine is called. */
  void enter() {
    reporting = stateMachineContext.reporting(this::fail);
  }

  /** Returns a promise whose handlers are guarded. */
  <T> Promise<T> promise() {
    return reporting == null ? Promise.promise() : reporting.promise();
  }

  /** Fails the save or load. */
  void fail(Throwable cause) {
    failureSink.accept(cause);
  }

  /** Runs a task that may call stream handlers on the state machine's context. */
  @Override
  public void execute(Runnable task) {
    stateMachineContext.execute(
        () -> {
          try {
            task.run();
          } catch (RuntimeException | Error e) {
            fail(e);
            // A save that has run out of memory is repeated later. Rethrowing would fail the
            // member, and all members save at about the same time.
            if (OutOfMemory.in(e) == null) {
              throw e;
            }
          }
        });
  }
}
