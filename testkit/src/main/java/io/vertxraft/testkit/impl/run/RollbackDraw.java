package io.vertxraft.testkit.impl.run;

import io.vertxraft.RaftOptions;
import io.vertxraft.RestartCheck;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Draws the faults of {@link Profile#ROLLBACKS}. */
final class RollbackDraw {
  private static final int[] SIZES = {2, 3, 3, 3, 3, 4, 5, 5};
  private static final double STRICT_PROBABILITY = 0.35;
  private static final long MS_MIN = 10_000;
  private static final long MS_MAX = 40_000;

  /** Time for the bootstrap, in election timeouts. */
  private static final int BOOTSTRAP_TIMEOUTS = 4;

  private final SimRandom draw;
  private final List<String> nodes;
  private final long timeoutMs;
  private final List<Fault> faults = new ArrayList<>();

  /** The only node that is rolled back under the strict check; otherwise null. */
  private final String victim;

  private long at;

  private RollbackDraw(SimulationPlan plan) {
    this.draw = new SimRandom(plan.seed(), "rollbacks");
    this.nodes = plan.nodeIds();
    this.timeoutMs = plan.options().getElectionTimeoutMs();
    this.victim = draw.chance(STRICT_PROBABILITY) ? anyNode() : null;
  }

  static int members(long seed) {
    return SIZES[(int) new SimRandom(seed, "size of rollbacks").below(SIZES.length)];
  }

  /** Replaces the faults of a plan, and with {@code drawsLength} its duration. */
  static SimulationPlan addTo(SimulationPlan plan, boolean drawsLength) {
    RollbackDraw rollbacks = new RollbackDraw(plan);
    long ms = drawsLength ? rollbacks.draw.between(MS_MIN, MS_MAX) : plan.ms();
    RestartCheck check = rollbacks.victim == null ? RestartCheck.BEST_EFFORT : RestartCheck.STRICT;
    return plan.withMs(ms)
        .withOptions(new RaftOptions(plan.options()).setRestartCheck(check))
        .withFaults(rollbacks.draw(ms));
  }

  private List<Fault> draw(long ms) {
    at = Math.min(ms / 2, BOOTSTRAP_TIMEOUTS * timeoutMs);
    add(at, FaultKind.COPY_DISK, nodes);
    while (at < ms) {
      at += Swarm.magnitude(draw, 20, 5_000);
      switch ((int) draw.below(8)) {
        case 0, 1 -> add(at, FaultKind.COPY_DISK, nodes);
        case 2 -> add(at, FaultKind.TRANSFER, List.of(Fault.LEADER));
        case 3 -> partition();
        case 4 -> stop(draw.chance(0.5) ? FaultKind.KILL : FaultKind.CRASH, someNodes());
        case 5 -> add(at, FaultKind.FREEZE, List.of(anyNode()));
        default -> rollBack();
      }
    }
    faults.removeIf(fault -> fault.atMs() >= ms);
    add(ms, FaultKind.ROLL_BACK, List.of(victim == null ? anyNode() : victim));
    faults.sort(Comparator.comparingLong(Fault::atMs));
    return faults;
  }

  /** Often the others lag before, and the best informed ones are unreachable afterwards. */
  private void rollBack() {
    if (draw.chance(0.5)) {
      partition();
      at += Swarm.magnitude(draw, 20, 2_000);
    }
    if (draw.chance(0.5)) {
      stop(FaultKind.KILL, List.of(draw.chance(0.5) ? Fault.LEADER : anyNode()));
    }
    stop(FaultKind.ROLL_BACK, victim == null ? someNodes() : List.of(victim));
    if (draw.chance(0.5)) {
      add(at, FaultKind.HEAL, List.of());
    }
  }

  private void partition() {
    add(at, FaultKind.PARTITION, someNodes());
    add(at + Swarm.magnitude(draw, timeoutMs, 10 * timeoutMs), FaultKind.HEAL, List.of());
  }

  private void stop(FaultKind how, List<String> stopped) {
    add(at, how, stopped);
    for (String node : stopped) {
      add(at + Swarm.magnitude(draw, 1, 10 * timeoutMs), FaultKind.RESTART, List.of(node));
    }
  }

  private void add(long atMs, FaultKind kind, List<String> ids) {
    faults.add(new Fault(atMs, kind, ids, Swarm.magnitude(draw, 1, 5 * timeoutMs)));
  }

  private List<String> someNodes() {
    double share = draw.fraction();
    List<String> some = nodes.stream().filter(node -> draw.chance(share)).toList();
    return some.isEmpty() ? List.of(anyNode()) : some;
  }

  private String anyNode() {
    return nodes.get((int) draw.below(nodes.size()));
  }
}
