package io.vertxraft.runtime.command;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftOptions;
import io.vertxraft.StageStatus;
import io.vertxraft.consensus.Mark;
import io.vertxraft.consensus.Probe;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.ForwardReply;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * Routes commands: appends them if this member is the leader, forwards them if another member is,
 * and rejects them otherwise. A leader's commands wait in {@link GroupCommit}, and are routed again
 * before the {@link Appender} gets them. Confined to the node's context.
 */
public final class ProposalRouter {
  /** Half of the messages that a transport queues by default. */
  private static final int FORWARDED_BACKLOG_MAX = 8_192;

  private final MemberContext parts;
  private final RaftOptions options;
  private final RaftScheduler scheduler;
  private final RaftCore core;
  private final Probe probe;
  private final PendingProposals proposals;
  private final VersionGate versions;
  private final AppliedState applied;
  private final Appender appender;
  private final IntSupplier writesInFlight;
  private final GroupCommit waiting = new GroupCommit();
  private final EvaluationStage evaluation;
  private final AppendWindow window;
  private boolean stopped;

  ProposalRouter(
      MemberContext parts,
      PendingProposals proposals,
      VersionGate versions,
      AppliedState applied,
      Appender appender,
      EvaluationStage evaluation,
      AppendWindow window,
      IntSupplier writesInFlight) {
    this.applied = applied;
    this.appender = appender;
    this.versions = versions;
    this.parts = parts;
    this.options = parts.options();
    this.scheduler = parts.scheduler();
    this.core = parts.core();
    this.probe = parts.probe();
    this.proposals = proposals;
    this.writesInFlight = writesInFlight;
    this.evaluation = evaluation;
    this.window = window;
  }

  /** Returns whether this member may append entries that no caller has asked for. */
  boolean allowsBackgroundWork() {
    return !stopped && appender.acceptsCommands();
  }

  /** Rejects all further commands, which would never be applied here. */
  void stop() {
    stopped = true;
    evaluation.abandon();
  }

  /** Appends new commands if this member is the leader; otherwise forwards or rejects them. */
  public void offer(List<Proposal> batch) {
    if (!core.isLeader()) {
      // This turn may have found the next leader, and new commands must not overtake earlier ones.
      release();
    }
    List<Proposal> own = route(batch);
    evaluation.offered(own);
    if (!own.isEmpty() && core.leadership().holdsProposals()) {
      probe.reached(Mark.PROPOSALS_HELD);
    }
    waiting.add(own);
    release();
  }

  /**
   * Passes on the commands that need not wait any longer, in order. Without a leader they wait for
   * the next one.
   */
  public void release() {
    if (!core.isLeader() && core.witnesses().servingLeader() != null && waiting.size() > 0) {
      route(waiting.take());
    }
    while (core.isLeader() && !core.leadership().holdsProposals()) {
      evaluation.advance();
      List<Proposal> due =
          waiting.takeDue(writesInFlight.getAsInt(), freeBytes(), appender::mustWait);
      if (due.isEmpty()) {
        return;
      }
      // The term or other conditions may have changed while they waited.
      appender.append(route(due));
    }
  }

  /** Forwards or rejects commands, except those for this leader's log, which it returns. */
  private List<Proposal> route(List<Proposal> batch) {
    boolean serves =
        !stopped && !CurrentMembers.isRemoved(options, core) && !core.witnesses().isLocal();
    String fullWitness = core.leadership().fullWitness(scheduler.nanoTime());
    List<Proposal> own = new ArrayList<>(batch.size());
    for (Proposal proposal : batch) {
      boolean fits = proposal.fits(core.term());
      if (!serves || (proposal.lingers && !isAwaited(proposal))) {
        proposals.fail(proposal, notLeader());
      } else if (fullWitness != null && fits) {
        proposals.fail(proposal, Rejections.fullWitness(fullWitness));
      } else if (core.isLeader() && fits) {
        takeOrReject(proposal, own);
      } else if (proposal.conditions.passedOn()) {
        probe.reached(Mark.FORWARD_OUTLIVED_LEADER);
        proposals.fail(proposal, notLeader());
      } else if (!fits) {
        proposals.fail(
            proposal,
            Rejections.otherTerm(
                options.getNodeId(),
                proposal.conditions.requiredTerm(),
                core.term(),
                core.leaderId()));
      } else if ((options.isForwardToLeader() || proposal.isCheck)
          && core.witnesses().servingLeader() != null) {
        probe.reached(Mark.FORWARDED);
        forward(proposal, core.leaderId());
      } else {
        proposals.fail(proposal, notLeader());
      }
    }
    if (own.size() < batch.size()) {
      proposals.flush();
    }
    return own;
  }

