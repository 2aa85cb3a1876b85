package io.vertxraft.runtime;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftException;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.apply.ReplyChecksum;
import io.vertxraft.runtime.apply.StuckEntry;
import io.vertxraft.runtime.command.PendingProposals;
import io.vertxraft.runtime.context.MemberContext;
import java.util.function.BiConsumer;

/**
 * Delivers the applier's results to the pending proposals, the consensus core, the snapshots and
 * the replica checks. Confined to the node's context.
 */
final class ApplyResults implements Applier.Listener {
  private final MemberContext parts;
  private final Subsystems systems;
  private final RaftCore core;
  private final PendingProposals proposals;
  private final BiConsumer<StuckEntry, Throwable> onStuck;
  private final Runnable onDestroyed;

  ApplyResults(
      MemberContext parts,
      Subsystems systems,
      PendingProposals proposals,
      BiConsumer<StuckEntry, Throwable> onStuck,
      Runnable onDestroyed) {
    this.parts = parts;
    this.systems = systems;
    this.core = parts.core();
    this.proposals = proposals;
    this.onStuck = onStuck;
    this.onDestroyed = onDestroyed;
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
    long unused = systems.writes().time().nowMs();
    systems.writes().evaluation().applied(index);
    proposals.appliedUpTo(index);
    proposals.flush();
    parts.host().step(raft -> raft.applied(index));
    systems.snapshots().saveIfDue();
  }

  @Override
  public void reachedCheck(LogEntry check, ReplyChecksum replies) {
    systems.replicas().reached(check, replies);
  }

  @Override
  public void restored(long index) {
    systems.writes().evaluation().restored();
    proposals.appliedUpTo(index);
    proposals.flush();
    // The state may be ahead of a corrupt log.
    Applier applier = systems.applier();
    parts.host().step(raft -> raft.applied(Math.min(applier.appliedIndex(), raft.commitIndex())));
    systems.snapshots().restored(index);
    systems.replicas().loaded(index);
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
    parts.failed().accept(cause);
  }
}
