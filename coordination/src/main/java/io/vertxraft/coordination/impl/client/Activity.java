package io.vertxraft.coordination.impl.client;

import io.vertx.core.Future;

/** A campaign, job or watch, which a client stops before it closes its session. */
public interface Activity {
  /** Stops for good; completes when it has stopped or its time to stop is over. Idempotent. */
  Future<Void> close();

  /** Completes when it no longer acts on a lost session's grant, or its time to stop is over. */
  default Future<Void> stopped() {
    return Future.succeededFuture();
  }
}
