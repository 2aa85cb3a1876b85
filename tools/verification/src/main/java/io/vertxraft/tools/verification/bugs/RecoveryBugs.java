package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.tools.verification.bugs.SourceEdits.consensus;
import static io.vertxraft.tools.verification.bugs.SourceEdits.runtime;

import io.vertxraft.testkit.impl.run.Fault;
import io.vertxraft.testkit.impl.run.FaultKind;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.run.Simulation;
import io.vertxraft.testkit.impl.run.SimulationPlan;
import io.vertxraft.testkit.impl.run.SimulationPlan.Ending;
import io.vertxraft.testkit.impl.run.SimulationPlan.Links;
import io.vertxraft.testkit.impl.run.SimulationPlan.Load;
import io.vertxraft.testkit.impl.run.SimulationPlan.Machine;
import io.vertxraft.testkit.impl.run.SimulationPlan.Saving;
import io.vertxraft.testkit.impl.run.SimulationResult;
import io.vertxraft.testkit.impl.run.Trigger;
import io.vertxraft.testkit.impl.run.Trigger.State;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Bugs in disk loss, bootstrap, leases with unequal timeouts, and traffic from outside the group.
 */
final class RecoveryBugs {
  private static final String SOURCE = "an earlier version";

  private static final PlantedBug WIPED_VOTER_COUNTS_ITSELF =
      new PlantedBug(
          "wiped-voter-counts-itself",
          SOURCE,
          "A half-refilled node counts its own vote by an entry that names its lost disk.",
          List.of(
              consensus(
                  "Voters",
                  "if (inForce.isKnown()) {\n      return inForce.counts(",
                  "if (inForce.isKnown() && !id.equals(state.nodeId())) {\n      return inForce.counts(")),
          RecoveryBugs::theLeaderIsCutOffDuringARefill,
          "I5");

  private static final PlantedBug BOOTSTRAP_BY_A_MAJORITY =
      new PlantedBug(
          "bootstrap-by-a-majority",
          SOURCE,
          "A majority of empty nodes creates a group without the answer of the last initial member.",
          List.of(
              runtime("admin.BootstrapCalls", "silent.isEmpty() ||", "true ||"),
              runtime(
                  "admin.BootstrapCalls",
                  "obstacle == null && directories.equals(previous)",
                  "2 * directories.size() > answers.size()")),
          RecoveryBugs::twoOfThreeLoseTheirDisksWhileTheThirdIsDown,
          "I16");

  private static final PlantedBug EXISTING_GROUP_NOT_RECORDED =
      new PlantedBug(
          "existing-group-not-recorded",
          SOURCE,
          "An empty node forgets at a restart that its group exists.",
          List.of(consensus("BootstrapGuard", "state.effects().discovered(group);", "")),
          RecoveryBugs::emptyNodesRestartWithoutTheOnlyMember,
          "I16");

  private static final PlantedBug LEASE_BY_OWN_TIMEOUT =
      new PlantedBug(
          "lease-by-own-timeout",
          SOURCE,
          "A lease lasts for the leader's election timeout, whatever the followers promised.",
          List.of(
              consensus("Lease", "stated == 0 ? timeout : Math.min(stated, timeout)", "timeout")),
          () -> aLeaderWithALongTimeoutIsCutOff(false),
          "I10");

  private static final PlantedBug PROMISE_SHORTENED_BY_A_RESTART =
      new PlantedBug(
          "promise-shortened-by-a-restart",
          SOURCE,
          "A follower that restarts with a shorter election timeout cuts its lease promise short.",
          List.of(
              consensus(
                  "MemberState",
                  "facts.promiseNanos() > 0 ? facts.promiseNanos() : eligibility.promiseNanos()",
                  "eligibility.promiseNanos()")),
          () -> aLeaderWithALongTimeoutIsCutOff(true),
          "I10");

  private static final PlantedBug FOREIGN_LEADER_STOPS_A_MEMBER =
      new PlantedBug(
          "foreign-leader-stops-a-member",
          SOURCE,
          "A member contacted by the leader of another group concludes that its own"
              + " directory is wrong.",
          List.of(
              runtime(
                  "identity/StartupHandshake",
                  "foreignGroups.heardForeign(from, sender, message);",
"""
foreignGroups.heardForeign(from, sender, message);
    if (MemberIdentity.isOfLeader(message)) {
      endSoon(() -> foreignGroups.wrongDirectory(sender.groupId()), () -> true);
    }
""")),
          () -> play(3, at(2_000, FaultKind.MISDIRECT, 1, "n1", "n2", "n3")),
          "I17");

