package io.vertxraft.runtime.host.balancing;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Kind;
import io.vertxraft.DrainReport.Step;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import io.vertxraft.impl.host.Placement;
import io.vertxraft.runtime.context.GuardedCalls;
import io.vertxraft.runtime.host.listing.GroupCensus;
import io.vertxraft.runtime.host.listing.ReplicaMirror;
import io.vertxraft.runtime.host.listing.ReplicaRow;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Runs one decommission, rebalance or repair. It keeps no plan across restarts: it plans from the
 * groups as they are, again and again, until no move remains; a repair goes on until it is stopped.
 * Confined to the host's context.
 */
final class Relocation {
  static final int MOVES_MAX = 4;

  /** Election timeouts between two plans, and before a failed move is retried. */
  private static final int PAUSE_TIMEOUTS = 2;

  /** Election timeouts between two plans of a repair that has nothing to do. */
  private static final int IDLE_TIMEOUTS = 30;

  /** Bounds a problem, so that a report fits into one message. */
  private static final int PROBLEM_CHARS_MAX = 400;

  private record Failure(String why, long at) {}

  /** Limits the moves from outside. */
  interface Brake {
    Brake NONE = new Brake() {};

    /** Returns why no move may begin now, or null. */
    default String hold() {
      return null;
    }

    /** Returns how many of the {@link #MOVES_MAX} moves other movers are making. */
    default int otherMoves() {
      return 0;
    }
  }

  private final HostParts parts;
  private final GroupCensus census;
  private final Function<Step, Future<Void>> move;
  private final Kind kind;
  private final String nodeId;
  private final Brake brake;
  private final Promise<Void> emptied = Promise.promise();
  private final Map<String, Step> inFlight = new TreeMap<>();

  /** The moves that have succeeded since the current census began, which it may not show. */
  private final List<Step> recent = new ArrayList<>();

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
  Relocation(
      HostParts parts,
      GroupCensus census,
      Function<Step, Future<Void>> move,
      Kind kind,
      String nodeId,
      Brake brake) {
    this.brake = brake;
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

  /** Returns the number of moves in progress. */
  int moves() {
    return inFlight.size() + adopted;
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
    boolean isDone =
        waiting.isEmpty() && inFlight.isEmpty() && recent.isEmpty() && isConclusive(groups);
    if (kind == Kind.REPAIR) {
      // A group may yet be created with the node as a member.
      isFinished = isDone;
    } else if (isDone) {
      stop();
      emptied.complete();
      return;
    }
    Set<String> planned = new TreeSet<>(inFlight.keySet());
    waiting.forEach(step -> planned.add(step.groupId()));
    failures.keySet().retainAll(planned);
    // Groups that fail must not hold up the others.
    waiting.sort(Comparator.comparing(step -> failures.containsKey(step.groupId())));
    int pause = isDone ? IDLE_TIMEOUTS : PAUSE_TIMEOUTS;
    timer = parts.scheduler().schedule(pause * parts.electionTimeoutNanos(), this::replan);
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
    // A replica that is starting does not know its members yet.
    return adopted == 0
        && groups.answered().values().stream()
            .flatMap(node -> node.rows().values().stream())
            .noneMatch(
                row -> row.info().state() == GroupState.NO_LEADER && row.info().voters().isEmpty());
  }

  private List<Step> plan(GroupCensus.Result groups) {
    Placement placement =
        parts
            .conditions()
            .placement(
                id ->
                    groups.answered().containsKey(id)
                        ? groups.answered().get(id).groupsMax()
                        : null);
    Map<String, List<Step>> begun = new TreeMap<>();
    for (Collection<Step> steps : List.of(recent, inFlight.values())) {
      steps.forEach(
          step -> begun.computeIfAbsent(step.groupId(), id -> new ArrayList<>()).add(step));
    }
    adopted =
        (int)
            groups.groups().stream()
                .filter(
                    group ->
                        group.state() == GroupState.MOVING && !begun.containsKey(group.groupId()))
                .filter(group -> kind == Kind.REBALANCE || ReplicaRow.hasMember(group, nodeId))
                .count();
    MovePlan plan = new MovePlan(groups.groups(), placement, begun);
    if (kind == Kind.REBALANCE) {
      return plan.even();
    }
    if (kind == Kind.REPAIR) {
      return plan.replace(nodeId);
    }
    List<Step> steps = plan.empty(nodeId);
    isCleaningUp = steps.isEmpty();
    return isCleaningUp ? leftovers(groups, begun.keySet()) : steps;
  }

  /** Returns what remains to be waited for when no known group has the node as a member. */
  private List<Step> leftovers(GroupCensus.Result groups, Set<String> begun) {
    ReplicaMirror source = groups.answered().get(nodeId);
    if (source == null) {
      // A group that has a quorum without the node has two more voters, of which one must answer.
      List<String> others = groups.unreachable().stream().filter(id -> !id.equals(nodeId)).toList();
      String problem =
          format("the nodes %s are down and may hold further groups: start them", others);
      List<Step> unknown = unopened(groups);
      if (others.size() >= 2) {
        unknown.add(new Step("*", nodeId, null, problem));
      }
      return unknown;
    }
    List<Step> steps = new ArrayList<>();
    source
        .rows()
        .forEach(
            (id, row) -> {
              // A replica that does not run and is no member any more never learns of its removal.
              if (!begun.contains(id) && (row.runs() || !isHeldElsewhere(id, groups))) {
                String problem =
                    row.runs()
                        ? "the replica has not been deleted yet"
                        : "the replica does not run and no other is reachable: start it";
                steps.add(new Step(id, nodeId, null, problem));
              }
            });
    return steps;
  }

  /** Returns the groups that may list the node, because no replica has read its log. */
  private List<Step> unopened(GroupCensus.Result groups) {
    String problem =
        "no replica runs, so the members are unknown: start one, or destroy the group by force";
    List<Step> steps = new ArrayList<>();
    for (GroupInfo group : groups.groups()) {
      if (group.voters().isEmpty() && !isHeldElsewhere(group.groupId(), groups)) {
        steps.add(new Step(group.groupId(), nodeId, null, problem));
      }
    }
    return steps;
  }

  private static boolean isHeldElsewhere(String groupId, GroupCensus.Result groups) {
    return groups.answered().values().stream()
        .map(node -> node.rows().get(groupId))
        .anyMatch(row -> row != null && row.runs());
  }

  private void pump() {
    long now = parts.scheduler().nanoTime();
    Iterator<Step> steps = waiting.iterator();
    while (!isStopped
        && brake.hold() == null
        && moves() + brake.otherMoves() < MOVES_MAX
        && steps.hasNext()) {
      Step step = steps.next();
      Failure failure = failures.get(step.groupId());
      if (step.problem() == null
          && !inFlight.containsKey(step.groupId())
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
    parts.conditions().tried(step.to(), cause == null);
    if (cause == null) {
      done++;
      recent.add(step);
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
    String hold = brake.hold();
    for (Step step : waiting) {
      steps.add(hold == null ? step : new Step(step.groupId(), step.from(), null, hold));
    }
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
