package io.vertxraft.runtime.host.balancing;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Kind;
import io.vertxraft.DrainReport.Step;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.runtime.host.model.Intent;
import io.vertxraft.runtime.host.model.Rebalance;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.reconciliation.Operation;
import io.vertxraft.runtime.host.reconciliation.Reconciler;
import io.vertxraft.runtime.host.registry.Registry;
import io.vertxraft.runtime.host.registry.RegistryClient;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.host.wire.OperationMessages.Duty;
import io.vertxraft.runtime.host.wire.OperationMessages.Proposal;
import java.lang.System.Logger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Records decommissions and rebalances for the {@link Reconciler}, and follows their progress.
 * Confined to the host's context.
 */
final class RecordedOperations {
  private static final Logger LOG = Logs.of(RecordedOperations.class);

  private final HostParts parts;
  private final Registry registry;
  private final Reconciler reconciler;

  /** The operations that concern this node or were asked of it, with their latest reports. */
  private final Map<Duty, DrainReport> followed = new LinkedHashMap<>();

  private Future<?> polls = Future.succeededFuture();

  RecordedOperations(HostParts parts, Registry registry, Reconciler reconciler) {
    this.reconciler = reconciler;
    this.parts = parts;
    this.registry = registry;
  }

  /** Returns whether the registry has the format for these operations. */
  private boolean isAvailable() {
    return parts.roster().intent().isReconciled();
  }

  Future<DrainReport> begin(Duty duty, int replicas) {
    RegistryClient client = registry.client();
    return client
        .require(Intent::isReconciled)
        .compose(recorded -> client.call(HostProtocol.PLAN, new Proposal(duty, replicas)))
        .compose(
            plan -> duty.isDryRun() ? Future.succeededFuture(plan) : record(duty, replicas, plan));
  }

  private Future<DrainReport> record(Duty duty, int replicas, DrainReport plan) {
    Future<Void> recorded =
        duty.kind() == Kind.REBALANCE
            ? registry.client().rebalance(Rebalance.State.RUNNING, replicas)
            : registry.client().exclude(duty.nodeId(), true);
    return recorded.map(
        done -> {
          followed.put(duty, plan);
          return plan;
        });
  }

  Future<Void> cancelRebalance() {
    return isAvailable()
        ? registry.client().rebalance(Rebalance.State.CANCELLED, 0)
        : Future.succeededFuture();
  }

  /** Returns an operation's next report; none if it is cancelled. Never fails. */
  Future<Optional<DrainReport>> poll(DrainReport last) {
    Rebalance rebalance = parts.roster().intent().rebalance();
    boolean isRebalance =
        last.kind() == Kind.REBALANCE && rebalance != null && rebalance.nodeId() != null;
    Duty duty = new Duty(last.kind(), isRebalance ? rebalance.nodeId() : last.nodeId());
    // The steps must be at least as new as the record.
    boolean isFinished = isFinished(duty);
    DrainReport known = isFinished ? report(duty, true, last.done(), 0, List.of()) : last;
    return registry
        .client()
        .ask(HostProtocol.PROGRESS, duty)
        .map(found -> found.orElse(known))
        .otherwise(cause -> isFinished ? known : stalled(duty, last, cause))
        .map(
            next ->
                Optional.of(
                        report(
                            duty,
                            isFinished && next.remaining() == 0,
                            next.done(),
                            next.remaining(),
                            next.steps()))
                    .filter(any -> !isCancelled(duty)));
  }

  private static DrainReport stalled(Duty duty, DrainReport last, Throwable cause) {
    String problem =
        format("the registry has no leader (%s): start its voters", cause.getMessage());
    Step step = new Step(Operation.ALL, duty.nodeId(), null, problem);
    return report(duty, false, last.done(), last.remaining(), List.of(step));
  }

  private static DrainReport report(
      Duty duty, boolean isFinished, int done, int remaining, List<Step> steps) {
    return new DrainReport(duty.kind(), duty.nodeId(), false, isFinished, done, remaining, steps);
  }

  private boolean isFinished(Duty duty) {
    return duty.kind() == Kind.REBALANCE
        ? hasRebalance(Rebalance.State.FINISHED)
        : parts.roster().state(duty.nodeId()) == Roster.State.LEFT;
  }

  private boolean isCancelled(Duty duty) {
    return duty.kind() == Kind.REBALANCE
        ? hasRebalance(Rebalance.State.CANCELLED)
        : parts.roster().state(duty.nodeId()) == Roster.State.ACTIVE;
  }

  private boolean hasRebalance(Rebalance.State state) {
    return isAvailable() && parts.roster().intent().rebalance().state() == state;
  }

  /** Returns whether this node may report an operation: its own, or that of a node that is down. */
  private boolean isOwn(Duty duty) {
    String id = duty.nodeId();
    return isAvailable()
        && !isCancelled(duty)
        && (duty.kind() == Kind.REBALANCE || parts.roster().excludes(id))
        && (duty.kind() != Kind.REBALANCE
            || id.equals(parts.roster().intent().rebalance().nodeId()))
        && (id.equals(parts.nodeId()) || !parts.liveness().isUp(id));
  }

  /** Runs once per election timeout. */
  void tick() {
    followed.keySet().removeIf(duty -> !isOwn(duty) && (isFinished(duty) || isCancelled(duty)));
    if (!isAvailable() || !polls.isComplete()) {
      return;
    }
    follow(new Duty(Kind.DECOMMISSION, parts.nodeId()));
    if (hasRebalance(Rebalance.State.RUNNING)) {
      follow(new Duty(Kind.REBALANCE, parts.nodeId()));
    }
    reconciler.unfollowed().forEach(this::follow);
    polls =
        Future.join(
            List.copyOf(followed.entrySet()).stream()
                .filter(each -> isOwn(each.getKey()))
                .filter(each -> !each.getValue().finished() || !isFinished(each.getKey()))
                .map(each -> poll(each.getValue()).onSuccess(next -> next.ifPresent(this::update)))
                .toList());
  }

  private void follow(Duty duty) {
    if (isOwn(duty)) {
      followed.putIfAbsent(duty, report(duty, false, 0, 0, List.of()));
    }
  }

  private void update(DrainReport next) {
    DrainReport last = followed.replace(new Duty(next.kind(), next.nodeId()), next);
    if (last != null && !last.finished() && next.finished()) {
      LOG.log(
          Logger.Level.INFO,
          () ->
              format("host '%s': the %s has finished", parts.nodeId(), OperationCalls.name(next)));
    }
  }

  List<DrainReport> reports() {
    return followed.keySet().stream().filter(this::isOwn).map(followed::get).toList();
  }
}
