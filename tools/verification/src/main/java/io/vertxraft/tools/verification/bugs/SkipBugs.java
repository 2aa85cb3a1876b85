package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.tools.verification.bugs.SourceEdits.runtime;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.MessageRule;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import io.vertxraft.testkit.run.Profile;
import java.util.ArrayList;
import java.util.List;

/** Bugs of commands that the group skips because they stop every state machine. */
final class SkipBugs {
  private static final long PATIENCE_MS = 20_000;
  private static final int KEY = 0;

  private static final PlantedBug DECISION_FORGOTTEN_AT_START =
      new PlantedBug(
          "skip-forgotten-at-start",
          "classic",
          "A starting member does not scan its log for decisions to skip a command.",
          List.of(runtime("apply.EntrySkips", "termStarts.forEach(this::note);", "")),
          SkipBugs::membersStartAgainWithoutTheCommand,
          "I6");

  private static final PlantedBug SKIPPED_BEFORE_DECIDED =
      new PlantedBug(
          "skipped-before-decided",
          "classic",
          "A command is skipped as soon as the decision is in the log, even if it is"
              + " not committed.",
          List.of(
              runtime(
                  "apply.EntrySkips",
                  "last = index >= from ? Math.min(last, index - 1) : last;",
                  "last = applicableIndex;")),
          SkipBugs::theDecisionIsLost,
          "I6");

  private static final PlantedBug SNAPSHOT_BEFORE_DECISION =
      new PlantedBug(
              "snapshot-before-decision",
              "classic",
              "A snapshot is taken between a skipped command and the decision about it.",
              List.of(
                  runtime("apply.EntrySkips", "if (index <= appliedIndex) {", "if (index < 0) {")),
              SkipBugs::membersStartAgainWithoutTheCommand,
              "I6")
          .among(Profile.SNAPSHOTS);

  private SkipBugs() {}

  static List<PlantedBug> all() {
    return List.of(DECISION_FORGOTTEN_AT_START, SKIPPED_BEFORE_DECIDED, SNAPSHOT_BEFORE_DECISION);
  }

  private static Buffer command(long sequence) {
    return new SimCommand(Operation.PUT, 1, sequence, KEY, sequence, 0, 0).encode();
  }

  /** All members stand before a command that none can apply; two more follow it in their logs. */
  private static SimCluster stuck() {
    RaftOptions options =
        Stories.options()
            .setApplyEntriesMax(1)
            .setSnapshots(
                new SnapshotOptions()
                    .setEntries(1)
                    .setLogBytes(0)
                    .setIntervalMs(0)
                    .setEntriesMin(1));
    SimCluster cluster = Stories.ledByFirst(options);
    SimNode leader = cluster.node("n1");
    leader.runtime().apply(SimCommand.unreadable(1, 1));
    leader.runtime().apply(command(2));
    leader.runtime().apply(command(3));
    boolean stuck =
        cluster.runUntil(
            () -> cluster.nodes().stream().allMatch(node -> node.runtime().hasFailed()),
            PATIENCE_MS);
    Stories.require(stuck, Stories.SELF, "not every state machine has failed");
    return cluster;
  }

  private static Future<Void> skip(SimCluster cluster) {
    SimNode leader = cluster.leader();
    Future<RaftStatus> status = leader.runtime().status();
    cluster.runUntil(status::isComplete, PATIENCE_MS);
    return leader
        .runtime()
        .skipEntry(status.result().getStuckIndex(), status.result().getStuckTerm());
  }

  private static void restartAll(SimCluster cluster) {
    cluster.nodes().forEach(node -> node.machine().kill());
    cluster.bootAll();
  }

  private static void membersStartAgainWithoutTheCommand() {
    SimCluster cluster = stuck();
    Future<Void> skipped = skip(cluster);
    cluster.runUntil(skipped::isComplete, PATIENCE_MS);
    Stories.require(skipped.succeeded(), Stories.LIVENESS, "nothing is skipped");
    restartAll(cluster);
    boolean serves = cluster.runUntil(cluster::hasConverged, PATIENCE_MS);
    Stories.require(serves, Stories.LIVENESS, "the group does not serve without the command");
    cluster.finish();
  }

  /** Only the leader has the decision when it crashes, and the others continue without it. */
  private static void theDecisionIsLost() {
    SimCluster cluster = stuck();
    SimNode first = cluster.leader();
    List<MessageRule> held = new ArrayList<>();
    held.add(cluster.network().drop(AppendEntries.class).from(first.nodeId()));
    long before = first.lastIndex();
    skip(cluster);
    cluster.runUntil(() -> first.disk().lastIndex() > before, PATIENCE_MS);
    first.machine().kill();
    held.forEach(MessageRule::stop);
    cluster.runUntil(() -> cluster.leader() != null, PATIENCE_MS);
    cluster.boot(first);
    cluster.run(PATIENCE_MS);
    cluster.finish();
  }
}
