package io.vertxraft.impl.quorum;

import io.vertxraft.NodeState;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import java.util.Map;
import java.util.TreeMap;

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

  /** The status attribute of a member or host that has begun to shut down. */
  public static final String STOPPING = "raft.stopping";

  /** The status attribute of a member or host whose orchestrator waits to stop it. */
  public static final String STOP_INTENT = "raft.stop-intent";

  /** The status attribute that says why a host with a new directory is not ready yet. */
  public static final String REFILLING = "raft.refilling";

  /** The status attribute with the number of replicas that a restarted host still recovers. */
  public static final String RECOVERING = "raft.recovering";

  /** The status attribute with the number of replicas whose recovery on that host has failed. */
  public static final String UNRECOVERED = "raft.unrecovered";

  /** The status attribute that says why an empty node waits for the creation of its group. */
  public static final String AWAITS_BOOTSTRAP = "raft.awaitsBootstrap";

  /** The status attribute with a digest of the components that an application discards. */
  public static final String DISCARDS = "raft.discards";

  /** The status attribute with a digest of the deadlines by which an application's rows expire. */
  public static final String EXPIRIES = "raft.expiries";

  /** The status attribute with advice that consoles show like a warning, and no check reads. */
  public static final String NOTICE = "raft.notice";

  /** The status attribute of a leader with the alarm {@code BACKLOG}, which names the work. */
  public static final String BACKLOG = "raft.backlog";

  /** The status attribute of such a leader if it has applied no write for seconds. */
  public static final String STALLED = "raft.stalled";

  /** The status attribute with a leader's log time, which only its clock knows between entries. */
  public static final String LOG_TIME_MS = "raft.logTimeMs";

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
    return fresh && status.getAttributes().containsKey(STOPPING);
  }

  boolean leads() {
    return isRunning() && status.getRole() == RaftRole.LEADER;
  }

  /** Returns the attributes with a further one, unless its value is null. */
  public static Map<String, String> with(
      Map<String, String> attributes, String name, String value) {
    if (value == null) {
      return attributes;
    }
    Map<String, String> extended = new TreeMap<>(attributes);
    extended.put(name, value);
    return extended;
  }
}
