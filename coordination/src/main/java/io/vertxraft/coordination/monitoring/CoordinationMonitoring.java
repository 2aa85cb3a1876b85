package io.vertxraft.coordination.monitoring;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.healthchecks.Status;
import io.vertxraft.coordination.ConnectionState;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.impl.context.CloseHook;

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
   * Registers the meters of the node and its jobs until the calling verticle is undeployed. Calls
   * with equal tags share the meters, which count each event once and stay until the last caller is
   * undeployed.
   *
   * @param tags keys and values, which tell several nodes in one registry apart
   */
  public static void bind(Coordination node, MeterRegistry registry, String... tags) {
    Runnable unbind = NodeMeters.bind(node, registry, Tags.of(tags));
    Promise<Void> removed = Promise.promise();
    CloseHook.addToCallingVerticle(
        () -> {
          unbind.run();
          removed.tryComplete();
        },
        removed.future());
  }
}
