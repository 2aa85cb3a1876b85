package io.vertxraft.impl.quorum;

import io.vertxraft.NodeState;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;

/**
 * The result of polling one member's status.
 *
 * @param status its latest report, or null if there is none
 * @param ageMs the age of that report
 * @param fresh whether the report is current
 * @param failingMs how long requests have been failing or unanswered; -1 if they are not
 */
public record Observation(
    String nodeId, RaftStatus status, long ageMs, boolean fresh, long failingMs) {

  /** Returns the observation of a report that has just arrived. */
  public static Observation of(RaftStatus status) {
    return new Observation(status.getNodeId(), status, 0, true, -1);
  }

  /** Returns the observation of a member that was not polled. */
  static Observation none(String nodeId) {
    return new Observation(nodeId, null, 0, false, -1);
  }

  boolean isRunning() {
    return fresh && status.getState() == NodeState.RUNNING;
  }

  boolean isStopping() {
    return fresh && status.isStopping();
  }

  boolean leads() {
    return isRunning() && status.getRole() == RaftRole.LEADER;
  }
}
