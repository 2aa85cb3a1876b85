package io.vertxraft.server.impl.http;

import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.healthchecks.CheckResult;
import io.vertx.ext.healthchecks.HealthChecks;
import io.vertx.ext.healthchecks.Status;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.AccessRole;
import java.util.List;

/**
 * Serves {@code /health} (readiness: up while the node does its part, until shutdown begins),
 * {@code /health/serving} (for load balancers: up while it serves any group) and {@code
 * /health/live} (liveness: up unless a restart is required). They need no credentials, but give
 * details only to callers with a role.
 */
final class HealthRoutes implements Handler<RoutingContext> {
  private static final long TIMEOUT_MS = 2_000;

  private final Responses responses;
  private final RoleCheck roles;
  private final HealthChecks checks;
  private final HealthChecks service;
  private final HealthChecks life;

  HealthRoutes(Vertx vertx, Backend backend, Responses responses, RoleCheck roles) {
    this.roles = roles;
    this.responses = responses;
    this.checks = HealthChecks.create(vertx).register("raft", TIMEOUT_MS, backend.readiness());
    this.service = HealthChecks.create(vertx).register("raft", TIMEOUT_MS, backend.serving());
    this.life = HealthChecks.create(vertx).register("raft", TIMEOUT_MS, backend.liveness());
  }

  /** Reports down from now on, regardless of the node's state. */
  void retire(String explanation) {
    for (HealthChecks each : List.of(checks, service)) {
      each.register(
          "serving",
          promise -> promise.complete(Status.KO(new JsonObject().put("explanation", explanation))));
    }
  }

  @Override
  public void handle(RoutingContext context) {
    answer(checks, context);
  }

  /** Answers {@code /health/serving}. */
  void serving(RoutingContext context) {
    answer(service, context);
  }

  /** Answers {@code /health/live}. */
  void live(RoutingContext context) {
    answer(life, context);
  }

  private void answer(HealthChecks asked, RoutingContext context) {
    asked
        .checkStatus()
        .onComplete(
            result -> {
              boolean isUp = CheckResult.isUp(result);
              String outcome = isUp ? "UP" : "DOWN";
              JsonObject body =
                  roles.has(context.request(), AccessRole.MONITOR)
                      ? result.toJson()
                      : new JsonObject().put("status", outcome);
              responses.json(context.request(), isUp ? 200 : 503, body.put("outcome", outcome));
            },
            context::fail);
  }
}
