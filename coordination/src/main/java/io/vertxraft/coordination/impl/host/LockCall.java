package io.vertxraft.coordination.impl.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.client.Grant;
import io.vertxraft.coordination.impl.client.LockHolder;
import io.vertxraft.coordination.impl.client.LockRequest;
import io.vertxraft.impl.context.CallbackThreads;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.CloseHook;
import io.vertxraft.impl.context.Deployments;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An application's request for a lock. It is withdrawn if the calling verticle is undeployed before
 * it has received the grant, because nobody would release the lock.
 */
public final class LockCall implements LockHolder {
  /** The contexts of the running actions that have begun during a stop. */
  private static final Set<Context> LATE_ACTIONS = ConcurrentHashMap.newKeySet();

  private final CoordinationHost host;

  /** Null for a caller without a context. */
  private final Context caller;

  private final String name;

  /** Completes with the call of {@code withLock}; null for a lock without an action. */
  private final Future<?> action;

  /** Completed by whichever comes first: the delivery of the outcome, or the undeployment. */
  private final Promise<Void> decided = Promise.promise();

  /** Confined to the client's context. */
  private LockRequest request;

  private LockCall(CoordinationHost host, Context caller, String name, Future<?> action) {
    this.host = host;
    this.caller = caller;
    this.name = name;
    this.action = action;
  }

  /**
   * Requests a lock, and completes like {@link CoordinationHost#call}.
   *
   * @param action completes with the call of {@code withLock}, or is null
   */
  public static Future<Grant> acquire(
      CoordinationHost host,
      Context caller,
      String name,
      long timeoutMs,
      long lockDelayMs,
      Future<?> action) {
    return new LockCall(host, caller, name, action).start(timeoutMs, lockDelayMs);
  }

  /**
   * Runs an action under a lock. A stop grants locks until the earlier actions have ended, so only
   * one that begins during the stop needs a context by which its further requests are recognized.
   */
  public static <T> Future<T> runAction(
      CoordinationHost host, Vertx application, Callable<Future<T>> action) {
    if (!host.client().isWithdrawn()) {
      return CallerFutures.guarded(action);
    }
    Context caller = Callers.contextOrNull(application);
    Context own =
        Callers.forTask(caller == null ? CallbackThreads.contextOfHandlers(application) : caller);
    LATE_ACTIONS.add(own);
    return Callers.call(own, action).andThen(done -> LATE_ACTIONS.remove(own));
  }

  @Override
  public boolean isNested() {
    return caller != null && LATE_ACTIONS.contains(caller);
  }

  @Override
  public boolean isAction() {
    return action != null;
  }

  @Override
  public Future<?> delivered() {
    if (action == null) {
      return Future.succeededFuture();
    }
    return caller == null
        ? host.adopt(action)
        : host.adopt(action.compose(ended -> Callers.run(caller, Future::<Void>succeededFuture)));
  }

  @Override
  public String deploymentId() {
    return caller == null ? null : caller.deploymentID();
  }

  @Override
  public boolean isDeployed() {
    return deploymentId() != null && !Deployments.isUndeploying(caller);
  }

  private Future<Grant> start(long timeoutMs, long lockDelayMs) {
    Future<Grant> outcome =
        host.call(
            caller,
            name.length(),
            client -> {
              if (timeoutMs < 0) {
                throw new CoordinationException(
                    Reason.INVALID, format("timeoutMs is %d; expected 0 or more", timeoutMs));
              }
              request = client.lock(name, timeoutMs, lockDelayMs, this);
              return request.result();
            });
    CloseHook.addToCallingVerticle(this::withdraw, decided.future());
    return outcome.transform(
        done -> decided.tryComplete() ? outcome : Future.failedFuture(undeployed()));
  }

  private void withdraw() {
    if (decided.tryComplete()) {
      host.scheduler()
          .execute(
              () -> {
                if (request != null) {
                  request.abandon(undeployed());
                  request.result().onSuccess(Grant::release);
                }
              });
    }
  }

  private CoordinationException undeployed() {
    return new CoordinationException(
        Reason.CLOSED, format("the verticle that requested lock '%s' is undeployed", name));
  }
}
