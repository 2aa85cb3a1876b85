package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.tools.verification.bugs.SourceEdits.storage;

import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import java.util.List;

/** Storage bugs that a member cannot detect. */
final class StorageBugs {
  private static final long MS = 1_000_000;

  private static final PlantedBug START_TRUSTS_THE_PAGE_CACHE =
      new PlantedBug(
          "start-trusts-the-page-cache",
          "classic",
          "Recovery treats the data that it reads as durable without an fsync.",
          List.of(
              storage(
                  "disk.recover(group.volume, context).onComplete(durable -> opened(group,"
                      + " promise))",
                  """
                  {
                    disk.recover(group.volume, context);
                    opened(group, promise);
                  }\
                  """)),
          StorageBugs::aMemberIsKilledInASyncAndStartsAgain,
          "R-16");

  private StorageBugs() {}

  static List<PlantedBug> all() {
    return List.of(START_TRUSTS_THE_PAGE_CACHE);
  }

  private static void aMemberIsKilledInASyncAndStartsAgain() {
    SimCluster cluster = Stories.ledByFirst(Stories.options());
    SimNode n2 = cluster.node("n2");
    n2.machine().disk().latency(20 * MS, 0);
    cluster.clients().start(100);
    cluster.run(500);
    // Whether a power cut takes what was never synced is a matter of luck.
    for (int round = 0; round < 5; round++) {
      n2.machine().killInSync(1);
      cluster.runUntil(() -> !n2.machine().isUp(), 1_000);
      cluster.boot(n2);
      cluster.run(1_000);
      n2.machine().crash();
      cluster.boot(n2);
      cluster.run(1_000);
    }
  }
}
