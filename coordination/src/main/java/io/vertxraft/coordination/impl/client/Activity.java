package io.vertxraft.coordination.impl.client;

import io.vertx.core.Future;

/** A campaign, job or watch, which a client stops before it closes its session. */
public interface Activity {
  /** Takes no more grants. */
  default void withdraw() {}

  /**
   * Takes no more grants, and keeps the current one until its work has ended or the limit has
   * passed. The stop timeout begins when a campaign loses contact, or a job its session.
   */
  default Future<Void> finish(long limitMs) {
    return Future.succeededFuture();
  }

  /** Stops for good at the application's request, and keeps its grant like {@link #finish}. */
  default Future<Void> cancel(long limitMs) {
    return finish(limitMs).compose(finished -> close());
  }

  /** Stops for good; completes when it has stopped or the stop timeout is over. Idempotent. */
  Future<Void> close();

  /** Completes when it no longer acts on a lost session's grant, or the stop timeout is over. */
  default Future<Void> stopped() {
    return Future.succeededFuture();
  }
}
