package io.vertxraft.tools.verification.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.testkit.sim.SimRandom;
import io.vertxraft.tools.verification.shrink.DeltaDebugging;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Everything that determines a {@link HostSimulation}.
 *
 * @param seed selects the options, the kind of cluster, and the behaviour of links and disks
 * @param ms the duration of the faults
 */
public record HostPlan(long seed, int groups, long ms, List<Step> steps) {
  private static final int VERSION = 1;
  private static final int GROUPS_MAX = 200;

  /** What a step starts. */
  public enum Kind {
    CREATION,
    OPERATION,
    FAULT,
    CALLS
  }

  /**
   * An action. It has its own random numbers, so that removing one step leaves the draws of the
   * others as they are.
   *
   * @param seed selects the details; for a creation, it is the number of the group
   */
  public record Step(long atMs, Kind kind, long seed) {}

  /** Checks the sizes. */
  public HostPlan {
    steps = List.copyOf(steps);
    if (groups < 1 || groups > GROUPS_MAX || ms < 1) {
      throw new IllegalArgumentException(
          format(
              "the plan has %d groups and %d ms: use 1 to %d groups and a positive time",
              groups, ms, GROUPS_MAX));
    }
  }

  /** Draws a plan; with {@code ms} 0, also its duration. */
  public static HostPlan draw(long seed, int groups, long ms) {
    SimRandom random = new SimRandom(seed, "host steps");
    long timeoutMs = electionTimeoutMs(seed);
    long drawnMs = random.between(10, 80) * timeoutMs;
    long endMs = ms > 0 ? ms : drawnMs;
    List<Step> steps = new ArrayList<>();
    long spreadMs = random.chance(0.5) ? 1 : 3 * timeoutMs;
    for (int i = 0; i < groups; i++) {
      steps.add(new Step(random.below(spreadMs), Kind.CREATION, i));
    }
    double disturbance = random.fraction() * 0.4;
    for (Step operation :
        series(random, Kind.OPERATION, random.between(timeoutMs / 4, 2 * timeoutMs), endMs)) {
      steps.add(operation);
      // An operation is soon over, so independent faults would rarely hit one.
      if (random.chance(disturbance)) {
        steps.add(
            new Step(
                operation.atMs() + random.exponential(timeoutMs / 10), Kind.FAULT, random.next()));
      }
    }
    steps.addAll(series(random, Kind.FAULT, random.between(1, 10) * timeoutMs, endMs));
    // Calls are rare enough for most groups to be quiescent most of the time.
    steps.addAll(series(random, Kind.CALLS, random.between(timeoutMs / 8, timeoutMs), endMs));
    steps.sort(Comparator.comparingLong(Step::atMs));
    return new HostPlan(seed, groups, endMs, steps);
  }

  static long electionTimeoutMs(long seed) {
    return new SimRandom(seed, "host timing").between(200, 1_000);
  }

  private static List<Step> series(SimRandom random, Kind kind, long meanMs, long endMs) {
    List<Step> steps = new ArrayList<>();
    for (long atMs = random.exponential(meanMs); atMs < endMs; atMs += random.exponential(meanMs)) {
      steps.add(new Step(atMs, kind, random.next()));
    }
    return steps;
  }

  /** Returns a plan with as few of the steps as possible that still fails. */
  public HostPlan shrink(Predicate<HostPlan> fails) {
    return with(DeltaDebugging.reduce(steps, fewer -> fails.test(with(fewer))));
  }

  private HostPlan with(List<Step> other) {
    return new HostPlan(seed, groups, ms, other);
  }

  /** Returns the form that {@link #fromJson} reads. */
  public JsonObject toJson() {
    return JsonObject.of(
        "hostPlan",
        VERSION,
        "seed",
        seed,
        "groups",
        groups,
        "ms",
        ms,
        "steps",
        new JsonArray(
            steps.stream()
                .map(
                    step ->
                        JsonObject.of(
                            "atMs", step.atMs(), "kind", step.kind().name(), "seed", step.seed()))
                .toList()));
  }

  /** Reads a plan, or throws {@link IllegalArgumentException}. */
  public static HostPlan fromJson(JsonObject json) {
    if (json.getInteger("hostPlan", 0) != VERSION) {
      throw new IllegalArgumentException(
          format(
              "hostPlan is %s instead of %d: use a plan that this release has saved with --hosts",
              json.getValue("hostPlan"), VERSION));
    }
    return new HostPlan(
        json.getLong("seed", 0L),
        json.getInteger("groups", 0),
        json.getLong("ms", 0L),
        JsonLists.objects(
            json.getJsonArray("steps"),
            step ->
                new Step(
                    step.getLong("atMs", 0L),
                    Kind.valueOf(step.getString("kind", "")),
                    step.getLong("seed", 0L))));
  }
}
