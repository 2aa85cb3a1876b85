package io.vertxraft.testkit.impl.run;

import io.vertxraft.RaftOptions;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.testkit.impl.sim.SnapshotFault;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Adds episodes of administrative operations to a plan; see {@link Profile#OPERATIONS}. Their times
 * are independent, so they overlap with each other and with the plan's faults.
 */
final class OperationDraw {
  private static final int[] SIZES = {1, 1, 2, 3, 3, 3, 3, 3, 3, 5};
  private static final int NODES_MIN = 3;

  /** Large commands are expensive to simulate. */
  private static final double FULL_WINDOW_PROBABILITY = 0.1;

  private final SimulationPlan plan;
  private final SimRandom draw;
  private final long timeoutMs;
  private final RaftOptions options;
  private final List<SimulationPlan.Machine> machines;
  private final List<Fault> faults;

  private OperationDraw(SimulationPlan plan) {
    this.plan = plan;
    this.draw = new SimRandom(plan.seed(), "operations");
    this.timeoutMs = plan.options().getElectionTimeoutMs();
    this.options = new RaftOptions(plan.options());
    this.machines = new ArrayList<>(plan.machines());
    this.faults = new ArrayList<>(plan.faults());
  }

  /** Returns the number of initial members for a seed. */
  static int members(long seed) {
    return SIZES[(int) new SimRandom(seed, "size").below(SIZES.length)];
  }

  static SimulationPlan addTo(SimulationPlan plan) {
    return new OperationDraw(plan).draw();
  }

  private SimulationPlan draw() {
    options
        .getSnapshots()
        .setRetainForFollowersBytesMax(SnapshotOptions.DEFAULT_RETAIN_FOR_FOLLOWERS_BYTES_MAX);
    options.setProposalsInFlightMax(Math.max(10, options.getProposalsInFlightMax()));
    if (plan.members() == 1 && draw.chance(0.7)) {
      secondGroup();
    }
    for (long left = draw.between(3, 7); left > 0; left--) {
      episode(anyTime());
    }
    if (draw.chance(FULL_WINDOW_PROBABILITY) && plan.links().bytesPerSecond() == 0) {
      options.setProposalsInFlightMax(2 * GuardedCommands.LARGE_COMMANDS);
      add(anyTime(), FaultKind.FILL_WINDOW, 0, Fault.LEADER);
    }
    long at = plan.ms() / 4;
    for (double chance = 0.6; draw.chance(chance) && at < plan.ms(); chance /= 2) {
      at = draw.between(at, (at + plan.ms()) / 2);
      at = draw.chance(0.5) ? restore(at) : forceRecovery(at);
    }
    if (draw.chance(0.5)) {
      add(plan.ms(), FaultKind.SERVE_UNDER_LOAD, draw.between(50, 200), Fault.LEADER);
    }
    if (draw.chance(0.3)) {
      add(plan.ms(), FaultKind.SLOW_ALL_DISKS, draw.between(2, 6), Fault.LEADER);
    }
    faults.sort(Comparator.comparingLong(Fault::atMs));
    return new SimulationPlan(
        plan.seed(),
        plan.ms(),
        plan.members(),
        options,
        plan.links(),
        machines,
        plan.load(),
        plan.choices(),
        faults,
        plan.ending());
  }

  private void episode(long at) {
    switch ((int) draw.below(10)) {
      case 0 -> add(at, FaultKind.BACKUP, draw.below(2), anyTarget());
      case 1 -> {
        add(at, FaultKind.SET_READ_ONLY, 1, anyTarget());
        changeLeader(at + timeouts(0, 1));
        add(at + timeouts(1, 8), FaultKind.SET_READ_ONLY, 0, Fault.LEADER);
      }
      case 2 -> add(at, FaultKind.RECONFIGURE, timeouts(1, 2), anyMember(), anyMember());
      case 3 -> add(at, FaultKind.TRIGGER_ELECTION, 0, anyMember(), anyMember());
      case 4 -> raiseVersion(at);
      case 5 -> {
        add(at, FaultKind.SEND_INVALID, 0, anyTarget());
        add(at, FaultKind.SEND_IN_TERM, 1 + timeouts(0, 1), anyTarget());
        changeLeader(at + timeouts(0, 2));
      }
      case 6 -> diverge(at);
      case 7 -> addBrokenMember(at);
      case 8 -> {
        options.setApplyEntriesMax((int) draw.between(1, 3));
        add(at, FaultKind.FIGURE_EIGHT, 0, Fault.LEADER);
        add(at + timeouts(3, 6), FaultKind.HEAL, 0);
      }
      default -> add(at, FaultKind.CHECK_REPLICAS, 0, anyTarget());
    }
  }

  private void changeLeader(long at) {
    switch ((int) draw.below(4)) {
      case 0 -> add(at, FaultKind.TRANSFER, 1, Fault.LEADER, anyMember());
      case 1 -> {
        add(at, FaultKind.CRASH, 0, Fault.LEADER);
        add(at + timeouts(0, 3), FaultKind.RESTART, 0, Fault.LEADER);
      }
      case 2 -> {
        add(at, FaultKind.PARTITION, 0, Fault.LEADER);
        add(at + timeouts(2, 4), FaultKind.HEAL, 0);
      }
      default -> {}
    }
  }

  private void raiseVersion(long start) {
    long at = start;
    for (int i = 1; i <= machines.size(); i++) {
      add(at, FaultKind.SEND_VERSIONED, 0, anyTarget());
      at += timeouts(0, 2);
      add(at, FaultKind.RAISE_VERSION, 0, "n" + i);
    }
    // The first request meets a member that is restarting.
    add(at + 1, FaultKind.FINALIZE_UPGRADE, 0, Fault.LEADER);
    at += timeouts(2, 5);
    add(at, FaultKind.SEND_VERSIONED, 0, Fault.LEADER);
    add(at + options.getElectionTimeoutMs(), FaultKind.FINALIZE_UPGRADE, 0, "n1");
  }

  private void diverge(long at) {
    String node = anyMember();
    if (draw.chance(0.5)) {
      options.setReplicaCheckIntervalMs(timeouts(3, 6));
    }
    add(at, FaultKind.DIVERGE, 0, node);
    add(at + timeouts(0, 1), FaultKind.CHECK_REPLICAS, 0, anyTarget());
    add(at + timeouts(2, 6), FaultKind.REPAIR_REPLICA, 0, node);
  }

  private void addBrokenMember(long at) {
    provide(plan.members() + 1);
    String node = "n" + (plan.members() + 1);
    add(at, FaultKind.BREAK_STATE_MACHINE, 0, node);
    add(at, FaultKind.RESIZE, plan.members() + 1L, Fault.LEADER);
    add(at + timeouts(3, 10), FaultKind.RESTART, 0, node);
  }

  private void secondGroup() {
    provide(NODES_MIN);
    long at = timeouts(4, 6);
    add(at, FaultKind.RESIZE, NODES_MIN, Fault.LEADER);
    at += timeouts(2, 4);
    add(at, FaultKind.FORM_SECOND_GROUP, 0, "n1");
    add(at + timeouts(3, 6), FaultKind.HEAL, 0);
  }

  /** Adds a restore, perhaps with a late member and a lost disk, and returns when it is over. */
  private long restore(long start) {
    add(Math.max(1, start - timeouts(2, 6)), FaultKind.BACKUP, draw.below(2), Fault.LEADER);
    add(start, FaultKind.RESTORE_BACKUP, 0, Fault.LEADER);
    String late = anyMember();
    if (draw.chance(0.6)) {
      add(start, FaultKind.CRASH, 0, late);
    }
    long at = start + timeouts(1, 5);
    if (draw.chance(0.6)) {
      String victim = anyMember();
      add(at, FaultKind.LOSE_DISK, draw.chance(0.3) ? 1 : 0, victim);
      add(at, FaultKind.RESTART, 0, victim);
      changeLeader(at);
    }
    add(at, FaultKind.RESTART, 0, late);
    return at;
  }

  /** Adds a forced recovery, whose survivor may crash, and returns when the group has regrown. */
  private long forceRecovery(long start) {
    String survivor = anyMember();
    // The survivor cannot continue unless even its slowest save may complete.
    options.getSnapshots().setSaveTimeoutMs(Simulation.DEFAULT_MS);
    add(start, FaultKind.FORCE_RECOVERY, 0, survivor);
    long at = start;
    for (long left = draw.between(0, 3); left > 0; left--) {
      switch ((int) draw.below(5)) {
        case 0 -> add(at, FaultKind.CRASH_IN_STORAGE, draw.between(1, 12), survivor);
        case 1, 2 -> add(at, FaultKind.CRASH_IN_SNAPSHOT, draw.between(1, 40), survivor);
        case 3 ->
            add(
                at,
                FaultKind.FAIL_SNAPSHOT,
                draw.below(SnapshotFault.LOST_SYNC.ordinal()),
                survivor);
        default -> add(at + Swarm.magnitude(draw, 1, timeoutMs), FaultKind.KILL, 0, survivor);
      }
      at += timeouts(1, 2);
      add(at, FaultKind.RESTART, 0, survivor);
    }
    for (int i = 0; i < 2; i++) {
      at += timeouts(0, 3);
      add(at, FaultKind.RESIZE, plan.members(), survivor);
    }
    return at;
  }

  private void provide(int nodes) {
    while (machines.size() < nodes) {
      machines.add(machines.get(0));
    }
  }

  private void add(long at, FaultKind kind, long value, String... ids) {
    faults.add(new Fault(at, kind, List.of(ids), value));
  }

  private long anyTime() {
    return draw.between(plan.ms() / 8, plan.ms() * 7 / 8);
  }

  private long timeouts(int low, int high) {
    return draw.between(low * timeoutMs, high * timeoutMs);
  }

  private String anyMember() {
    return "n" + draw.between(1, plan.members());
  }

  private String anyTarget() {
    return draw.chance(0.5) ? Fault.LEADER : anyMember();
  }
}
