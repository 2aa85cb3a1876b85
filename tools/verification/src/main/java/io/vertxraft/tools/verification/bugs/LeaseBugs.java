package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.tools.verification.bugs.SourceEdits.consensus;

import io.vertxraft.testkit.impl.run.SimCluster;
import java.util.List;

/**
 * Bugs of fast failover, which replaces a crashed leader immediately unless its lease is in use.
 */
final class LeaseBugs {
  private static final PlantedBug PROMISE_ENDS_WITH_THE_PROCESS =
      new PlantedBug(
          "promise-ends-with-the-process",
          "fast election",
          "A follower that considers its leader crashed forgets its lease promise.",
          List.of(consensus("FollowerLease", "    given = promised;\n", "    given = false;\n")),
          LeaseBugs::aLeaderWithLeaseSeemsToBeGone,
          "I10");

  private static final PlantedBug LEASE_WITHOUT_PROMISES =
      new PlantedBug(
          "lease-without-promises",
          "fast election",
          "A lease starts immediately, based on replies that carried no promise.",
          List.of(consensus("Lease", "|| sentSince <= unpromisedUpTo ", "")),
          LeaseBugs::aLeaderThatSeemsToBeGoneIsAskedForItsLease,
          "I10");

  private static final PlantedBug PROMISE_ENDS_WITH_A_RESTART =
      new PlantedBug(
          "promise-ends-with-a-restart",
          "fast election",
          "Members that start together elect a leader regardless of earlier lease promises.",
          List.of(
              consensus(
                  "MemberState",
                  "eligibility.promiseLeaseUntil(now - recovery.idleNanos() + promised);",
                  "eligibility.releaseLeader();")),
          LeaseBugs::allButALeaderWithLeaseStartAgain,
          "I10");

  private LeaseBugs() {}

  static List<PlantedBug> all() {
    return List.of(
        PROMISE_ENDS_WITH_THE_PROCESS, LEASE_WITHOUT_PROMISES, PROMISE_ENDS_WITH_A_RESTART);
  }

  private static void aLeaderWithLeaseSeemsToBeGone() {
    SimCluster cluster = Stories.ledByFirst(Stories.options());
    useLease(cluster);
    seemsGone(cluster);
    cluster.run(5_000);
  }

  private static void aLeaderThatSeemsToBeGoneIsAskedForItsLease() {
    SimCluster cluster = Stories.ledByFirst(Stories.options());
    cluster.run(2_000);
    seemsGone(cluster);
    cluster.node("n1").runtime().leaderLease();
    cluster.run(5_000);
  }

  private static void allButALeaderWithLeaseStartAgain() {
    SimCluster cluster = Stories.ledByFirst(Stories.options());
    useLease(cluster);
    for (String follower : List.of("n2", "n3")) {
      cluster.node(follower).machine().crash();
      cluster.boot(cluster.node(follower));
    }
    // Long enough for n1 to answer the startup handshakes, but too short for a heartbeat.
    cluster.run(10);
    cluster.network().isolate("n1");
    cluster.run(5_000);
  }

  /** Asks repeatedly, because an unused lease lapses. */
  private static void useLease(SimCluster cluster) {
    for (int i = 0; i < 4; i++) {
      cluster.node("n1").runtime().leaderLease();
      cluster.run(500);
    }
  }

  /** n1 is still running and serves the clients that reach it. */
  private static void seemsGone(SimCluster cluster) {
    cluster.network().seemsGone("n1");
    cluster.network().isolate("n1");
  }
}
