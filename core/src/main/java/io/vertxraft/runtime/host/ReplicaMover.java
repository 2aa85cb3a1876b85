package io.vertxraft.runtime.host;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Kind;
import io.vertxraft.DrainReport.Step;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import io.vertxraft.runtime.context.GuardedCalls;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Runs one decommission or rebalance. It keeps no plan across restarts: it plans from the groups as
 * they are, again and again, until no move remains. Confined to the host's context.
 */
final class ReplicaMover {
  static final int MOVES_MAX = 4;

  /** Election timeouts between two plans, and before a failed move is retried. */
  private static final int PAUSE_TIMEOUTS = 2;

  /** Bounds a problem, so that a report fits into one message. */
  private static final int PROBLEM_CHARS_MAX = 400;

  private record Failure(String why, long at) {}

  private final HostParts parts;
  private final GroupCensus census;
  private final Function<Step, Future<Void>> move;
  private final Kind kind;
  private final String nodeId;
  private final Promise<Void> emptied = Promise.promise();
  private final Map<String, Step> inFlight = new TreeMap<>();

  /** The moves that have succeeded since the current census began, which it may not show. */
  private final Map<String, Step> recent = new TreeMap<>();

  private final Map<String, Failure> failures = new TreeMap<>();
  private List<Step> waiting = new ArrayList<>();

  /** The membership changes in progress that this mover has not started since the restart. */
  private int adopted;

  private RaftScheduler.Timer timer;

  /** Whether the node is a member of no group any more, and only has data to delete. */
  private boolean isCleaningUp;

  private boolean isPlanning;
  private boolean isStopped;
  private boolean isFinished;
  private int done;

  /** Creates a mover that has not started; {@code nodeId} is the node in its reports. */
  ReplicaMover(
      HostParts parts,
      GroupCensus census,
      Function<Step, Future<Void>> move,
      Kind kind,
      String nodeId) {
    this.parts = parts;
    this.census = census;
    this.move = move;
    this.kind = kind;
    this.nodeId = nodeId;
  }

  /** Plans without moving anything. */
  Future<Void> survey() {
    return census.take().map(groups -> waiting = plan(groups)).mapEmpty();
  }

  /** Returns the groups for whose replica the plan has no node. */
  List<String> homeless() {
    return waiting.stream()
        .filter(step -> step.to() == null && !isCleaningUp)
        .map(Step::groupId)
        .toList();
  }

  /** Starts moving; the future completes when no move remains, and never after {@link #stop}. */
  Future<Void> start() {
    replan();
    return emptied.future();
  }

  /** Starts no further moves. */
  void stop() {
    isStopped = true;
    if (timer != null) {
      timer.cancel();
    }
  }

  /** Makes the reports say that the whole operation is over. */
  void finish() {
    isFinished = true;
  }

  boolean isFinished() {
    return isFinished;
  }

  private void replan() {
    if (isPlanning || isStopped) {
      return;
    }
    if (timer != null) {
      timer.cancel();
    }
    isPlanning = true;
    recent.clear();
    census.take().onSuccess(this::planned);
  }

  private void planned(GroupCensus.Result groups) {
    isPlanning = false;
    if (isStopped) {
      return;
    }
    waiting = plan(groups);
    if (waiting.isEmpty() && inFlight.isEmpty() && recent.isEmpty() && isConclusive(groups)) {
      stop();
      emptied.complete();
      return;
    }
    Set<String> planned = new TreeSet<>(inFlight.keySet());
    waiting.forEach(step -> planned.add(step.groupId()));
    failures.keySet().retainAll(planned);
    // Groups that fail must not hold up the others.
    waiting.sort(Comparator.comparing(step -> failures.containsKey(step.groupId())));
    timer = parts.scheduler().schedule(PAUSE_TIMEOUTS * parts.electionTimeoutNanos(), this::replan);
    pump();
  }

  /** Returns whether an empty plan means that the work is done, and not that groups were missed. */
  private boolean isConclusive(GroupCensus.Result groups) {
    long now = parts.scheduler().nanoTime();
    for (String id : groups.unreachable()) {
      PeerHost peer = parts.liveness().peer(id);
      // After a start, every peer is down until its first ping.
      boolean isUncertain =
          peer == null
              || peer.isUp()
              || (!peer.wasHeard() && now - peer.since() < 5 * parts.electionTimeoutNanos());
      if (isUncertain) {
        return false;
      }
    }
    if (kind == Kind.REBALANCE) {
      return adopted == 0 && groups.groups().stream().noneMatch(group -> isStarting(group, groups));
    }
    // The groups of a node that is down are known only to their other members.
    return groups.answered().containsKey(nodeId)
        || groups.unreachable().stream().allMatch(nodeId::equals)
        || 2 * groups.answered().size() >= parts.nodes().all().size();
  }

