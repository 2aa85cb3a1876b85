package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.tools.verification.bugs.SourceEdits.consensus;
import static io.vertxraft.tools.verification.bugs.SourceEdits.runtime;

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
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Bugs that show only during administrative operations, or under steady load. */
final class OperationBugs {
  private static final String SOURCE = "an earlier version";

  /** No run could fill a session table of the real size. By itself, this edit is harmless. */
  static final SourceEdit SMALL_SESSION_TABLE =
      runtime("apply.SessionTable", "SLOTS_MAX = 500_000;", "SLOTS_MAX = 12;");

  private static final PlantedBug RESTORED_GROUP_UNBOUND =
      new PlantedBug(
          "restored-group-unbound",
          SOURCE,
          "A restored group starts without an identity, so an emptied member still counts.",
          List.of(
              consensus(
                  "BootstrapGuard",
                  "return first == 0 ? log.lastIndex() : first - 1;",
                  "return 0;")),
          () ->
              play(
                  false,
                  at(1_500, FaultKind.BACKUP, 0, "n1"),
                  at(2_500, FaultKind.RESTORE_BACKUP, 0, "n1")),
          "I22");

  private static final PlantedBug READINESS_CHASES_COMMIT_INDEX =
      new PlantedBug(
          "readiness-chases-commit-index",
          SOURCE,
          "A restarted member is ready only when it has applied the newest commit index.",
          List.of(
              consensus(
                  "CatchUp",
                  "recoveryIndex == 0 &&",
                  "(recoveryIndex == 0 || state.appliedIndex() < recoveryIndex) &&")),
          () -> play(false, at(0, FaultKind.SERVE_UNDER_LOAD, 200, "n1")),
          "L6");

  private static final PlantedBug READY_BY_CAPPED_HEARTBEAT =
      new PlantedBug(
          "ready-by-capped-heartbeat",
          SOURCE,
          "A member that meets its leader late takes a capped commit index for the leader's.",
          List.of(
              consensus(
                  "Handshake",
                  "state.catchUp().peerHasCommitted(reply.commitIndex(), reply.term());",
                  "state.catchUp().peerHasCommitted(wasOver ? 0 : reply.commitIndex(), reply.term());"),
              consensus(
                  "Follower",
                  "state.catchUp().peerHasCommitted(message.leaderCommit(), message.term());",
                  "")),
          () ->
              play(
                  false,
                  at(1_000, FaultKind.KILL, 0, "n1"),
                  at(1_900, FaultKind.PARTITION, 0, "n1"),
                  at(2_000, FaultKind.RESTART, 0, "n1"),
                  at(3_500, FaultKind.HEAL, 0, "n1")),
          "I27");

  private static final PlantedBug FIGURE_EIGHT_TAKEN_FOR_RESTORE =
      new PlantedBug(
          "figure-eight-taken-for-restore",
          SOURCE,
          "The startup handshake requires a peer's committed entries of every log.",
          List.of(
              consensus(
                  "Histories",
                  "Math.min(own.markIndex(), theirs.markIndex())",
                  "theirs.markIndex()")),
          () -> play(false, at(1_500, FaultKind.FIGURE_EIGHT, 0, "n1")),
          "I24");

  private static final PlantedBug WAITING_READS_FORGOTTEN =
      new PlantedBug(
          "waiting-reads-forgotten",
          SOURCE,
          "Reads that wait for a follower's ReadIndex request are forgotten when the leader changes.",
          List.of(
              runtime(
                  "read.ReadRouter",
                  "if (underWay || waiting.isEmpty()) {",
                  "if (underWay || waiting.isEmpty() || core.leaderId() == null || core.isLeader()) {")),
          () -> play(false, at(0, FaultKind.SERVE_UNDER_LOAD, 0, "n1")),
          "L6");