  private static final PlantedBug NON_MEMBER_OBEYED =
      new PlantedBug(
          "non-member-obeyed",
          SOURCE,
          "A leader accepts the commands and membership changes that a non-member forwards.",
          List.of(
              runtime("MessageReceiver", "!parts.core().takesCommandsOf(from, origin)", "false")),
          () -> play(3, at(2_000, FaultKind.FORWARD_AS_NON_MEMBER, 1, Fault.LEADER)),
          "I17");

  private RecoveryBugs() {}

  static List<PlantedBug> all() {
    return List.of(
        WIPED_VOTER_COUNTS_ITSELF,
        BOOTSTRAP_BY_A_MAJORITY,
        EXISTING_GROUP_NOT_RECORDED,
        LEASE_BY_OWN_TIMEOUT,
        PROMISE_SHORTENED_BY_A_RESTART,
        FOREIGN_LEADER_STOPS_A_MEMBER,
        NON_MEMBER_OBEYED);
  }

  private static void theLeaderIsCutOffDuringARefill() {
    play(
        3,
        at(1_000, FaultKind.RUN_LOW, 0, "n2"),
        at(2_500, FaultKind.LOSE_DISK, 0, "n3"),
        at(2_500, FaultKind.RESTART, 0, "n3"),
        duringRefill(FaultKind.FREE_DISK, "n2"),
        duringRefill(FaultKind.PARTITION, "n1"),
        duringRefill(FaultKind.KILL, "n3"),
        duringRefill(FaultKind.RESTART, "n3"));
  }

  private static void twoOfThreeLoseTheirDisksWhileTheThirdIsDown() {
    play(
        3,
        at(2_000, FaultKind.CRASH, 0, "n1"),
        at(2_000, FaultKind.LOSE_DISK, 1, "n2"),
        at(2_000, FaultKind.LOSE_DISK, 1, "n3"),
        at(2_100, FaultKind.RESTART, 0, "n2"),
        at(2_100, FaultKind.RESTART, 0, "n3"));
  }

  /** Both initial members lose their disks, and n1 hears the member that was added. */
  private static void emptyNodesRestartWithoutTheOnlyMember() {
    play(
        2,
        at(1_000, FaultKind.RESIZE, 3, Fault.LEADER),
        at(2_500, FaultKind.LOSE_DISK, 1, "n1"),
        at(2_500, FaultKind.LOSE_DISK, 1, "n2"),
        at(2_600, FaultKind.RESTART, 0, "n1"),
        at(5_000, FaultKind.CRASH, 0, "n3"),
        at(5_000, FaultKind.KILL, 0, "n1"),
        at(5_100, FaultKind.RESTART, 0, "n1"),
        at(5_100, FaultKind.RESTART, 0, "n2"));
  }

  /**
   * A rolling change shortens the election timeout of the followers.
   *
   * @param atOnce whether n1 is partitioned during their restart, rather than some time after it
   */
  private static void aLeaderWithALongTimeoutIsCutOff(boolean atOnce) {
    SimCluster cluster = Stories.ledByFirst(Stories.options().setElectionTimeoutMs(2_000));
    cluster.node("n1").runtime().leaderLease();
    cluster.run(2_000);
    for (String follower : List.of("n2", "n3")) {
      SimNode node = cluster.node(follower);
      node.nextOptions().setElectionTimeoutMs(200);
      node.machine().crash();
      cluster.boot(node);
    }
    if (!atOnce) {
      cluster.run(5_000);
      cluster.node("n1").runtime().leaderLease();
      cluster.run(500);
    }
    cluster.network().isolate("n1");
    cluster.run(5_000);
  }

  private static Fault at(long ms, FaultKind kind, long value, String... nodes) {
    return new Fault(ms, kind, List.of(nodes), value);
  }

  private static Fault duringRefill(FaultKind kind, String node) {
    return new Fault(2_500, kind, List.of(node), 0, new Trigger(State.REFILL, 0));
  }

  /** Runs faults on three nodes, of which n1 is preferred as leader. */
  private static void play(int founders, Fault... faults) {
    List<Machine> machines = new ArrayList<>(List.of(new Machine(1, 100_000, 2, Saving.QUICK)));
    machines.addAll(Collections.nCopies(2, new Machine(1, 100_000, 1, Saving.QUICK)));
    SimulationResult result =
        Simulation.run(
            new SimulationPlan(
                1,
                8_000,
                founders,
                Stories.options()
                    .setAppendEntriesMax(2)
                    .setReplicationMessagesInFlightMax(1)
                    .setApplyTimeoutMs(1_000),
                new Links(500_000, 100_000, true, 0, 0, 0, 1, 0),
                machines,
                new Load(20, 64, 0),
                List.of(),
                List.of(faults),
                new Ending(List.of("n1", "n2", "n3").subList(0, founders), List.of(), List.of())));
    Stories.require(result.ok(), result.rule(), result.violation());
  }
}