  /** Returns whether a group has no leader although all its voters have answered. */
  private static boolean isStarting(GroupInfo group, GroupCensus.Result groups) {
    return group.state() == GroupState.NO_LEADER
        && group.voters().stream()
            .allMatch(
                id ->
                    groups.answered().containsKey(id)
                        && runs(groups.answered().get(id).rows().get(group.groupId())));
  }

  private static boolean runs(ReplicaRow row) {
    return row != null
        && row.info().state() != GroupState.STOPPED
        && row.info().state() != GroupState.FAILED;
  }

  private List<Step> plan(GroupCensus.Result groups) {
    Map<String, Integer> capacities = new TreeMap<>();
    groups
        .answered()
        .forEach(
            (id, mirror) -> {
              if (!parts.liveness().isDraining(id)) {
                capacities.put(id, mirror.groupsMax());
              }
            });
    Map<String, Step> begun = new TreeMap<>(recent);
    begun.putAll(inFlight);
    adopted =
        (int)
            groups.groups().stream()
                .filter(
                    group ->
                        group.state() == GroupState.MOVING && !begun.containsKey(group.groupId()))
                .filter(group -> kind == Kind.REBALANCE || ReplicaRow.hasMember(group, nodeId))
                .count();
    MovePlan plan = new MovePlan(groups.groups(), capacities, begun);
    if (kind == Kind.REBALANCE) {
      return plan.even();
    }
    List<Step> steps = plan.empty(nodeId);
    ReplicaMirror source = groups.answered().get(nodeId);
    isCleaningUp = steps.isEmpty();
    if (source != null && isCleaningUp) {
      source
          .rows()
          .forEach(
              (id, row) -> {
                // A replica that does not run and is no member any more never learns of its
                // removal.
                if (!begun.containsKey(id) && (runs(row) || !isHeldElsewhere(id, groups))) {
                  steps.add(
                      new Step(
                          id,
                          nodeId,
                          null,
                          runs(row)
                              ? "the replica has not been deleted yet"
                              : "the replica does not run and no other is reachable: start it"));
                }
              });
    }
    return steps;
  }

  private boolean isHeldElsewhere(String groupId, GroupCensus.Result groups) {
    return groups.answered().entrySet().stream()
        .anyMatch(
            node -> !node.getKey().equals(nodeId) && runs(node.getValue().rows().get(groupId)));
  }

  private void pump() {
    long now = parts.scheduler().nanoTime();
    Iterator<Step> steps = waiting.iterator();
    while (!isStopped && inFlight.size() + adopted < MOVES_MAX && steps.hasNext()) {
      Step step = steps.next();
      Failure failure = failures.get(step.groupId());
      if (step.problem() == null
          && (failure == null
              || now - failure.at() >= PAUSE_TIMEOUTS * parts.electionTimeoutNanos())) {
        steps.remove();
        inFlight.put(step.groupId(), step);
        GuardedCalls.guarded(() -> move.apply(step))
            .onComplete(end -> parts.scheduler().execute(() -> moved(step, end.cause())));
      }
    }
  }

  private void moved(Step step, Throwable cause) {
    inFlight.remove(step.groupId());
    if (cause == null) {
      done++;
      recent.put(step.groupId(), step);
      failures.remove(step.groupId());
    } else {
      String why = String.valueOf(cause.getMessage());
      failures.put(
          step.groupId(),
          new Failure(
              why.substring(0, Math.min(why.length(), PROBLEM_CHARS_MAX)),
              parts.scheduler().nanoTime()));
      // Only the next plan can tell whether and where the replica still has to move.
      waiting.add(
          new Step(step.groupId(), step.from(), step.to(), failures.get(step.groupId()).why()));
    }
    pump();
    if (cause == null && inFlight.isEmpty()) {
      replan();
    }
  }

  DrainReport report(boolean dryRun) {
    List<Step> steps = new ArrayList<>(inFlight.values());
    steps.addAll(waiting);
    steps.replaceAll(
        step -> {
          Failure failure = step.problem() == null ? failures.get(step.groupId()) : null;
          return failure == null
              ? step
              : new Step(step.groupId(), step.from(), step.to(), failure.why());
        });
    return new DrainReport(
        kind,
        nodeId,
        dryRun,
        dryRun ? steps.isEmpty() : isFinished,
        done,
        steps.size(),
        MovePlan.shown(steps));
  }
}