  private static final PlantedBug FAILED_MEMBER_PROMOTED =
      new PlantedBug(
          "failed-member-promoted",
          SOURCE,
          "A new member gets its vote although its state machine has failed.",
          List.of(
              consensus(
                  "MembershipDriver", " && follower.isServing() && !follower.isApplying()", ""),
              consensus("MembershipDriver", "state.troubles().failure(id)", "null")),
          () ->
              play(
                  false,
                  at(1_500, FaultKind.BREAK_STATE_MACHINE, 0, "n4"),
                  at(1_500, FaultKind.RESIZE, 4, Fault.LEADER)),
          "I25");

  private static final PlantedBug SESSION_LIMIT_AFTER_THE_LOG =
      new PlantedBug(
          "session-limit-after-the-log",
          SOURCE,
          "A full session table refuses a command that is in the log, so its successor overtakes it.",
          List.of(
              SMALL_SESSION_TABLE,
              runtime("apply.SessionTable", "slots + entriesBefore + 1 - SLOTS_MAX;", "0;")),
          () -> play(true),
          "I6");

  private static final PlantedBug REPLAYING_MEMBER_CHOSEN =
      new PlantedBug(
          "replaying-member-chosen",
          SOURCE,
          "A leader takes a follower that has the log for one that can serve.",
          List.of(consensus("LeadershipTransfer", "if (follower.isReplaying()) {", "if (false) {")),
          // The bug shows only if the leader would not have chosen the other follower anyway.
          () ->
              LongStream.of(50, 60, 70, 80)
                  .forEach(load -> play(false, at(0, FaultKind.SERVE_UNDER_LOAD, load, "n1"))),
          "I36");

  private static final PlantedBug SLOW_LEADER_STEPS_DOWN =
      new PlantedBug(
          "slow-leader-steps-down",
          SOURCE,
          "A leader steps down for its slow disk although the others are as slow.",
          List.of(
              consensus(
                  "Leader",
                  "transfer.isDueForStall(now)",
                  "state.eligibility().isStorageStalled(now)")),
          () -> play(false, at(0, FaultKind.SLOW_ALL_DISKS, 3, "n1")),
          "L8");

  private static final PlantedBug CAMPAIGN_OUTRUNS_VOTES =
      new PlantedBug(
          "campaign-outruns-votes",
          SOURCE,
          "A candidate does not allow its voters the time that its own disk took.",
          List.of(consensus("ElectionWaits", "WRITES_PER_VOTE = 3;", "WRITES_PER_VOTE = 0;")),
          () -> play(false, at(0, FaultKind.SLOW_ALL_DISKS, 10, "n1")),
          "L8");

  private OperationBugs() {}

  static List<PlantedBug> all() {
    return Stream.of(
            RESTORED_GROUP_UNBOUND,
            READINESS_CHASES_COMMIT_INDEX,
            READY_BY_CAPPED_HEARTBEAT,
            FIGURE_EIGHT_TAKEN_FOR_RESTORE,
            WAITING_READS_FORGOTTEN,
            FAILED_MEMBER_PROMOTED,
            REPLAYING_MEMBER_CHOSEN,
            SLOW_LEADER_STEPS_DOWN,
            CAMPAIGN_OUTRUNS_VOTES,
            SESSION_LIMIT_AFTER_THE_LOG)
        .map(bug -> bug.among(Profile.OPERATIONS))
        .toList();
  }

  private static Fault at(long ms, FaultKind kind, long value, String node) {
    return new Fault(ms, kind, List.of(node), value);
  }

  /** Runs faults on three members and a spare node. */
  private static void play(boolean withStreams, Fault... faults) {
    SimulationResult result =
        Simulation.run(
            new SimulationPlan(
                1,
                4_000,
                3,
                Stories.options()
                    .setApplyEntriesMax(2)
                    .setApplyTimeoutMs(2_000)
                    .setReadTimeoutMs(2_000),
                new Links(500_000, 100_000, true, 0, 0, 0, 1, 0),
                Collections.nCopies(4, new Machine(1, 100_000, 1, Saving.QUICK)),
                new Load(20, 64, 0, withStreams, withStreams),
                List.of(),
                List.of(faults),
                new Ending(List.of("n1", "n2", "n3"), List.of(), List.of())));
    Stories.require(result.ok(), result.rule(), result.violation());
  }
}
