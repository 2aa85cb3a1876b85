package io.vertxraft.coordination.monitoring;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.healthchecks.Status;
import io.vertxraft.NodeState;
import io.vertxraft.RaftNode;
import io.vertxraft.coordination.ConnectionState;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.impl.api.CoordinationImpl;
import io.vertxraft.impl.context.CloseHook;
import io.vertxraft.metrics.RaftHealth;

/**
 * The health check and the metrics of any node, with or without a voter. Needs {@code
 * vertx-raft-metrics}.
 */
public final class CoordinationMonitoring {
  private CoordinationMonitoring() {}

  /**
   * Returns a procedure for {@code HealthChecks.register} that is up while the node is connected
   * and not stopping, and its voter, if it has one, {@linkplain RaftHealth#readiness(RaftNode)
   * counts for the quorum}. An orchestrator that waits for it can replace the nodes one by one.
   */
  public static Handler<Promise<Status>> readiness(Coordination node) {
    return result -> {
      ConnectionState state = node.state();
      boolean isStopping = node instanceof CoordinationImpl own && own.isStopping();
      JsonObject data =
          JsonObject.of(
              "state", state.name(), "development", node.isDevelopment(), "stopping", isStopping);
      if (state != ConnectionState.CONNECTED || isStopping) {
        result.complete(Status.KO(data));
      } else {
        node.voter()
            .compose(voter -> withVoter(voter, data))
            .onComplete(result::tryComplete, result::tryFail);
      }
    };
  }

  /** A node whose voter was removed from the group continues as a client. */
  private static Future<Status> withVoter(RaftNode voter, JsonObject data) {
    if (voter == null) {
      return Future.succeededFuture(Status.OK(data));
    }
    return Future.future(RaftHealth.readiness(voter))
        .map(
            status -> {
              JsonObject ofVoter = status.getData();
              boolean isRemoved = NodeState.REMOVED.name().equals(ofVoter.getString("state"));
              return status.setOk(status.isOk() || isRemoved).setData(data.put("voter", ofVoter));
            });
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
