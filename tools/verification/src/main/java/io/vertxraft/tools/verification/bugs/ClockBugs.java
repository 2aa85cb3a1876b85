package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.tools.verification.bugs.SourceEdits.runtime;

import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import java.util.List;

/** Bugs of members that trust their clocks too much. */
final class ClockBugs {
  private static final long MS = 1_000_000;

  private static final PlantedBug SLEEP_NOT_NOTICED =
      new PlantedBug(
          "sleep-not-noticed",
          "sofa-jraft 25",
          "A leader trusts its lease after its clock was paused by a system suspend.",
          List.of(
              runtime("context.ConsensusHost", "if (epoch != sleep.epoch()) {", "if (epoch < 0) {"),
              runtime(
                  "context.ConsensusHost",
                  "return sleep.isSteady(scheduler.clockEpoch());",
                  "return true;")),
          ClockBugs::aLeaderSleepsWhileAnotherIsElected,
          "I10");

  private ClockBugs() {}

  static List<PlantedBug> all() {
    return List.of(SLEEP_NOT_NOTICED);
  }

  private static void aLeaderSleepsWhileAnotherIsElected() {
    SimCluster cluster = Stories.ledByFirst(Stories.options());
    SimNode n1 = cluster.node("n1");
    n1.runtime().leaderLease();
    cluster.clients().start(50);
    cluster.run(500);
    n1.machine().sleep(5_000 * MS);
    cluster.run(10_000);
  }
}
