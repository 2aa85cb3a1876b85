package io.vertxraft.runtime.host.model;

import io.vertx.core.json.JsonObject;

/**
 * The cluster's latest rebalance, as the registry records it.
 *
 * @param nodeId the node that was asked for it; null before the first
 * @param changes counts the requests, so that a delayed one is ignored
 */
public record Rebalance(State state, String nodeId, long changes) {
  public static final Rebalance NONE = new Rebalance(State.CANCELLED, null, 0);

  /** The names are part of the format. */
  public enum State {
    RUNNING,
    FINISHED,
    CANCELLED
  }

  public boolean isRunning() {
    return state == State.RUNNING;
  }

  /** Returns the record after a node's request. A running rebalance keeps its node. */
  public Rebalance next(State newState, String requester) {
    return new Rebalance(newState, isRunning() ? nodeId : requester, changes + 1);
  }

  public static Rebalance fromJson(JsonObject json) {
    return new Rebalance(
        State.valueOf(json.getString("state")), json.getString("node"), json.getLong("changes"));
  }

  public JsonObject toJson() {
    return JsonObject.of("state", state.name(), "node", nodeId, "changes", changes);
  }
}
