package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.tools.verification.bugs.MembershipBugs.CHANGES;
import static io.vertxraft.tools.verification.bugs.MembershipBugs.T;
import static io.vertxraft.tools.verification.bugs.MembershipBugs.ask;
import static io.vertxraft.tools.verification.bugs.MembershipBugs.begun;
import static io.vertxraft.tools.verification.bugs.MembershipBugs.change;
import static io.vertxraft.tools.verification.bugs.MembershipBugs.member;
import static io.vertxraft.tools.verification.bugs.MembershipBugs.until;
import static io.vertxraft.tools.verification.bugs.SourceEdits.consensus;
import static io.vertxraft.tools.verification.bugs.Stories.write;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.MembershipChange;
import io.vertxraft.MembershipReport;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Bugs that make a membership change hang, stop writes or report a false outcome. */
final class ChangeOutcomeBugs {
  private static final String SOURCE = "an earlier version";

  private static final PlantedBug DISTANT_MEMBER_NEVER_PROMOTED =
      new PlantedBug(
          "distant-member-never-promoted",
          SOURCE,
          "A new member must hold the commit index, which a distant one never does under load.",
          List.of(
              consensus(
                  "Progress",
                  "|| (rounds.hasCompletedOne() && rounds.nanos(now) <= timeoutNanos)",
                  "")),
          ChangeOutcomeBugs::aDistantMemberIsAddedUnderLoad,
          Stories.LIVENESS);

  private static final PlantedBug FULL_MEMBER_AWAITED_FOREVER =
      new PlantedBug(
          "leaving-full-member-awaited-forever",
          SOURCE,
          "A change waits forever for a removed member that answers but stores no entries.",
          List.of(consensus("MembershipSteps", "overdue || ", "")),
          ChangeOutcomeBugs::aMemberWithAFullDiskIsReplaced,
          Stories.LIVENESS);

  private static final PlantedBug CHANGE_STOPS_WRITES =
      new PlantedBug(
          "change-accepted-although-writes-stop",
          SOURCE,
          "A voter that answers heartbeats counts for the future quorum even if it stores nothing.",
          List.of(
              consensus(
                  "MembershipPlan",
                  "view.hindrance(member.id()) != null",
                  "!view.answers(member.id())"),
              consensus(
                  "MembershipSteps",
                  "return view.replicates(member.id());",
                  "return view.answers(member.id());")),
          ChangeOutcomeBugs::theOnlyHealthyFollowerIsRemoved,
          Stories.LIVENESS);

  private static final PlantedBug LEARNER_REMOVED_EARLY =
      new PlantedBug(
          "learner-removed-before-its-replacement",
          SOURCE,
          "A learner is removed while the change can still be withdrawn.",
          List.of(
              new SourceEdit(
                  "io.vertxraft.protocol.MembershipEntry",
                  "member.isLeaving() && !isPending() && !isJoint()",
                  "member.isLeaving()")),
          ChangeOutcomeBugs::aLearnerIsReplacedByANodeThatNeverStarts,
          CHANGES);

  private static final PlantedBug UNKNOWN_ID_ACCEPTED =
      new PlantedBug(
          "unknown-id-accepted",
          SOURCE,
          "Replacing a mistyped id adds the new member, removes nobody and reports success.",
          List.of(consensus("MembershipPlan", "if (!unknown.isEmpty()) {", "if (false) {")),
          ChangeOutcomeBugs::aMistypedIdIsReplaced,
          CHANGES);

  private static final PlantedBug REMOVED_NODE_FORWARDS =
      new PlantedBug(
          "removed-node-forwards",
          SOURCE,
          "A removed node forwards commands while it remembers a leader.",
          List.of(
              SourceEdits.runtime(
                  "command.ProposalRouter",
                  "!stopped && !CurrentMembers.isRemoved(options, core)",
                  "!stopped")),
          ChangeOutcomeBugs::aRemovedNodeIsGivenACommand,
          CHANGES);

  private ChangeOutcomeBugs() {}

  static List<PlantedBug> all() {
    return List.of(
        DISTANT_MEMBER_NEVER_PROMOTED,
        FULL_MEMBER_AWAITED_FOREVER,
        CHANGE_STOPS_WRITES,
        LEARNER_REMOVED_EARLY,
        UNKNOWN_ID_ACCEPTED,
        REMOVED_NODE_FORWARDS);
  }

  private static Future<Buffer> put(SimNode node, long sequence) {
    return node.runtime()
        .apply(new SimCommand(Operation.PUT, 2, sequence, 0, sequence, 0, 0).encode());
  }

  private static void aDistantMemberIsAddedUnderLoad() {
    SimCluster cluster = begun(4);
    cluster.network().link("n1", "n4").ordered(true).delay(TimeUnit.MILLISECONDS.toNanos(T / 8));
    cluster.network().link("n4", "n1").ordered(true).delay(TimeUnit.MILLISECONDS.toNanos(T / 8));
    Future<MembershipReport> added = ask(cluster, new MembershipChange().add(member(4)));
    for (int i = 1; i <= 400 && !added.isComplete(); i++) {
      Future<Buffer> unused = put(cluster.node("n1"), i);
      cluster.run(T / 20);
    }
    Stories.require(added.succeeded(), Stories.LIVENESS, "n4 is not added while writes continue");
    cluster.finish();
  }

  private static void aMemberWithAFullDiskIsReplaced() {
    SimCluster cluster = begun(4);
    cluster.node("n3").machine().disk().runLow();
    write(cluster, 3);
    Future<MembershipReport> replaced =
        ask(cluster, new MembershipChange().replace("n3", member(4)));
    cluster.runUntil(replaced::isComplete, 20 * T);
    Stories.require(replaced.succeeded(), Stories.LIVENESS, "n3 is not replaced");
    cluster.finish();
  }

  private static void theOnlyHealthyFollowerIsRemoved() {
    SimCluster cluster = begun();
    cluster.node("n3").machine().disk().runLow();
    cluster.run(T);
    Future<MembershipReport> unused = ask(cluster, new MembershipChange().remove("n2"));
    cluster.run(2 * T);
    Future<Buffer> put = put(cluster.node("n1"), 1);
    cluster.run(2 * T);
    Stories.require(put.succeeded(), Stories.LIVENESS, "the change has stopped writes");
    cluster.finish();
  }

  private static void aLearnerIsReplacedByANodeThatNeverStarts() {
    SimCluster cluster = begun(4);
    change(cluster, new MembershipChange().addLearner(member(4)));
    change(
        cluster,
        new MembershipChange().remove("n4").addLearner(member(5)).setSilenceLimitMs(5 * T));
    Stories.require(
        cluster.leader().configuration().learners().contains("n4"),
        CHANGES,
        "n4 was removed although n5 never started");
    cluster.finish();
  }

  private static void aMistypedIdIsReplaced() {
    SimCluster cluster = begun(4);
    Future<MembershipReport> replaced =
        ask(cluster, new MembershipChange().replace("n33", member(4)));
    until(cluster, replaced::isComplete, "the change does not end");
    Stories.require(replaced.failed(), CHANGES, "n33 is reported as replaced, but is no member");
    cluster.finish();
  }

  private static void aRemovedNodeIsGivenACommand() {
    SimCluster cluster = begun();
    change(cluster, new MembershipChange().remove("n3"));
    Future<Buffer> put = put(cluster.node("n3"), 1);
    cluster.run(T / 2);
    Stories.require(
        put.failed() && put.cause().getMessage().startsWith("n3 was removed"),
        CHANGES,
        "n3 has been removed, and forwards a command");
    cluster.finish();
  }
}
