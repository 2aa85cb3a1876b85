package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftOptions;
import io.vertxraft.RestartCheck;
import io.vertxraft.testkit.impl.run.SimulationPlan.Ending;
import io.vertxraft.testkit.impl.run.SimulationPlan.Machine;
import io.vertxraft.testkit.run.Profile;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Puts witnesses into the plan of another profile; see {@link Profile#WITNESSES}. */
final class WitnessDraw {
  private static final List<Profile> BASES =
      List.of(
          Profile.DEFAULT,
          Profile.SNAPSHOTS,
          Profile.MEMBERS,
          Profile.MEMBERS,
          Profile.RECOVERY,
          Profile.REPLICAS,
          Profile.OPERATIONS,
          Profile.ROLLBACKS);

  private static final int[] SIZES = {3, 3, 3, 3, 4, 5, 5};

  /** These choose any nodes as voters or to serve reads, or mount the disk of a data member. */
  private static final Set<FaultKind> UNSUITED =
      Set.of(
          FaultKind.CHANGE_WITH_DISTANT_MEMBER,
          FaultKind.CHANGE_WITH_FULL_DISK,
          FaultKind.CHANGE_WITH_WRONG_NODE,
          FaultKind.SERVE_UNDER_LOAD,
          FaultKind.MOUNT_FOREIGN_DISK,
          FaultKind.MOUNT_TWIN_DISK);

  private WitnessDraw() {}

  static SimulationPlan draw(long seed, long ms, int fixedMembers) {
    if (fixedMembers > 0 && fixedMembers < 3) {
      throw new IllegalArgumentException(
          format("a group of %d cannot have a witness: use 3 members or more", fixedMembers));
    }
    SimRandom draw = new SimRandom(seed, "witnesses");
    int members = fixedMembers > 0 ? fixedMembers : SIZES[(int) draw.below(SIZES.length)];
    SimulationPlan plan = Swarm.draw(seed, BASES.get((int) draw.below(BASES.size())), ms, members);
    if (RollbackRun.plays(plan) && plan.options().getRestartCheck() != RestartCheck.STRICT) {
      // A rollback of all data members leaves a log that nothing continues.
      plan = Swarm.draw(seed, Profile.SNAPSHOTS, ms, members);
    }
    List<Machine> machines = new ArrayList<>(plan.machines());
    boolean hasTwo = members >= 5 && !RollbackRun.plays(plan) && draw.chance(0.3);
    for (int i = members - (hasTwo ? 2 : 1); i < machines.size(); i++) {
      if (i < members || (i > members && draw.chance(0.5))) {
        machines.set(i, machines.get(i).asWitness());
      }
    }
    RaftOptions options = new RaftOptions(plan.options());
    List<Fault> faults = new ArrayList<>(plan.faults());
    faults.removeIf(fault -> UNSUITED.contains(fault.kind()));
    if (!RollbackRun.plays(plan)) {
      if (draw.chance(0.4)) {
        options.setWitnessLogBytesMax(Swarm.magnitude(draw, 1_000, 100_000));
      }
      addAbsences(plan, faults, draw);
    }
    // One of two witnesses may have to wait for the data members that are down.
    Ending ending = hasTwo ? new Ending(plan.nodeIds(), List.of(), List.of()) : plan.ending();
    return new SimulationPlan(
        seed,
        plan.ms(),
        members,
        options,
        plan.links(),
        machines,
        plan.load(),
        plan.choices(),
        faults,
        ending);
  }

  /** A member is away, is perhaps replaced, and returns just when the leader fails. */
  private static void addAbsences(SimulationPlan plan, List<Fault> faults, SimRandom draw) {
    long timeoutMs = plan.options().getElectionTimeoutMs();
    for (long left = draw.between(0, 3); left > 0; left--) {
      List<String> node = List.of("n" + draw.between(1, plan.members()));
      List<String> leader = List.of(Fault.LEADER);
      long away = 1 + draw.below(plan.ms());
      long back = away + Swarm.magnitude(draw, timeoutMs, 20 * timeoutMs);
      faults.add(new Fault(away, FaultKind.CRASH, node, 0));
      if (plan.spares() > 0 && draw.chance(0.5)) {
        faults.add(
            new Fault(
                draw.between(away, back), FaultKind.CHANGE_MEMBERS, leader, draw.below(1L << 40)));
      }
      if (draw.chance(0.7)) {
        faults.add(new Fault(back, FaultKind.CRASH, leader, 0));
        faults.add(new Fault(back + draw.between(2, 10) * timeoutMs, FaultKind.RESTART, leader, 0));
      }
      faults.add(new Fault(back, FaultKind.RESTART, node, 0));
    }
    faults.sort(Comparator.comparingLong(Fault::atMs));
  }
}
