package io.vertxraft.coordination.impl.api;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.coordination.impl.client.Activity;
import io.vertxraft.coordination.impl.client.CoordinationClient;
import io.vertxraft.impl.context.CloseHook;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/** Starts a campaign, job or watch once, and closes it on request or with the calling verticle. */
final class ActivityHandle {
  private final CoordinationImpl owner;
  private final AtomicBoolean started = new AtomicBoolean();
  private final Promise<Void> closed = Promise.promise();

  // Confined to the client's context.
  private Activity activity;
  private boolean closing;

  ActivityHandle(CoordinationImpl owner) {
    this.owner = owner;
  }

  /** Ties the activity to the calling verticle; throws if it has been tied before. */
  void claim(String what) {
    if (!started.compareAndSet(false, true)) {
      throw new IllegalStateException(what + " has already been started: create another one");
    }
    CloseHook.addToCallingVerticle(() -> close(Activity::close), closed.future());
  }

  /** Starts the activity unless it is closed. The result is bound to no context. */
  Future<Void> start(Function<CoordinationClient, Activity> starter) {
    return owner
        .host()
        .run(
            client -> {
              if (!closing) {
                activity = starter.apply(client);
              }
              return Future.succeededFuture();
            });
  }

  /** Closes the activity once its work has ended. The result is bound to no context. */
  Future<Void> close() {
    long limitMs = owner.workLimitMs();
    return close(open -> open.cancel(limitMs));
  }

  private Future<Void> close(Function<Activity, Future<Void>> how) {
    owner
        .host()
        .run(
            client -> {
              closing = true;
              return activity == null ? Future.succeededFuture() : how.apply(activity);
            })
        .onComplete(done -> closed.tryComplete());
    return closed.future();
  }
}