  /** Returns whether a retry may still join a proposal that has timed out. */
  private boolean isAwaited(Proposal proposal) {
    return core.isLeader() && proposal.leftNanos(scheduler.nanoTime()) > 0;
  }

  /** A transfer lifts the limit for a backlog that is too long to be forwarded afterwards. */
  private long freeBytes() {
    boolean lifted =
        waiting.size() > FORWARDED_BACKLOG_MAX && core.leadership().transferTarget() != null;
    return lifted ? Long.MAX_VALUE : window.freeBytes();
  }

  private Rejected notLeader() {
    return Rejections.notLeader(parts);
  }

  private void takeOrReject(Proposal proposal, List<Proposal> own) {
    int flagsBytes = proposal.isValidated() ? EntryCodec.FLAGS_BYTES : 0;
    Rejected tooLarge =
        EntrySizeCheck.refusal(proposal.bytes + flagsBytes, parts.peers().endpoint());
    if (tooLarge != null) {
      proposals.fail(proposal, tooLarge);
    } else if (core.eligibility().isDiskLow()) {
      proposals.fail(
          proposal,
          new Rejected(
              Rejected.Reason.STORAGE_FULL,
              Rejections.shortage(parts.storage().room(), core.nodeId()),
              null));
    } else if (core.eligibility().isIsolated()
        && !proposal.isCheck
        && !core.leadership().holdsProposals()) {
      proposals.fail(proposal, Rejections.isolated(core));
    } else if (proposal.watched || proposals.admit(proposal, applied)) {
      // A watched one was admitted before it waited. Watch a new one before the core's step, so
      // that it is failed with all others if the step fails.
      proposals.watch(proposal);
      own.add(proposal);
    }
  }

  /** Appends the leader's own entries, and releases the commands that need not wait any longer. */
  void turnEnded() {
    window.freeUpTo(core.commitIndex());
    waiting.dropExpired(proposals.inFlight());
    if (!stopped) {
      appender.turnEnded();
    }
    release();
  }

  /** Fails the uncommitted commands. Those not yet appended wait for the next leader. */
  public void leadershipLost() {
    proposals.leadershipLost(core.commitIndex(), core.leaderId());
    window.freeUpTo(Long.MAX_VALUE);
    evaluation.abandon();
  }

  /** Returns the status of the commands that are accepted but neither appended nor forwarded. */
  public StageStatus describe() {
    return proposals.describe(waiting.all());
  }

  /** See {@link ForwardRequest#callTimeoutMs}. */
  private long callTimeoutMs(Proposal proposal) {
    long leftMs = Math.max(1, NANOSECONDS.toMillis(proposal.leftNanos(scheduler.nanoTime())));
    if (proposal.id == null) {
      // No forwarded call is awaited for longer.
      return Math.min(leftMs, options.getApplyTimeoutMs());
    }
    return proposal.isResumable() ? leftMs : 0;
  }

  private void forward(Proposal proposal, String leader) {
    proposals.forwarded(proposal);
    EntryType type = proposal.isCheck ? EntryType.ENVELOPE : proposal.type();
    long term = core.term();
    long callMs = callTimeoutMs(proposal);
    boolean overflows = proposal.conditions.call().overflows();
    byte[] command = proposal.takeCommand();
    parts
        .peers()
        .forward(
            leader,
            id -> new ForwardRequest(id, term, type, command, callMs, overflows),
            (reply, lost) -> {
              if (lost != null) {
                proposals.fail(proposal, lost);
              } else if (reply.outcome() == ForwardReply.Outcome.APPLIED) {
                proposal.stages.takeFrom(reply.message());
                proposals.succeed(proposal, Buffer.buffer(reply.reply()));
              } else {
                RaftException failure =
                    versions.explained(
                        ForwardReplies.failureOf(leader, reply), proposal.requiredVersion, leader);
                proposals.fail(
                    proposal, Rejections.inTerm(proposal.conditions.requiredTerm(), failure));
              }
              proposals.flush();
            });
  }
}
