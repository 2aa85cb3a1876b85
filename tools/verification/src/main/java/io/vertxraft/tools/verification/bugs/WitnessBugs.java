package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.tools.verification.bugs.SourceEdits.consensus;

import io.vertxraft.RaftOptions;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.testkit.impl.run.Fault;
import io.vertxraft.testkit.impl.run.FaultKind;
import io.vertxraft.testkit.impl.run.Simulation;
import io.vertxraft.testkit.impl.run.SimulationPlan;
import io.vertxraft.testkit.impl.run.SimulationPlan.Ending;
import io.vertxraft.testkit.impl.run.SimulationPlan.Links;
import io.vertxraft.testkit.impl.run.SimulationPlan.Load;
import io.vertxraft.testkit.impl.run.SimulationPlan.Machine;
import io.vertxraft.testkit.impl.run.SimulationPlan.Saving;
import io.vertxraft.testkit.impl.run.SimulationResult;
import io.vertxraft.testkit.run.Profile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Bugs of groups with a witness. */
final class WitnessBugs {
  private static final PlantedBug COMPACTS_BY_COMMIT_INDEX =
      new PlantedBug(
          "witness-compacts-by-commit-index",
          "braft",
          "A witness discards committed entries that a data member lacks.",
          List.of(
              consensus("Witnesses", "safe = Math.min(safe, storedIndex(voters, followers));", "")),
          WitnessBugs::onlyTheWitnessIsUpToDate,
          "I34");

  private static final PlantedBug SNAPSHOT_SERVED =
      new PlantedBug(
          "witness-snapshot-served",
          "classic",
          "A witness that leads offers its empty snapshot to a data member.",
          List.of(
              consensus(
                  "Leader",
                  "return state.witnesses().isLocal() || state.witnesses()",
                  "return state.witnesses()")),
          WitnessBugs::aDataMemberIsBehindTheWitness,
          "I34");

  private static final PlantedBug NEVER_CAMPAIGNS =
      new PlantedBug(
          "witness-never-campaigns",
          "dragonboat",
          "A witness never leads, so the group stalls if no data member is up to date.",
          List.of(
              consensus(
                  "MemberState",
                  "if (!handshake.hasAll()",
                  "if (witnesses.isLocal() || !handshake.hasAll()")),
          WitnessBugs::onlyTheWitnessIsUpToDate,
          "L2");

  private WitnessBugs() {}

  static List<PlantedBug> all() {
    return Stream.of(COMPACTS_BY_COMMIT_INDEX, SNAPSHOT_SERVED, NEVER_CAMPAIGNS)
        .map(bug -> bug.among(Profile.WITNESSES))
        .toList();
  }

  /** n1 and the witness n3 acknowledge writes while n2 is down. Then n1 is lost. */
  private static void onlyTheWitnessIsUpToDate() {
    play(3, List.of("n2", "n3"), List.of("n1"), crash(3_000, "n2"), crash(8_000, "n1"));
  }

  /**
   * Of four data members, n4 misses compacted entries and n3 the last ones. Then n1 and n2 are
   * lost.
   */
  private static void aDataMemberIsBehindTheWitness() {
    play(
        5,
        List.of("n3", "n4", "n5"),
        List.of("n1", "n2"),
        crash(3_000, "n4"),
        crash(7_000, "n3"),
        crash(8_000, "n1"),
        crash(8_000, "n2"));
  }

  private static Fault crash(long ms, String node) {
    return new Fault(ms, FaultKind.CRASH, List.of(node), 0);
  }

  private static void play(int members, List<String> core, List<String> lost, Fault... faults) {
    Machine plain = new Machine(1, 100_000, 1, Saving.QUICK);
    List<Machine> machines = new ArrayList<>(Collections.nCopies(members - 1, plain));
    machines.add(plain.asWitness());
    RaftOptions options =
        Stories.options()
            .setSnapshots(
                new SnapshotOptions().setEntries(10).setRetainEntries(0).setRetainBytes(0));
    SimulationResult result =
        Simulation.run(
            new SimulationPlan(
                1,
                9_000,
                members,
                options,
                new Links(500_000, 100_000, true, 0, 0, 0, 1, 0),
                machines,
                new Load(20, 64, 0),
                List.of(),
                List.of(faults),
                new Ending(core, lost, List.of())));
    Stories.require(result.ok(), result.rule(), result.violation());
  }
}
