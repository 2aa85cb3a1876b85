package io.vertxraft.spring;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.healthchecks.Status;
import io.vertxraft.app.RaftApp;
import io.vertxraft.metrics.RaftHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.springframework.context.ApplicationContext;

/** One part of the health indicator {@code raft}. */
record ReadinessCheck(String name, Handler<Promise<Status>> procedure) {
  /** That of a health check in Vert.x. */
  private static final long TIMEOUT_MS = 1_000;

  /**
   * Runs the checks of all members and of coordination, adds their explanations to {@code details},
   * and returns whether all are up.
   */
  static boolean runAll(ApplicationContext context, Map<String, Object> details) {
    List<ReadinessCheck> checks =
        new ArrayList<>(context.getBeansOfType(ReadinessCheck.class).values());
    for (String name : context.getBeanNamesForType(RaftApp.class)) {
      RaftApp<?> app = context.getBean(name, RaftApp.class);
      checks.add(
          new ReadinessCheck(name, result -> RaftHealth.readiness(app.node()).handle(result)));
    }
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
