package io.vertxraft.testkit.impl.run;

import io.vertxraft.RaftOptions;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Adds replica checks and repairs to a plan; see {@link Profile#REPLICAS}. */
final class ReplicaDraw {
  private static final int REPAIRS_MAX = 6;

  private ReplicaDraw() {}

  static SimulationPlan addTo(SimulationPlan plan) {
    SimRandom draw = new SimRandom(plan.seed(), "replicas");
    List<Fault> faults = new ArrayList<>(plan.faults());
    for (long left = draw.between(0, REPAIRS_MAX); left > 0; left--) {
      List<String> nodes =
          List.of("n" + draw.between(1, plan.members()), "n" + draw.between(1, plan.members()));
      faults.add(new Fault(draw.below(plan.ms()), FaultKind.REPAIR_REPLICA, nodes, 0));
    }
    faults.sort(Comparator.comparingLong(Fault::atMs));
    RaftOptions options =
        new RaftOptions(plan.options()).setReplicaCheckIntervalMs(draw.between(100, 2_000));
    return plan.withFaults(faults).withOptions(options);
  }
}
