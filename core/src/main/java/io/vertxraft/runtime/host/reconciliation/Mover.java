package io.vertxraft.runtime.host.reconciliation;

import io.vertx.core.Future;
import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Kind;
import io.vertxraft.DrainReport.Step;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.host.lifecycle.GroupLifecycle;
import io.vertxraft.runtime.host.listing.GroupCensus;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Moves and adds replicas for a host's operations, a few at a time. It stores no plan: while it has
 * an operation, it plans from the groups as they are, again and again. Confined to the host's
 * context.
 */
public final class Mover {
  static final int MOVES_MAX = 4;

  /** Election timeouts between two plans, and before a failed move is retried. */
  private static final int PAUSE_TIMEOUTS = 2;

  /** Election timeouts between two plans that have nothing to do. */
  private static final int IDLE_TIMEOUTS = 30;

  /** A node measures its free disk space only periodically. */
  private static final long SETTLING_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** Bounds a problem, so that a report fits into one message. */
  private static final int PROBLEM_CHARS_MAX = 400;

  private record Failure(String why, long at) {}

  /** One membership change: a move, or all additions to a group. */
  private record Change(Operation operation, List<Step> steps) {
    String groupId() {
      return steps.get(0).groupId();
    }
  }

  private final HostParts parts;
  private final GroupLifecycle lifecycle;
  private final GroupCensus census;
  private final HeapWaits heapWaits;

  /** Those that restore redundancy come first. */
  private final List<Operation> operations = new ArrayList<>();

  private final Map<String, Change> inFlight = new TreeMap<>();

  /** The changes that have succeeded since the current census began, which it may not show. */
  private final List<Change> recent = new ArrayList<>();

  /** When recent steps have ended. The target's disk figure may not include them yet. */
  private final Map<Step, Long> settling = new LinkedHashMap<>();

  private final Map<String, Failure> failures = new TreeMap<>();

  /** The number of voters of each group, as of the latest plan. */
  private Map<String, Integer> voters = Map.of();

  /** What the nodes may receive until the next plan has measured their heaps. */
  private Capacity capacity = new Capacity(Map.of());

  /** The membership changes in progress that this mover has not started. */
  private int adopted;

  private RaftScheduler.Timer timer;
  private boolean isPlanning;
  private boolean isOutdated;
  private boolean isClosed;

  public Mover(HostParts parts, GroupLifecycle lifecycle, GroupCensus census) {
    this.parts = parts;
    this.lifecycle = lifecycle;
    this.census = census;
    this.heapWaits = new HeapWaits(parts);
  }

  /** Plans an operation without starting it; see {@link Survey#plan}. */
  Future<Operation> survey(Operation operation, int replicas) {
    Predicate<String> isNew = createdFromNowOn();
    return census
        .take()
        .map(
            groups -> {
              Survey survey = new Survey(parts, lifecycle.registry(), groups, Map.of(), isNew);
              operation.follow(survey.plan(operation, replicas));
              return operation;
            });
  }

  /** Only a complete registry can tell a new group from one that it learns of. */
  private Predicate<String> createdFromNowOn() {
    if (!lifecycle.registry().hasAppliedRoster() || !parts.roster().isComplete()) {
      return id -> false;
    }
    return Predicate.not(Set.copyOf(lifecycle.registry().groupIds())::contains);
  }

  void start(Operation operation) {
    if (isClosed) {
      return;
    }
    operations.add(operation);
    operations.sort(
        Comparator.comparing((Operation each) -> each.kind != Kind.REPAIR)
            .thenComparing(each -> each.kind));
    replan();
  }

  /** Starts no further step of an operation. */
  void stop(Operation operation) {
    operations.remove(operation);
  }

  /** Plans from a census that begins after this call. */
  void replan() {
    if (timer != null) {
      timer.cancel();
    }
    isOutdated = isPlanning;
    if (!isPlanning && !operations.isEmpty()) {
      isPlanning = true;
      recent.clear();
      Roster roster = parts.roster();
      List<Operation> due = List.copyOf(operations);
      Predicate<String> isNew = createdFromNowOn();
      census.take().onSuccess(groups -> planned(groups, due, roster, isNew));
    }
  }

