package io.vertxraft.runtime.host.reconciliation;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Kind;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.runtime.host.listing.Gaps;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.model.Rebalance;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.registry.Registry;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.wire.OperationMessages.Duty;
import io.vertxraft.runtime.host.wire.OperationMessages.Proposal;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes the groups match the registry's record, on the registry's leader. It derives the {@link
 * Mover}'s operations from the record and from the nodes that are down, and stores nothing: its
 * successor does the same. Confined to the host's context.
 *
 * <p>Invariant (I33): each step is an ordinary membership change by the group's own quorum. None
 * lowers the number of voters, or raises it above the recorded one. Unless an operator has asked,
 * none makes a group more dependent on a zone by a move, or takes a replica off a drained node.
 */
public final class Reconciler {
  private static final Logger LOG = Logs.of(Reconciler.class);

  /** A node that follows an operation asks for it once per election timeout. */
  private static final int FOLLOWED_TIMEOUTS = 2;

  private final HostParts parts;
  private final Registry registry;
  private final Mover mover;
  private final Repairs repairs;
  private final Map<Duty, Operation> running = new LinkedHashMap<>();

  /** The decommissions and the rebalance that have ended, for their last reports. */
  private final Map<Duty, Operation> ended = new LinkedHashMap<>();

  public Reconciler(HostParts parts, Registry registry, Gaps gaps, Mover mover) {
    this.parts = parts;
    this.registry = registry;
    this.mover = mover;
    this.repairs = new Repairs(parts, gaps, this::isListed);
    parts.cluster().onChange(this::recordChanged);
  }

  private boolean isListed(String nodeId) {
    Operation repair = running.get(new Duty(Kind.REPAIR, nodeId));
    return repair == null || !repair.isDone;
  }

  /** Runs once per election timeout. */
  public void tick(long now) {
    repairs.tick(now);
    reconcile();
  }

  private void recordChanged() {
    reconcile();
    if (!running.isEmpty() && registry.hasAppliedRoster()) {
      mover.replan();
    }
  }

  private void reconcile() {
    if (registry.leads() && !registry.hasAppliedRoster()) {
      // The stored roster is about to follow, or comes from a history that was rolled back.
      return;
    }
    List<Duty> due = registry.leads() ? due() : List.of();
    for (Duty duty : List.copyOf(running.keySet())) {
      if (!due.contains(duty)) {
        Operation operation = running.remove(duty);
        mover.stop(operation);
        if (duty.kind() != Kind.REPAIR && operation.isDone) {
          ended.put(duty, operation);
        }
      }
    }
    for (Duty duty : due) {
      if (!running.containsKey(duty)) {
        ended.remove(duty);
        Operation operation = operation(duty);
        running.put(duty, operation);
        mover.start(operation);
      }
    }
  }

  private List<Duty> due() {
    List<Duty> due = new ArrayList<>();
    repairs.due().forEach(id -> due.add(new Duty(Kind.REPAIR, id)));
    Roster roster = parts.roster();
    if (roster.intent().isReconciled()) {
      roster.nodes().keySet().stream()
          .filter(id -> roster.state(id) == Roster.State.LEAVING || hasReturnedWithReplicas(id))
          .forEach(id -> due.add(new Duty(Kind.DECOMMISSION, id)));
      Rebalance rebalance = roster.intent().rebalance();
      if (rebalance.isRunning()) {
        due.add(new Duty(Kind.REBALANCE, rebalance.nodeId()));
      }
    }
    return due;
  }

  /** A node that a rebuild has named as lost may return with groups that had no other replica. */
  private boolean hasReturnedWithReplicas(String nodeId) {
    PeerHost peer = parts.liveness().peer(nodeId);
    return parts.roster().excludes(nodeId) && peer != null && peer.isUp() && peer.replicas() > 0;
  }

  private Operation operation(Duty duty) {
    String id = duty.nodeId();
    Operation operation = new Operation(duty.kind(), id);
    operation.askedAt = parts.scheduler().nanoTime();
    if (duty.kind() == Kind.DECOMMISSION) {
      operation.onDone = planned -> registry.client().retire(id, planned.nodes().get(id));
    } else if (duty.kind() == Kind.REBALANCE) {
      operation.onDone = planned -> registry.client().finish(planned.intent().rebalance());
    } else if (operation.emptiesNode()) {
      operation.hold = () -> repairs.hold(id);
      LOG.log(
          Logger.Level.INFO,
          () ->
              format(
                  "host '%s': %s has been down for replaceAfterMs = %d, and is due for a repair",
                  parts.nodeId(), id, parts.options().getReplaceAfterMs()));
    }
    return operation;
  }

  /** Plans an operation without recording it, and refuses one that could not finish. */
  public Future<DrainReport> plan(Proposal proposal) {
    requireLeader();
    Duty duty = proposal.duty();
    long nodes =
        parts.nodes().all().stream()
            .filter(node -> !parts.roster().excludes(node.getNodeId()))
            .count();
    if (proposal.replicas() > nodes) {
      throw LifecycleErrors.rejected(
          Rejected.Reason.MEMBERSHIP_REFUSED,
          format(
              "replicaCount is %d, but the cluster has %d nodes: add nodes first",
              proposal.replicas(), nodes));
    }
    return mover
        .survey(new Operation(duty.kind(), duty.nodeId()), proposal.replicas())
        .map(
            planned -> {
              if (!duty.isDryRun() && !running.containsKey(duty)) {
                planned.requireFeasible();
              }
              return mover.report(planned, duty.isDryRun(), false);
            });
  }

  /** Returns the steps of an operation; only the record says whether it has finished. */
  public Future<Optional<DrainReport>> progress(String from, Duty duty) {
    requireLeader();
    Operation operation = running.getOrDefault(duty, ended.get(duty));
    if (operation == null) {
      return Future.succeededFuture(Optional.empty());
    }
    if (!from.equals(parts.nodeId())) {
      operation.askedAt = parts.scheduler().nanoTime();
      operation.isEndKnown = ended.containsKey(duty);
    }
    return Future.succeededFuture(Optional.of(mover.report(operation, false, false)));
  }

  /** Returns the decommissions and the rebalance of this host that no other node follows. */
  public List<Duty> unfollowed() {
    long since = parts.scheduler().nanoTime() - FOLLOWED_TIMEOUTS * parts.electionTimeoutNanos();
    return Stream.concat(running.entrySet().stream(), ended.entrySet().stream())
        .filter(each -> each.getKey().kind() != Kind.REPAIR)
        .filter(each -> !each.getValue().isEndKnown && each.getValue().askedAt - since < 0)
        .map(Map.Entry::getKey)
        .toList();
  }

  private void requireLeader() {
    if (!registry.leads()) {
      throw LifecycleErrors.rejected(
          Rejected.Reason.NOT_LEADER, parts.nodeId() + " does not lead the registry");
    }
  }

  /** Returns the repairs that have or have had something to do. */
  public List<DrainReport> repairs() {
    return running.values().stream()
        .filter(operation -> operation.kind == Kind.REPAIR)
        .map(operation -> mover.report(operation, false, operation.isDone))
        .filter(report -> report.done() + report.remaining() > 0)
        .toList();
  }
}
