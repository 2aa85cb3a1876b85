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

/** One part of a health indicator. Beans of this type count for readiness. */
record HealthCheck(String name, Handler<Promise<Status>> procedure) {
  /** Beans of this type count for liveness. */
  record Liveness(HealthCheck check) {}

  /** That of a health check in Vert.x. */
  private static final long TIMEOUT_MS = 1_000;

  /**
   * Runs the checks of all members and of coordination, adds their explanations to {@code details},
   * and returns whether all are up.
   */
  static boolean isReady(ApplicationContext context, Map<String, Object> details) {
    List<HealthCheck> checks = new ArrayList<>(context.getBeansOfType(HealthCheck.class).values());
    for (String name : context.getBeanNamesForType(RaftApp.class)) {
      RaftApp<?> app = context.getBean(name, RaftApp.class);
      checks.add(new HealthCheck(name, result -> RaftHealth.readiness(app.node()).handle(result)));
    }
    return runAll(checks, details);
  }

  /** Like {@link #isReady}, but returns whether no member or voter needs a restart. */
  static boolean isAlive(ApplicationContext context, Map<String, Object> details) {
    List<HealthCheck> checks = new ArrayList<>();
    context.getBeansOfType(Liveness.class).values().forEach(each -> checks.add(each.check()));
    for (String name : context.getBeanNamesForType(RaftApp.class)) {
      RaftApp<?> app = context.getBean(name, RaftApp.class);
      try {
        checks.add(new HealthCheck(name, RaftHealth.liveness(app.node())));
      } catch (IllegalStateException notDeployedYet) {
        details.put(name, notDeployedYet.getMessage());
      }
    }
    return runAll(checks, details);
  }

  private static boolean runAll(List<HealthCheck> checks, Map<String, Object> details) {
    boolean isUp = true;
    for (HealthCheck check : checks) {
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