  private void planned(
      GroupCensus.Result groups, List<Operation> due, Roster roster, Predicate<String> isNew) {
    Map<String, List<Step>> begun = new TreeMap<>();
    List<Change> changes = Stream.concat(recent.stream(), inFlight.values().stream()).toList();
    changes.forEach(
        change ->
            begun
                .computeIfAbsent(change.groupId(), id -> new ArrayList<>())
                .addAll(change.steps()));
    Survey survey = new Survey(parts, lifecycle.registry(), groups, begun, isNew);
    settling.values().removeIf(at -> parts.scheduler().nanoTime() - at > SETTLING_NANOS);
    settling.keySet().stream()
        .filter(step -> !begun.containsKey(step.groupId()))
        .forEach(survey::reserve);
    adopted = survey.adopted(operations);
    voters = survey.voters();
    capacity = survey.capacity();
    Set<String> planned = new TreeSet<>(inFlight.keySet());
    for (Operation operation : due) {
      if (operations.contains(operation)) {
        operation.follow(survey.plan(operation, 0));
        operation.isDone &= changes.stream().noneMatch(each -> each.operation().equals(operation));
        // Groups that fail must not hold up the others.
        operation.waiting.sort(Comparator.comparing(step -> failures.containsKey(step.groupId())));
        operation.waiting.forEach(step -> planned.add(step.groupId()));
        if (operation.isDone && operation.ending.isComplete()) {
          operation.ending = operation.onDone.apply(roster);
        }
      }
    }
    failures.keySet().retainAll(planned);
    heapWaits.update(
        operations.stream()
            .filter(operation -> operation.hold.get() == null)
            .flatMap(operation -> operation.waiting.stream())
            .filter(survey::lacksHeap)
            .toList(),
        survey.capacity());
    isPlanning = false;
    // A group may yet be created with a lost node as a member, so a repair never ends by itself.
    boolean isIdle = operations.stream().allMatch(each -> each.isDone && each.ending.succeeded());
    int pause = isOutdated ? 0 : isIdle ? IDLE_TIMEOUTS : PAUSE_TIMEOUTS;
    timer = parts.scheduler().schedule(pause * parts.electionTimeoutNanos(), this::replan);
    pump();
  }

  private int moves() {
    return adopted + inFlight.values().stream().mapToInt(change -> change.steps().size()).sum();
  }

  private void pump() {
    for (Operation operation : List.copyOf(operations)) {
      List<Step> waiting = operation.hold.get() == null ? operation.waiting : List.of();
      for (int i = 0; i < waiting.size() && moves() < MOVES_MAX; i++) {
        Step step = waiting.get(i);
        if (mayBegin(step)) {
          List<Step> steps =
              step.from() == null ? additions(waiting, step.groupId()) : List.of(step);
          if (!steps.stream().allMatch(this::hasSlot)) {
            continue;
          }
          if (moves() > 0 && moves() + steps.size() > MOVES_MAX) {
            return;
          }
          waiting.removeAll(steps);
          i--;
          begin(new Change(operation, steps));
        }
      }
    }
  }

  private static List<Step> additions(List<Step> waiting, String groupId) {
    return waiting.stream()
        .filter(step -> step.groupId().equals(groupId) && step.problem() == null)
        .toList();
  }

  private boolean mayBegin(Step step) {
    Failure failure = failures.get(step.groupId());
    long pause = PAUSE_TIMEOUTS * parts.electionTimeoutNanos();
    return step.problem() == null
        && hasSlot(step)
        && !inFlight.containsKey(step.groupId())
        && (failure == null || parts.scheduler().nanoTime() - failure.at() >= pause);
  }

  private boolean hasSlot(Step step) {
    return capacity.canReceiveNow(step.to(), step.groupId());
  }

  private void begin(Change change) {
    String id = change.groupId();
    String from = change.steps().get(0).from();
    List<String> to = change.steps().stream().map(Step::to).toList();
    inFlight.put(id, change);
    to.forEach(target -> capacity.arrives(target, id));
    GuardedCalls.guarded(
            () ->
                from == null
                    ? lifecycle.addReplicas(id, to, voters.get(id) + to.size())
                    : lifecycle.moveReplica(id, from, to.get(0)))
        .onComplete(end -> parts.scheduler().execute(() -> ended(change, end.cause())));
  }

  private void ended(Change change, Throwable cause) {
    String id = change.groupId();
    Operation operation = change.operation();
    inFlight.remove(id);
    change.steps().forEach(step -> parts.conditions().tried(step.to(), cause == null));
    if (cause == null) {
      operation.done += change.steps().size();
      recent.add(change);
      change.steps().forEach(step -> settling.put(step, parts.scheduler().nanoTime()));
      failures.remove(id);
      // Another operation may have chosen the same target.
      operations.stream()
          .filter(other -> !other.equals(operation))
          .forEach(other -> other.waiting.removeIf(step -> step.groupId().equals(id)));
    } else {
      String message = String.valueOf(cause.getMessage());
      String why = message.substring(0, Math.min(message.length(), PROBLEM_CHARS_MAX));
      failures.put(id, new Failure(why, parts.scheduler().nanoTime()));
      // Only the next plan can tell whether and where the replica still has to move.
      change
          .steps()
          .forEach(step -> operation.waiting.add(new Step(id, step.from(), step.to(), why)));
    }
    pump();
    if (cause == null && (inFlight.isEmpty() || !change.steps().stream().allMatch(this::hasSlot))) {
      replan();
    }
  }

  /** Describes an operation; a dry run is finished if it has no step. */
  DrainReport report(Operation operation, boolean isDryRun, boolean isFinished) {
    List<Step> steps = new ArrayList<>();
    inFlight.values().stream()
        .filter(change -> change.operation().equals(operation))
        .forEach(change -> steps.addAll(change.steps()));
    String hold = operation.hold.get();
    for (Step step : operation.waiting) {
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
        operation.kind,
        operation.nodeId,
        isDryRun,
        isDryRun ? steps.isEmpty() : isFinished,
        operation.done,
        steps.size(),
        MovePlan.shown(steps));
  }

  public void close() {
    isClosed = true;
    operations.clear();
    replan();
  }
}
