package io.vertxraft.coordination.impl.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.client.Grant;
import io.vertxraft.coordination.impl.client.LockRequest;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.impl.context.CloseHook;

/**
 * An application's request for a lock. It is withdrawn if the calling verticle is undeployed before
 * it has received the grant, because nobody would release the lock.
 */
public final class LockCall {
  private final CoordinationHost host;
  private final String name;

  /** Completed by whichever comes first: the delivery of the outcome, or the undeployment. */
  private final Promise<Void> decided = Promise.promise();

  /** Confined to the client's context. */
  private LockRequest request;

  private LockCall(CoordinationHost host, String name) {
    this.host = host;
    this.name = name;
  }

  /** Requests a lock, and completes like {@link CoordinationHost#call}. */
  public static Future<Grant> acquire(
      CoordinationHost host, Vertx application, String name, long timeoutMs, long lockDelayMs) {
    return new LockCall(host, name).start(application, timeoutMs, lockDelayMs);
  }

  private Future<Grant> start(Vertx application, long timeoutMs, long lockDelayMs) {
    Future<Grant> outcome =
        host.call(
            application,
            name.length(),
            client -> {
              if (timeoutMs < 0) {
                throw new CoordinationException(
                    Reason.INVALID, format("timeoutMs is %d; expected 0 or more", timeoutMs));
              }
              request = client.lock(LockKind.LOCK, name, timeoutMs, lockDelayMs);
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
