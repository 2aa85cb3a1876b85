package io.vertxraft.runtime.host.balancing;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Step;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.host.reconciliation.MovePlan;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.wire.OperationMessages.Offer;
import io.vertxraft.runtime.hosting.ReplicaView;
import io.vertxraft.runtime.node.NodeRuntime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Transfers all leaderships of a drained node, also those that it wins later. It never steps down
 * without a successor, so a group that no other node can lead stays available. Confined to the
 * host's context.
 */
final class LeaderDrain {
  private final HostParts parts;
  private final LeaderOffers offers;

  /** The last failed attempt, by group. */
  private final Map<String, Step> failures = new TreeMap<>();

  private boolean isOn;
  private boolean isBusy;
  private int done;

  /** Completes after the one pass of a node that stops; null before that. */
  private Promise<Void> lastPass;

  LeaderDrain(HostParts parts, LeaderOffers offers) {
    this.parts = parts;
    this.offers = offers;
  }

  boolean isOn() {
    return isOn;
  }

  void set(boolean on) {
    if (on != isOn) {
      isOn = on;
      done = 0;
      failures.clear();
    }
  }

  /** Makes one pass without draining the node, which would outlast its restart. */
  Future<Void> transferAll() {
    lastPass = Promise.promise();
    tick();
    if (!isBusy) {
      lastPass.tryComplete();
    }
    return lastPass.future();
  }

  private boolean isWanted() {
    return isOn || (lastPass != null && !lastPass.future().isComplete());
  }

  /** Starts a pass over the leaderships, unless one is in progress. */
  void tick() {
    if (isWanted() && !isBusy && parts.liveness().leaders() > 0) {
      Map<String, ArrayDeque<Replica>> byTarget = new TreeMap<>();
      for (Step step : plan()) {
        Replica replica = parts.replicas().get(step.groupId());
        if (step.to() != null && (isOn || mayTransferEarly(replica.node()))) {
          byTarget.computeIfAbsent(step.to(), id -> new ArrayDeque<>()).add(replica);
        }
      }
      failures
          .keySet()
          .removeIf(
              id -> parts.replicas().get(id) == null || !parts.replicas().get(id).view().leads());
      next(byTarget);
    }
  }

  private static boolean mayTransferEarly(NodeRuntime node) {
    return node == null || node.mayTransferEarly();
  }

  private void next(Map<String, ArrayDeque<Replica>> byTarget) {
    byTarget.values().removeIf(ArrayDeque::isEmpty);
    isBusy = isWanted() && !byTarget.isEmpty();
    if (!isBusy) {
      if (lastPass != null) {
        lastPass.tryComplete();
      }
      return;
    }
    String target = byTarget.keySet().iterator().next();
    List<Replica> batch = new ArrayList<>();
    while (batch.size() < LeaderOffers.BATCH_MAX && !byTarget.get(target).isEmpty()) {
      batch.add(byTarget.get(target).poll());
    }
    offers
        .offer(target, batch, Offer.DRAIN)
        .onSuccess(
            outcome -> {
              done += outcome.moved().size();
              outcome.moved().forEach(failures::remove);
              outcome
                  .problems()
                  .forEach(
                      (id, why) -> failures.put(id, new Step(id, parts.nodeId(), target, why)));
              if (!isReachable(target)) {
                byTarget.remove(target);
              }
              parts.scheduler().execute(() -> next(byTarget));
            });
  }

  private boolean isReachable(String nodeId) {
    return parts.liveness().isUp(nodeId) || parts.endpoint().isOlder(nodeId);
  }

  /** Returns the other voters that would take a group if they were up. */
  private List<String> successors(Replica replica) {
    return replica.view().configuration().members().stream()
        .map(MembershipEntry.Member::id)
        .filter(
            id ->
                !id.equals(parts.nodeId())
                    && offers.priority(replica, id) > 0
                    && !parts.liveness().isDraining(id))
        .toList();
  }

  /** Assigns each leadership: by priority, then to the node that would lead the fewest groups. */
  private List<Step> plan() {
    Map<String, Integer> leaders = new TreeMap<>();
    parts.liveness().peers().forEach(peer -> leaders.put(peer.nodeId(), peer.leaders()));
    List<Step> steps = new ArrayList<>();
    for (Replica replica : offers.leaders()) {
      ReplicaView view = replica.view();
      Step failed = failures.get(replica.groupId());
      List<String> successors = successors(replica);
      String target =
          successors.stream()
              .filter(this::isReachable)
              .min(
                  Comparator.<String, Boolean>comparing(
                          id -> failed != null && id.equals(failed.to()))
                      .thenComparing(id -> view.replaying().contains(id))
                      .thenComparing(id -> view.lagging().contains(id))
                      .thenComparingInt(id -> -offers.priority(replica, id))
                      .thenComparingInt(id -> leaders.getOrDefault(id, 0)))
              .orElse(null);
      String problem = failed == null ? null : failed.problem();
      if (target != null) {
        leaders.merge(target, 1, Integer::sum);
      } else if (successors.isEmpty()) {
        problem = "every other voter is drained or has priority 0, or there is none";
      } else {
        problem = format("the other voters %s are down", successors);
      }
      steps.add(new Step(replica.groupId(), parts.nodeId(), target, problem));
    }
    return steps;
  }

  DrainReport report(boolean dryRun) {
    List<Step> steps = plan();
    int remaining =
        (int)
            steps.stream()
                .filter(step -> !successors(parts.replicas().get(step.groupId())).isEmpty())
                .count();
    // A leader that has stepped down for a transfer may yet be elected again.
    boolean isFinished = remaining == 0 && !isBusy;
    return new DrainReport(
        DrainReport.Kind.DRAIN,
        parts.nodeId(),
        dryRun,
        isFinished,
        done,
        remaining,
        MovePlan.shown(steps));
  }
}
