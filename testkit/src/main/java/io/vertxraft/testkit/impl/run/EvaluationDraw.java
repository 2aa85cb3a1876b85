package io.vertxraft.testkit.impl.run;

import io.vertxraft.RaftOptions;
import io.vertxraft.testkit.impl.run.SimulationPlan.Load;
import io.vertxraft.testkit.run.Profile;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Lets the leaders in the plan of another profile evaluate; see {@link Profile#EVALUATIONS}. */
final class EvaluationDraw {
  private static final List<Profile> BASES =
      List.of(
          Profile.DEFAULT,
          Profile.SNAPSHOTS,
          Profile.SNAPSHOTS,
          Profile.MEMBERS,
          Profile.REPLICAS,
          Profile.OPERATIONS,
          Profile.OPERATIONS,
          Profile.WITNESSES);

  /** These need commands in the log, or bring the disk of a group that does not evaluate. */
  private static final Set<FaultKind> UNSUITED =
      Set.of(
          FaultKind.UPGRADE,
          FaultKind.SEND_NEWER,
          FaultKind.MOUNT_FOREIGN_DISK,
          FaultKind.MOUNT_TWIN_DISK);

  /** Evaluation concerns only the leader, so larger groups would cost more and find no more. */
  private static final int[] SIZES = {1, 2, 3, 3, 3, 3, 3, 4};

  private static final double SWITCH_PROBABILITY = 0.3;

  private EvaluationDraw() {}

  static SimulationPlan draw(long seed, long fixedMs, int fixedMembers) {
    SimRandom draw = new SimRandom(seed, "evaluations");
    long ms = fixedMs > 0 ? fixedMs : Swarm.magnitude(draw, 2_000, 8_000);
    Profile base = BASES.get((int) draw.below(BASES.size()));
    int members = fixedMembers > 0 ? fixedMembers : SIZES[(int) draw.below(SIZES.length)];
    boolean isTooSmall = base == Profile.WITNESSES && members < 3;
    SimulationPlan plan = Swarm.draw(seed, isTooSmall ? Profile.SNAPSHOTS : base, ms, members);
    if (RollbackRun.plays(plan)) {
      plan = Swarm.draw(seed, Profile.SNAPSHOTS, ms, members);
    }
    List<Fault> faults = new ArrayList<>(plan.faults());
    faults.removeIf(fault -> UNSUITED.contains(fault.kind()));
    for (long left = draw.between(0, 4); left > 0; left--) {
      List<String> nodes = List.of(Fault.LEADER, "n" + draw.between(1, plan.members()));
      faults.add(new Fault(1 + draw.below(ms), FaultKind.TRANSFER, nodes, 1));
    }
    boolean switches = draw.chance(SWITCH_PROBABILITY);
    for (int i = 1; switches && i <= plan.machines().size(); i++) {
      faults.add(
          new Fault(draw.between(ms / 8, ms / 2), FaultKind.RAISE_VERSION, List.of("n" + i), 0));
    }
    faults.sort(Comparator.comparingLong(Fault::atMs));
    RaftOptions options = new RaftOptions(plan.options());
    // A chain needs several commands in flight.
    options.setProposalsInFlightMax(Math.max(10, options.getProposalsInFlightMax()));
    Load load = plan.load();
    return plan.withFaults(faults)
        .withOptions(options)
        .withLoad(
            new Load(
                load.commandsPerSecond(),
                load.keys(),
                load.paddingMax(),
                load.sessions(),
                load.sessions(),
                switches ? Deployment.RAISED_VERSION : 0));
  }
}
