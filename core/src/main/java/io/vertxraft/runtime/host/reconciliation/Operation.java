package io.vertxraft.runtime.host.reconciliation;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.DrainReport.Kind;
import io.vertxraft.DrainReport.Step;
import io.vertxraft.GroupInfo;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.runtime.host.listing.ReplicaRow;
import io.vertxraft.runtime.host.model.Roster;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** A repair, a decommission or a rebalance of a {@link Mover}. Confined to the host's context. */
public final class Operation {
  /** The node of the repair that adds missing replicas, and the group of a step for many. */
  public static final String ALL = "*";

  final Kind kind;
  final String nodeId;

  /** Returns why no step may begin now, or null. */
  Supplier<String> hold = () -> null;

  /** Records the end. It receives the roster from before the census that has found no work. */
  Function<Roster, Future<?>> onDone = planned -> Future.succeededFuture();

  Future<?> ending = Future.succeededFuture();
  List<Step> waiting = new ArrayList<>();

  /** Why a decommission could not finish, by the latest plan. */
  private List<String> refusals = List.of();

  /** Whether the latest plan has found nothing to do. */
  boolean isDone;

  int done;

  /** When it began, or another node last asked for its progress. */
  long askedAt;

  /** Whether another node has asked since it has ended. */
  boolean isEndKnown;

  Operation(Kind kind, String nodeId) {
    this.kind = kind;
    this.nodeId = nodeId;
  }

  /** Replaces the waiting steps. */
  void follow(Survey.Plan plan) {
    waiting = new ArrayList<>(plan.steps());
    refusals = plan.refusals();
    isDone = plan.isDone();
  }

  /** Returns whether it takes the replicas off one node. */
  boolean emptiesNode() {
    return kind != Kind.REBALANCE && !nodeId.equals(ALL);
  }

  boolean concerns(GroupInfo group) {
    return !emptiesNode() || ReplicaRow.hasMember(group, nodeId);
  }

  /** Refuses a decommission that could not finish. */
  void requireFeasible() {
    if (!refusals.isEmpty()) {
      throw new Rejected(
          Rejected.Reason.MEMBERSHIP_REFUSED,
          format("%s cannot be decommissioned, because %s", nodeId, refusals.get(0)),
          null);
    }
  }
}
