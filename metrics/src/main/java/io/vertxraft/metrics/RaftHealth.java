package io.vertxraft.metrics;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.healthchecks.Status;
import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import io.vertxraft.ReplicaVerdict;
import io.vertxraft.impl.quorum.MemberCondition;
import io.vertxraft.impl.quorum.MemberVerdict;
import io.vertxraft.impl.quorum.Observation;
import io.vertxraft.impl.quorum.QuorumVerdict;
import io.vertxraft.impl.quorum.ServingLeader;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Liveness, readiness and serving procedures for {@code vertx-health-check}.
 *
 * <pre>{@code
 * HealthChecks live = HealthChecks.create(vertx).register("raft", RaftHealth.liveness(node));
 * HealthChecks ready = HealthChecks.create(vertx).register("raft", RaftHealth.readiness(node));
 * }</pre>
 *
 * <p>The {@code explanation} field of each result gives the reason. A member whose context is
 * blocked does not respond, so the check reports it as down after the procedure's timeout.
 */
public final class RaftHealth {
  static final String STOPPING = "is shutting down: use another member";

  private RaftHealth() {}

  /**
   * Returns a procedure that is down if the member has failed or is closed, and so needs a restart.
   * A leaderless, recovering or isolated member is alive; a restart would not end an isolation.
   */
  public static Handler<Promise<Status>> liveness(RaftNode node) {
    return promise -> report(node.status().map(RaftHealth::live), promise);
  }

  /**
   * Returns a procedure that is up while the member does its part in the group: it is running, is
   * not stopping or isolated, has replayed its log and knows a leader that is no witness. A leader
   * must also have applied the first entry of its term. A member that has lost data is down until
   * it counts for the quorum again, so that a rolling restart does not proceed to the next one. A
   * change of the leader counts only if it outlasts three election timeouts.
   */
  public static Handler<Promise<Status>> readiness(RaftNode node) {
    return promise -> report(node.status().map(RaftHealth::ready), promise);
  }

  /**
   * Returns a procedure for load balancers, which is up while the member serves reads and writes:
   * it is {@linkplain #readiness(RaftNode) ready}, and is no witness.
   */
  public static Handler<Promise<Status>> serving(RaftNode node) {
    return promise -> report(node.status().map(RaftHealth::serves), promise);
  }

  /**
   * Returns a procedure that is down if the host as a whole has failed or is closed. Failed
   * replicas do not count, because a restart would disturb all other groups.
   */
  public static Handler<Promise<Status>> liveness(RaftHost host) {
    return promise -> report(host.status().map(HostHealth::live), promise);
  }

  /**
   * Returns a procedure that is up while the host is running and not stopping, once its replicas
   * have replayed their logs after a restart. It is down if most of the running replicas, and at
   * least two, have no leader. It is also down if most have failed, and either none serves or one
   * has failed during the restart, as with a release that cannot read their state. One failed or
   * leaderless group never makes it down; the field {@code replicas} counts them. A host whose
   * directory is empty or an older copy is also down until it counts for the quorum of every group
   * that lists it as a voter.
   */
  public static Handler<Promise<Status>> readiness(RaftHost host) {
    return promise -> report(host.status().map(HostHealth::ready), promise);
  }

  /**
   * Returns a procedure for load balancers, which is up while the host is {@linkplain
   * #readiness(RaftHost) ready}, or serves at least one group, has its data and is not stopping.
   */
  public static Handler<Promise<Status>> serving(RaftHost host) {
    return promise -> report(host.status().map(HostHealth::serves), promise);
  }

  /** The check may have timed out by now, which has completed its promise. */
  private static void report(Future<Status> status, Promise<Status> promise) {
    status.onComplete(promise::tryComplete, promise::tryFail);
  }

  private static Status live(RaftStatus status) {
    String trouble = ended(status);
    return answer(status, trouble, "is alive: " + role(status));
  }

  private static Status ready(RaftStatus status) {
    String trouble = ended(status);
    if (trouble == null) {
      trouble = notYet(status);
    }
    return answer(status, trouble, "is ready: " + role(status));
  }

  private static Status serves(RaftStatus status) {
    return status.getWitness() == null
        ? ready(status)
        : answer(status, "is a witness, and serves no requests: use a data member", null);
  }

  private static Status answer(RaftStatus status, String trouble, String well) {
    JsonObject data =
        new JsonObject()
            .put("cluster", status.getClusterId())
            .put("group", status.getGroupId())
            .put("node", status.getNodeId())
            .put("state", String.valueOf(status.getState()))
            .put("role", String.valueOf(status.getRole()))
            .put("term", status.getTerm())
            .put("leader", ServingLeader.of(status))
            .put("recovering", status.isRecovering())
            .put("explanation", status.getNodeId() + " " + (trouble == null ? well : trouble));
    putIfKnown(data, "failure", status.getFailure());
    putIfKnown(data, "damage", status.getDamage());
    putIfKnown(data, "storageShortage", status.getStorageShortage());
    if (!status.getAlarms().isEmpty()) {
      data.put(
          "alarms", new JsonArray(status.getAlarms().stream().map(RaftAlarm::getText).toList()));
    }
    return trouble == null ? Status.OK(data) : Status.KO(data);
  }

