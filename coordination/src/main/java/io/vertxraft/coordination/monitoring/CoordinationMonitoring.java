package io.vertxraft.coordination.monitoring;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.healthchecks.Status;
import io.vertxraft.coordination.ConnectionState;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.impl.context.CloseHook;
import java.util.List;

/**
 * The health check and the metrics of any node, with or without a voter. Needs {@code
 * vertx-raft-metrics}.
 */
public final class CoordinationMonitoring {
  private CoordinationMonitoring() {}

  /**
   * Returns a procedure for {@code HealthChecks.register} that is up while the node is connected.
   */
  public static Handler<Promise<Status>> readiness(Coordination node) {
    return result -> {
      ConnectionState state = node.state();
      result.complete(
          new Status()
              .setOk(state == ConnectionState.CONNECTED)
              .setData(JsonObject.of("state", state.name(), "development", node.isDevelopment())));
    };
  }

  /**
   * Registers the node's meters until the calling verticle is undeployed.
   *
   * @param tags keys and values, which tell several nodes in one registry apart
   */
  public static void bind(Coordination node, MeterRegistry registry, String... tags) {
    Gauge connected =
        Gauge.builder(
                "raft.coordination.connected",
                () -> node.state() == ConnectionState.CONNECTED ? 1 : 0)
            .description("Whether the node's session is alive")
            .tags(tags)
            .register(registry);
    Counter suspensions =
        Counter.builder("raft.coordination.suspensions")
            .description("How often the session has passed its deadline")
            .tags(tags)
            .register(registry);
    Counter losses =
        Counter.builder("raft.coordination.sessions.lost")
            .description("The sessions that have ended")
            .tags(tags)
            .register(registry);
    node.addStateListener(
        state -> {
          if (state == ConnectionState.SUSPENDED) {
            suspensions.increment();
          } else if (state == ConnectionState.LOST) {
            losses.increment();
          }
        });
    Promise<Void> removed = Promise.promise();
    CloseHook.addToCallingVerticle(
        () -> {
          List.of(connected, suspensions, losses).forEach(registry::remove);
          removed.tryComplete();
        },
        removed.future());
  }
}
