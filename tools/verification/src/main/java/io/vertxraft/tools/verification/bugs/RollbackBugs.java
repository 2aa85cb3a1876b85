package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.testkit.impl.run.FaultKind.COPY_DISK;
import static io.vertxraft.testkit.impl.run.FaultKind.KILL;
import static io.vertxraft.testkit.impl.run.FaultKind.RESTART;
import static io.vertxraft.testkit.impl.run.FaultKind.ROLL_BACK;
import static io.vertxraft.tools.verification.bugs.SourceEdits.consensus;

import io.vertxraft.RestartCheck;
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
import java.util.List;
import java.util.stream.Stream;

/** Bugs that show when volumes are restored from snapshots. */
final class RollbackBugs {
  private static final PlantedBug TERM_IDS_IGNORED =
      new PlantedBug(
          "term-ids-ignored",
          "classic",
          "Two entries with the same index and term are taken for the same entry.",
          List.of(consensus("Leader", "1 + state.random(Long.MAX_VALUE)", "0")),
          RollbackBugs::aTermIsLedTwice,
          "I4");

  private static final PlantedBug COMMIT_MARK_FORGOTTEN =
      new PlantedBug(
          "commit-mark-forgotten",
          "classic",
          "A restarted member takes its committed entries for an uncommitted suffix.",
          List.of(consensus("Histories", "isHeld ? stored.index() : 0", "0")),
          () -> theOnlyIntactMemberReturnsLate(RestartCheck.BEST_EFFORT),
          "I31");

  private static final PlantedBug STRICT_CHECK_GIVES_UP =
      new PlantedBug(
          "strict-check-gives-up",
          "classic",
          "The strict restart check ends after a timeout.",
          List.of(
              consensus(
                  "StrictRestart",
                  "boolean haveAll = reports",
                  "isPending = !hasWaited; boolean haveAll = reports")),
          () -> theOnlyIntactMemberReturnsLate(RestartCheck.STRICT),
          "I32");

  private RollbackBugs() {}

  static List<PlantedBug> all() {
    return Stream.of(TERM_IDS_IGNORED, COMMIT_MARK_FORGOTTEN, STRICT_CHECK_GIVES_UP)
        .map(bug -> bug.among(Profile.ROLLBACKS))
        .toList();
  }

  /** n1 leads the term after a restart twice, and n3 keeps the entries of the first time. */
  private static void aTermIsLedTwice() {
    play(
        RestartCheck.BEST_EFFORT,
        at(2_000, KILL, "n1", "n2", "n3"),
        at(2_000, COPY_DISK, "n1", "n2"),
        at(2_000, RESTART, "n1", "n2", "n3"),
        at(5_000, KILL, "n3"),
        at(5_000, ROLL_BACK, "n1", "n2"),
        at(5_000, RESTART, "n1", "n2"),
        at(12_000, RESTART, "n3"));
  }

  /** n1 and n3 acknowledge writes. Then n3 is rolled back, and meets n2 before n1 returns. */
  private static void theOnlyIntactMemberReturnsLate(RestartCheck check) {
    play(
        check,
        at(2_000, KILL, "n2"),
        at(2_500, COPY_DISK, "n3"),
        at(6_000, KILL, "n1"),
        at(6_000, ROLL_BACK, "n3"),
        at(6_000, RESTART, "n2", "n3"),
        at(12_000, RESTART, "n1"));
  }

  private static Fault at(long ms, FaultKind kind, String... nodes) {
    return new Fault(ms, kind, List.of(nodes), 0);
  }

  private static void play(RestartCheck check, Fault... faults) {
    List<Machine> machines =
        Stream.of(2, 1, 1)
            .map(priority -> new Machine(1, 100_000, priority, Saving.QUICK))
            .toList();
    SimulationResult result =
        Simulation.run(
            new SimulationPlan(
                1,
                15_000,
                3,
                Stories.options().setRestartCheck(check),
                new Links(500_000, 100_000, true, 0, 0, 0, 1, 0),
                machines,
                new Load(20, 64, 0),
                List.of(),
                List.of(faults),
                new Ending(List.of("n1", "n2", "n3"), List.of(), List.of())));
    Stories.require(result.ok(), result.rule(), result.violation());
  }
}
