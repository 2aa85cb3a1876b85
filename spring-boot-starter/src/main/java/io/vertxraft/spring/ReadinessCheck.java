package io.vertxraft.spring;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.healthchecks.Status;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** One part of the health indicator {@code raft}. */
record ReadinessCheck(String name, Handler<Promise<Status>> procedure) {
  /** That of a health check in Vert.x. */
  private static final long TIMEOUT_MS = 1_000;

  /** Runs checks, adds their explanations to {@code details}, and returns whether all are up. */
  static boolean run(Iterable<ReadinessCheck> checks, Map<String, Object> details) {
    boolean isUp = true;
    for (ReadinessCheck check : checks) {
      Status status =
          Future.future(check.procedure())
              .timeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
              .otherwise(cause -> Status.KO(JsonObject.of("explanation", cause.toString())))
              .await();
      details.put(check.name(), Json.decodeValue(status.getData().encode(), Map.class));
      isUp &= status.isOk();
    }
    return isUp;
  }
}