  private static void putIfKnown(JsonObject data, String name, String value) {
    if (value != null) {
      data.put(name, value);
    }
  }

  /** Returns why the member is not alive, or null. */
  private static String ended(RaftStatus status) {
    return switch (status.getState()) {
      case FAILED -> "has failed: " + status.getFailure();
      case STOPPED -> "was closed";
      case STARTING, RUNNING, WAITING, REMOVED -> null;
    };
  }

  /** Returns why the member is not ready, or null. */
  private static String notYet(RaftStatus status) {
    if (status.isStopping()) {
      return STOPPING;
    }
    if (status.getState() == NodeState.STARTING) {
      return "is starting";
    }
    if (status.getState() == NodeState.WAITING) {
      return "is not a member of a group yet: add it with 'raftctl members add'";
    }
    if (status.getBootstrapAdvice() != null) {
      return "is not ready: " + status.getBootstrapAdvice();
    }
    if (status.getState() == NodeState.REMOVED) {
      return "was removed from the group: close it, or add it again";
    }
    if (status.isIsolated()) {
      return status.getReplicaVerdict() == ReplicaVerdict.DIVERGED
          ? "is isolated, because its state differs from the majority's: run 'raftctl replicas repair' against it"
          : "is isolated while its state is being repaired";
    }
    // Recovery cannot finish without a leader, so report that once nothing is left to apply.
    boolean isLeaderless = ServingLeader.of(status) == null;
    boolean waitsForLeader = isLeaderless && status.getAppliedIndex() >= status.getCommitIndex();
    if (status.isRecovering() && !waitsForLeader) {
      return format(
          "is replaying its log: applied index %d of %d",
          status.getAppliedIndex(), status.getCommitIndex());
    }
    // Clients retry through an election, during which every member would otherwise be down.
    boolean isBriefPause =
        status.isLeaderChanging() && !status.isRecovering() && !lacksQuorum(status);
    if (isLeaderless && !isBriefPause) {
      return whyLeaderless(status);
    }
    if (status.getRole() == RaftRole.LEADER && !status.isLeaderReady() && !isBriefPause) {
      return format(
          "is the leader of term %d, but has not yet applied the term's first entry",
          status.getTerm());
    }
    return hasLostData(status) ? "has lost data, and does not count for the quorum yet" : null;
  }

  /** Returns whether the connections to so many voters have failed that no election can succeed. */
  private static boolean lacksQuorum(RaftStatus status) {
    long unreachable =
        status.getContacts().stream()
            .filter(contact -> contact.getTrouble() != null)
            .filter(contact -> !status.getLearners().contains(contact.getNodeId()))
            .count();
    return 2 * unreachable >= status.getMembers().size() - status.getLearners().size();
  }

  private static boolean hasLostData(RaftStatus status) {
    String id = status.getNodeId();
    QuorumVerdict verdict =
        QuorumVerdict.of(id, List.of(Observation.of(status)), 0, follower -> MemberCondition.UP);
    MemberVerdict own = verdict.member(id).orElseThrow();
    return own.condition() == MemberCondition.DATA_LOST || verdict.isDemoted(own);
  }

  private static String whyLeaderless(RaftStatus status) {
    for (RaftAlarm alarm : status.getAlarms()) {
      if (RaftAlarm.NO_LEADER.equals(alarm.getCode())
          || RaftAlarm.SECOND_GROUP.equals(alarm.getCode())) {
        return "is not ready: " + alarm.getText();
      }
    }
    if (status.getLeaderId() != null) {
      return "waits until a data member has caught up with the witness " + status.getLeaderId();
    }
    String errors =
        status.getContacts().stream()
            .filter(contact -> contact.getTrouble() != null)
            .map(contact -> format("%s (%s)", contact.getNodeId(), contact.getTrouble()))
            .collect(Collectors.joining(", "));
    if (!errors.isEmpty()) {
      return "has no leader: it cannot reach " + errors;
    }
    if (status.getRoleCause() == null) {
      return "has no leader: it has just started";
    }
    // A follower's role cause says why it became a follower, not why it lost its leader.
    return "has no leader: "
        + (status.getRole() == RaftRole.FOLLOWER
            ? "no heartbeat within the election timeout"
            : status.getRoleCause());
  }

  private static String role(RaftStatus status) {
    if (status.getRole() == RaftRole.LEADER) {
      return "leader in term " + status.getTerm();
    }
    return status.getLeaderId() == null
        ? format(
            "%s in term %d, no leader",
            status.getRole().name().toLowerCase(Locale.ROOT).replace('_', '-'), status.getTerm())
        : format("follower of %s in term %d", status.getLeaderId(), status.getTerm());
  }
}
