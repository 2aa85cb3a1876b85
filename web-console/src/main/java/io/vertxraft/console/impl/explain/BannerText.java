package io.vertxraft.console.impl.explain;

import io.vertx.core.json.JsonObject;
import io.vertxraft.console.ClusterHealth;
import io.vertxraft.impl.quorum.QuorumVerdict.State;
import io.vertxraft.impl.quorum.QuorumVerdict.Writes;

/**
 * The banner of a group or of a cluster.
 *
 * @param isCritical whether a degraded state needs attention at once
 * @param nextStep null if there is nothing to do
 */
public record BannerText(
    State state,
    ClusterHealth health,
    String headline,
    boolean isCritical,
    String cause,
    Writes writes,
    String effect,
    String nextStep) {
  public static final String AWAIT_ELECTION =
      "Wait for the election. If it does not end, check the network.";
  public static final String END_READ_ONLY = "Turn read-only mode off to accept writes.";

  public static final String NEAR_STATE_LIMIT =
      "The state is near or at its limit: reads, deletions and writes that fit still work.";
  public static final String REDUCE_BACKLOG =
      "If the backlog lasts, send fewer writes, spread the timers, or speed up the slowest stage.";

  /** Returns the health that a state counts as. */
  public static ClusterHealth healthOf(State state) {
    return switch (state) {
      case HEALTHY -> ClusterHealth.HEALTHY;
      case DEGRADED -> ClusterHealth.DEGRADED;
      case ELECTING, QUORUM_LOST, UNKNOWN, REMOVED, WAITING -> ClusterHealth.NO_LEADER;
    };
  }

  /** Returns a member's message, which begins with a word, as a sentence. */
  public static String sentence(String message) {
    return Character.toUpperCase(message.charAt(0)) + message.substring(1) + ".";
  }

  private String title() {
    return switch (state) {
      case HEALTHY -> "Healthy";
      case DEGRADED -> "Degraded";
      case ELECTING -> "Electing a leader";
      case QUORUM_LOST -> "Quorum lost";
      case UNKNOWN -> "No quorum reachable";
      case REMOVED -> "Removed";
      case WAITING -> "Waiting";
    };
  }

  private String severity() {
    if (state == State.HEALTHY) {
      return "OK";
    }
    boolean isMild = state == State.WAITING || (state == State.DEGRADED && !isCritical);
    return isMild ? "WARNING" : "CRITICAL";
  }

  public JsonObject toJson() {
    return new JsonObject()
        .put("health", health.name())
        .put("headline", headline)
        .put("state", state.name())
        .put("title", title())
        .put("severity", severity())
        .put("cause", cause + ".")
        .put("writes", writes.name())
        .put("effect", effect)
        .put("nextStep", nextStep)
        .put(
            "exitCode",
            switch (health) {
              case HEALTHY -> 0;
              case DEGRADED -> 1;
              case NO_LEADER -> 3;
            });
  }
}
