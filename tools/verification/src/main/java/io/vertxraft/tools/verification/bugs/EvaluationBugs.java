package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.tools.verification.bugs.SourceEdits.runtime;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import io.vertxraft.testkit.run.Profile;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Bugs of leader evaluation: effects or replies come from a state that the group never had. */
final class EvaluationBugs {
  private static final String RULE = "I35";
  private static final long PATIENCE_MS = 10_000;
  private static final int COUNTER = 2;

  private static final PlantedBug BASE_NOT_COMPARED =
      new PlantedBug(
          "base-not-compared",
          "classic",
          "An evaluated entry takes effect although the entry whose result it has read did not.",
          List.of(
              runtime(
                  "apply.SessionTable",
                  "envelope.base() != lastEvaluatedIndex",
                  "envelope.base() == Envelope.NO_BASE")),
          EvaluationBugs::aSessionExpiresWithinAChain,
          RULE);

  private static final PlantedBug REFUSAL_BEFORE_COMMIT =
      new PlantedBug(
          "refusal-before-commit",
          "classic",
          "A leader answers a refusal as soon as it has evaluated it, because it changes nothing.",
          List.of(
              runtime(
                  "command.Evaluations",
                  "taken.add(next.proposal);",
                  // The offsets are those of a refusal of the simulator's state machine.
                  """
                  taken.add(next.proposal);
                  if (effects != null && !next.command.several() && effects[Envelope.BODY_AT] == 1) {
                    var all = io.vertx.core.buffer.Buffer.buffer(effects);
                    var reply = all.getBuffer(Envelope.BODY_AT + 29, effects.length);
                    proposals.succeed(next.proposal, reply.setLong(0, first + entries.size()));
                    proposals.flush();
                  }
                  """)),
          EvaluationBugs::aPartitionedLeaderRefuses,
          RULE);

  private static final PlantedBug FORK_SURVIVES_TERM =
      new PlantedBug(
          "fork-survives-term",
          "classic",
          "A member that leads again takes a new base, but keeps the fork of its earlier term.",
          List.of(
              runtime("command.Evaluations", "private long term;", "private long term, forkTerm;"),
              runtime(
                  "command.Evaluations",
                  "parts.stateMachineContext().call(() -> run(started, restarts, records));",
                  """
                  boolean forks = restarts && (forkTerm == 0 || forkTerm == term);
                  forkTerm = term;
                  parts.stateMachineContext().call(() -> run(started, forks, records));
                  """)),
          EvaluationBugs::aLeaderLosesItsEntriesAndLeadsAgain,
          RULE);

  private EvaluationBugs() {}

  static List<PlantedBug> all() {
    return Stream.of(BASE_NOT_COMPARED, REFUSAL_BEFORE_COMMIT, FORK_SURVIVES_TERM)
        .map(bug -> bug.among(Profile.EVALUATIONS))
        .toList();
  }

  private static SimCluster cluster() {
    SimCluster cluster = Stories.watched(Stories.options()).evaluateFrom(0);
    cluster.bootAll();
    Stories.letLead(cluster, "n1");
    return cluster;
  }

  private static Buffer add(long sequence) {
    return new SimCommand(Operation.ADD, 1, sequence, COUNTER, 5, 0, 0).encode();
  }

  private static void finish(SimCluster cluster, Future<?> last) {
    cluster.runUntil(() -> last.isComplete() && cluster.hasConverged(), PATIENCE_MS);
    cluster.finish();
  }

  private static void aSessionExpiresWithinAChain() {
    SimCluster cluster = cluster();
    SimNode leader = cluster.node("n1");
    Future<ClientReply> opened = leader.runtime().serve(ClientRequest.openSession(100, 0));
    cluster.run(1_000);
    long session = opened.result().body().getLong(0);
    leader.runtime().serve(ClientRequest.commands(false, session, 1, 1, 0, add(1)));
    finish(cluster, leader.runtime().apply(add(2)));
  }

  private static void aPartitionedLeaderRefuses() {
    SimCluster cluster = cluster();
    cluster.clients().send("n1", 300);
    cluster.run(1_000);
    cluster.network().partition(Set.of("n1"));
    cluster.clients().send("n1", 300);
    cluster.run(1_000);
    cluster.finish();
  }

  private static void aLeaderLosesItsEntriesAndLeadsAgain() {
    SimCluster cluster = cluster();
    SimNode first = cluster.node("n1");
    cluster.network().partition(Set.of("n1"));
    first.runtime().apply(add(1));
    cluster.run(2_000);
    cluster.network().healAll();
    cluster.runUntil(cluster::hasConverged, PATIENCE_MS);
    cluster.leader().runtime().transferLeadership("n1");
    cluster.runUntil(() -> first.isLeader() && cluster.hasConverged(), PATIENCE_MS);
    finish(cluster, first.runtime().apply(add(2)));
  }
}
