package io.vertxraft.runtime.command;

import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftStatus;
import io.vertxraft.impl.state.EvaluatingState;
import io.vertxraft.runtime.context.MemberContext;
import java.util.function.IntSupplier;

/**
 * A member's write subsystem: builds the stages between {@link PendingProposals} and the leader's
 * log. Confined to the node's context.
 */
public final class WriteSubsystem {
  private final MemberContext parts;
  private final PendingProposals proposals;
  private final LogTime time;
  private final VersionGate versions;
  private final UpgradeFinalizer finalizer;
  private final EvaluationStage evaluation;
  private final ProposalRouter router;

  /** Creates the stages; {@code writesInFlight} supplies the number of log writes in flight. */
  public WriteSubsystem(
      MemberContext parts,
      PendingProposals proposals,
      AppliedState applied,
      AppendPolicy.Copy copy,
      IntSupplier writesInFlight) {
    EvaluatingState evaluating = parts.features().evaluating();
    AppendWindow window = new AppendWindow(parts.options());
    this.parts = parts;
    this.proposals = proposals;
    this.time = new LogTime(parts, applied);
    this.versions = new VersionGate(parts, applied, time::nowMs, evaluating::evaluatesAt);
    this.finalizer = new UpgradeFinalizer(parts, versions, applied);
    AppendPolicy policy = new AppendPolicy(parts, applied, time, copy);
    Evaluations.Links links =
        new Evaluations.Links(window, this::release, this::allowsBackgroundWork);
    this.evaluation =
        evaluating.evaluatesAt(parts.stateMachine().applicationVersion())
            ? new Evaluations(parts, applied, proposals, time, links)
            : EvaluationStage.NONE;
    Appender appender = new Appender(parts, proposals, versions, policy, time, evaluation, window);
    this.router =
        new ProposalRouter(
            parts, proposals, versions, applied, appender, evaluation, window, writesInFlight);
    parts.alarms().watch(this::checkBacklog);
  }

  public ProposalRouter router() {
    return router;
  }

  public EvaluationStage evaluation() {
    return evaluation;
  }

  public LogTime time() {
    return time;
  }

  public VersionGate versions() {
    return versions;
  }

  public UpgradeFinalizer finalizer() {
    return finalizer;
  }

  private void release() {
    router.release();
  }

  private boolean allowsBackgroundWork() {
    return router.allowsBackgroundWork();
  }

  /** Call once the transport is bound. */
  public void start() {
    EntrySizeCheck.compare(parts.options(), parts.peers().endpoint());
  }

  /** Appends the leader's own entries, and releases the commands that need not wait any longer. */
  public void turnEnded() {
    router.turnEnded();
    finalizer.turnEnded();
  }

  /** Returns whether no write needs this member's timers. */
  public boolean isIdle() {
    return finalizer.isIdle() && evaluation.isIdle() && proposals.inFlight() == 0;
  }

  /** Rejects all further commands, because the member or its state machine has ended. */
  public void stop() {
    time.stop();
    router.stop();
    finalizer.stop();
  }

  private BacklogReport checkBacklog() {
    BacklogReport backlog = proposals.backlog();
    String text = backlog == null ? null : backlog.alarm();
    parts.alarms().report(RaftAlarm.BACKLOG, text, "the backlog is gone");
    return backlog;
  }

  /** Adds the log time and the backlog to a status. */
  public void describe(RaftStatus target) {
    time.describe(target);
    BacklogReport backlog = checkBacklog();
    if (backlog != null) {
      target.setBacklog(backlog.work()).setStalled(backlog.isStalled());
    }
  }
}
