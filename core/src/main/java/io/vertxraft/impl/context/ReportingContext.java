package io.vertxraft.impl.context;

import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** A proxy of a context that also passes exceptions from its futures' handlers to a listener. */
public final class ReportingContext {
  private final ContextInternal context;
  private final Executor tasks;
  private final Consumer<Throwable> listener;
  private final ContextInternal reporting;

  private ReportingContext(ContextInternal context, Executor tasks, Consumer<Throwable> listener) {
    this.tasks = tasks;
    this.context = context;
    this.listener = listener;
    this.reporting =
        (ContextInternal)
            Proxy.newProxyInstance(
                ContextInternal.class.getClassLoader(),
                new Class<?>[] {ContextInternal.class},
                this::invoke);
  }

  /**
   * Wraps the current context; returns null if there is none.
   *
   * @param tasks the executor of the current task, which the proxy follows if it moves
   */
  public static ReportingContext ofCurrent(Executor tasks, Consumer<Throwable> listener) {
    return Vertx.currentContext() instanceof ContextInternal current
        ? new ReportingContext(current, tasks, listener)
        : null;
  }

  /** Returns a promise that is bound to the proxy, like all futures derived from it. */
  public <T> Promise<T> promise() {
    return reporting.promise();
  }

  private Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    if (method.getName().equals("promise") && method.isDefault()) {
      return InvocationHandler.invokeDefault(proxy, method, arguments);
    }
    if (method.getName().equals("reportException")) {
      listener.accept((Throwable) arguments[0]);
    }
    Context target = tasks instanceof MovableContext movable ? movable.laneOr(context) : context;
    // In the queue of the context itself, a handler would miss a move.
    if (method.getName().equals("execute")
        && arguments[0] instanceof Runnable handler
        && !((ContextInternal) target).inThread()) {
      tasks.execute(handler);
      return null;
    }
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
