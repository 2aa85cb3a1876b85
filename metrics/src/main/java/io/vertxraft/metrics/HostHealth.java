package io.vertxraft.metrics;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.healthchecks.Status;
import io.vertxraft.GroupState;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import java.util.Map;

/** Judges the liveness, readiness and service of a host. */
final class HostHealth {
  private HostHealth() {}

  static Status live(HostStatus status) {
    return answer(status, ended(status), "is alive");
  }

  static Status ready(HostStatus status) {
    String ended = ended(status);
    return answer(status, ended == null ? notYet(status) : ended, "is ready");
  }

  /** Orchestrators probe this check too, so a host that lacks its data stays down. */
  static Status serves(HostStatus status) {
    boolean runs =
        status.state() == NodeState.RUNNING
            && !status.stopping()
            && status.refillObstacle() == null;
    return runs && served(status) > 0 ? answer(status, null, "is serving") : ready(status);
  }

  /** Returns at most the number of groups that the host serves. */
  private static int served(HostStatus status) {
    Map<GroupState, Integer> replicas = status.replicas();
    return status.replicaCount()
        - replicas.get(GroupState.FAILED)
        - replicas.get(GroupState.STOPPED)
        - replicas.get(GroupState.NO_LEADER)
        - status.recoveringReplicas();
  }

  private static String ended(HostStatus status) {
    return switch (status.state()) {
      case FAILED -> "has failed: " + status.failure();
      case STOPPED -> "was closed";
      case STARTING, RUNNING, WAITING, REMOVED -> null;
    };
  }

  private static String notYet(HostStatus status) {
    if (status.stopping()) {
      return RaftHealth.STOPPING;
    }
    if (status.state() != NodeState.RUNNING) {
      return "is starting";
    }
    String lack =
        status.bootstrapAdvice() != null ? status.bootstrapAdvice() : status.refillObstacle();
    if (lack != null) {
      return "is not ready: " + lack;
    }
    Map<GroupState, Integer> replicas = status.replicas();
    int failed = replicas.get(GroupState.FAILED);
    int running = status.replicaCount() - failed - replicas.get(GroupState.STOPPED);
    int recovering = status.recoveringReplicas();
    if (recovering > 0) {
      return format(
          "is not ready: %d of its %d running replicas have not replayed their logs",
          recovering, running);
    }
    int leaderless = replicas.get(GroupState.NO_LEADER);
    if (leaderless > 1 && 2 * leaderless > running) {
      return format(
          "is not ready: %d of its %d running replicas have no leader", leaderless, running);
    }
    // A failure during the recovery indicates a bad release, whose rollout must stop.
    boolean isAtFault = status.unrecoveredReplicas() > 0 || served(status) <= 0;
    // The leaderless ones count too, because they may be about to fail.
    return isAtFault && failed > 1 && 2 * (failed + leaderless) > running + failed
        ? format("is not ready: %d of its %d replicas have failed", failed, status.replicaCount())
        : null;
  }

  private static Status answer(HostStatus status, String trouble, String well) {
    String figures = format(": replicas %d, leaders %d", status.replicaCount(), status.leaders());
    JsonObject data =
        new JsonObject()
            .put("node", status.nodeId())
            .put("state", status.state().name())
            .put("replicas", status.toJson().getValue("replicas"))
            .put("leaders", status.leaders())
            .put(
                "explanation",
                status.nodeId() + " " + (trouble == null ? well + figures : trouble));
    if (!status.alarms().isEmpty()) {
      data.put("alarms", new JsonArray(status.alarms().stream().map(RaftAlarm::getText).toList()));
    }
    return trouble == null ? Status.OK(data) : Status.KO(data);
  }
}
