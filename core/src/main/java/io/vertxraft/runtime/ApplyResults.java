package io.vertxraft.runtime;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftException;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.apply.ReplyChecksum;
import io.vertxraft.runtime.apply.StuckEntry;
import io.vertxraft.runtime.command.EvaluationStage;
import io.vertxraft.runtime.command.LogTime;
import io.vertxraft.runtime.command.PendingProposals;
import io.vertxraft.runtime.context.ConsensusHost;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.divergence.ReplicaChecks;
import io.vertxraft.runtime.snapshot.SnapshotExecutor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Delivers the applier's results to the pending proposals, the consensus core, the snapshots and
 * the replica checks. Confined to the node's context.
 */
final class ApplyResults implements Applier.Listener {
  private final RaftCore core;
  private final ConsensusHost host;
  private final PendingProposals proposals;
  private final Applier applier;
  private final SnapshotExecutor snapshots;
  private final ReplicaChecks replicas;
  private final EvaluationStage evaluation;
  private final LogTime logTime;
  private final BiConsumer<StuckEntry, Throwable> onStuck;
  private final Runnable onDestroyed;
  private final Consumer<Throwable> onFailure;

  ApplyResults(
      MemberContext parts,
      Subsystems systems,
      PendingProposals proposals,
      BiConsumer<StuckEntry, Throwable> onStuck,
      Runnable onDestroyed) {
    this.core = parts.core();
    this.host = parts.host();
    this.proposals = proposals;
    this.applier = systems.applier();
    this.snapshots = systems.snapshots();
    this.replicas = systems.replicas();
    this.evaluation = systems.writes().evaluation();
    this.logTime = systems.writes().time();
    this.onStuck = onStuck;
    this.onDestroyed = onDestroyed;
    this.onFailure = parts.failed();
  }

  @Override
  public void replied(long index, long term, Buffer reply) {
    if (core.eligibility().isIsolated()) {
      proposals.appliedWhileIsolated(index, term, reply);
    } else {
      proposals.applied(index, term, reply);
    }
  }

  @Override
  public void refused(long index, long term, RaftException why) {
    proposals.refused(index, term, why);
  }

  @Override
  public void applied(long index) {
    // Reading the leader's log clock brings it up to the applied log time.
    long unused = logTime.nowMs();
    evaluation.applied(index);
    proposals.appliedUpTo(index);
    proposals.flush();
    host.step(raft -> raft.applied(index));
    snapshots.saveIfDue();
  }

  @Override
  public void reachedCheck(LogEntry check, ReplyChecksum replies) {
    replicas.reached(check, replies);
  }

  @Override
  public void restored(long index) {
    evaluation.restored();
    proposals.appliedUpTo(index);
    proposals.flush();
    // The state may be ahead of a corrupt log.
    host.step(raft -> raft.applied(Math.min(applier.appliedIndex(), raft.commitIndex())));
    snapshots.restored(index);
    replicas.loaded(index);
  }

  @Override
  public void destroyed() {
    onDestroyed.run();
  }

  @Override
  public void stuck(StuckEntry where, Throwable cause) {
    onStuck.accept(where, cause);
  }

  @Override
  public void failed(Throwable cause) {
    onFailure.accept(cause);
  }
}
