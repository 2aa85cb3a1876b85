package io.vertxraft.runtime.command;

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
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.ForwardReply;
import io.vertxraft.runtime.context.ConsensusHost;
import io.vertxraft.runtime.context.CurrentMembers;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.PeerCalls;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * Routes commands: appends them if this member is the leader, forwards them if another member is,
 * and rejects them otherwise. Confined to the node's context.
 */
public final class ProposalRouter {
  /** Checks session commands against the replicated state. */
  public interface Admission {
    /** Returns whether an envelope may be appended now. If so, the caller must append it. */
    boolean admits(byte[] entry);
  }

  /** Half of the messages that a transport queues by default. */
  private static final int FORWARDED_BACKLOG_MAX = 8_192;

  private final RaftOptions options;
  private final RaftCore core;
  private final ConsensusHost host;
  private final GroupStorage storage;
  private final Probe probe;
  private final PendingProposals proposals;
  private final Admission admission;
  private final VersionGate versions;
  private final AppendPolicy policy;
  private final LogTime time;
  private final IntSupplier writesInFlight;
  private final GroupCommit groupCommit = new GroupCommit();
  private final AppendWindow window;
  private Transport.Endpoint endpoint;
  private PeerCalls peerCalls;
  private boolean stopped;

  /** Commands that wait for a leadership change, an application version or the policy. */
  private List<Proposal> held = new ArrayList<>();

  /** The application version that the held commands wait for, or 0. */
  private int awaitedVersion;

  /** The kind of the first held entry if the policy cannot decide on it yet, or null. */
  private Envelope.Kind undecided;

  /**
   * Creates a router, which must be {@linkplain #start started} before use.
   *
   * @param writesInFlight supplies the number of log writes in flight
   */
  public ProposalRouter(
      MemberContext parts,
      PendingProposals proposals,
      Admission admission,
      VersionGate versions,
      AppendPolicy policy,
      LogTime time,
      IntSupplier writesInFlight) {
    this.policy = policy;
    this.time = time;
    this.versions = versions;
    this.options = parts.options();
    this.core = parts.core();
    this.host = parts.host();
    this.storage = parts.storage();
    this.probe = parts.probe();
    this.proposals = proposals;
    this.admission = admission;
    this.writesInFlight = writesInFlight;
    this.window = new AppendWindow(options);
  }

  /** Sets the transport endpoint; call before the first command. */
  public void start(Transport.Endpoint newEndpoint, PeerCalls newPeerCalls) {
    endpoint = newEndpoint;
    peerCalls = newPeerCalls;
    EntrySizeCheck.compare(options, endpoint);
  }

  /** Rejects all further commands, which the failed state machine would never apply. */
  public void stop() {
    stopped = true;
    time.stop();
  }

  /** Appends new commands if this member is the leader; otherwise forwards or rejects them. */
  public void offer(List<Proposal> batch) {
    if (hasOverdue()) {
      held.addAll(groupCommit.take());
      leaderKnown();
    }
    route(batch);
  }

  /**
   * Returns whether this turn has ended the wait of earlier commands. They would be released only
   * at its end, and new ones must not overtake them.
   */
  private boolean hasOverdue() {
    if (!core.isLeader()) {
      return core.leaderId() != null && held.size() + groupCommit.size() > 0;
    }
    return !held.isEmpty()
        && awaitedVersion == 0
        && undecided == null
        && !core.leadership().holdsProposals();
  }

  private void route(List<Proposal> batch) {
    if (stopped || CurrentMembers.isRemoved(options, core)) {
      batch.forEach(late -> proposals.fail(late, notLeader()));
      proposals.flush();
      return;
    }
    List<Proposal> mine = new ArrayList<>(batch.size());
    for (Proposal proposal : batch) {
      boolean fits = proposal.fits(core.term());
      if (core.isLeader() && fits) {
        takeOrHold(proposal, mine);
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
      } else if ((options.isForwardToLeader() || proposal.isCheck) && core.leaderId() != null) {
        probe.reached(Mark.FORWARDED);
        forward(proposal, core.leaderId());
      } else {
        proposals.fail(proposal, notLeader());
      }
    }
    proposals.flush();
    groupCommit.add(mine);
    // If leadership was lost in this turn, they are held and routed again at its end.
    while (core.isLeader() && isAppendDue()) {
      append(groupCommit.take(freeBytes()));
    }
  }

  /** A transfer lifts the limit for a backlog that is too long to be forwarded afterwards. */
  private long freeBytes() {
    boolean lifted =
        groupCommit.size() > FORWARDED_BACKLOG_MAX && core.leadership().transferTarget() != null;
    return lifted ? Long.MAX_VALUE : window.freeBytes();
  }

  private boolean isAppendDue() {
    return groupCommit.isDue(writesInFlight.getAsInt(), freeBytes());
  }

  private Rejected notLeader() {
    return Rejections.notLeader(options, core);
  }

  private void takeOrHold(Proposal proposal, List<Proposal> mine) {
    int flagsBytes = isValidated(proposal) ? EntryCodec.FLAGS_BYTES : 0;
    Rejected tooLarge = EntrySizeCheck.refusal(proposal.bytes + flagsBytes, endpoint);
    if (tooLarge != null) {
      proposals.fail(proposal, tooLarge);
    } else if (core.eligibility().isShortOfRoom()) {
      proposals.fail(
          proposal, new Rejected(Rejected.Reason.STORAGE_FULL, storage.room().reason(), null));
    } else if (core.leadership().holdsProposals()) {
      probe.reached(Mark.PROPOSALS_HELD);
      proposals.watch(proposal);
      // Preserve the submission order.
      held.addAll(groupCommit.take());
      held.add(proposal);
    } else if (core.eligibility().isIsolated() && !proposal.isCheck) {
      proposals.fail(proposal, Rejections.isolated(core));
    } else if (!proposal.isCheck && (undecided != null || policy.isUndecided(proposal.kind()))) {
      undecided = undecided == null ? proposal.kind() : undecided;
      hold(proposal, mine);
    } else if (awaitedVersion > 0 || !versions.admits(proposal.requiredVersion)) {
      holdOrReject(proposal, mine);
    } else {
      // Watch it before the core's step, so that it is failed with all others if the step fails.
      proposals.watch(proposal);
      mine.add(proposal);
    }
  }

  private static boolean isValidated(Proposal proposal) {
    return proposal.requiredVersion != CommandValidation.UNVALIDATED;
  }

  /** Commands keep their order, so those around one that waits for a version wait with it. */
  private void holdOrReject(Proposal proposal, List<Proposal> mine) {
    if (awaitedVersion == 0 && !versions.isUndecided(proposal.requiredVersion)) {
      proposals.fail(proposal, versions.rejection(proposal.requiredVersion));
      return;
    }
    awaitedVersion = awaitedVersion == 0 ? proposal.requiredVersion : awaitedVersion;
    hold(proposal, mine);
  }

  private void hold(Proposal proposal, List<Proposal> mine) {
    proposals.watch(proposal);
    held.addAll(groupCommit.take());
    held.addAll(mine);
    mine.clear();
    held.add(proposal);
  }

  /** Appends the leader's own entries, and releases the commands that need not wait any longer. */
  public void turnEnded() {
    window.freeUpTo(core.commitIndex());
    if (groupCommit.refreshBacklog(proposals.inFlight())) {
      written();
    }
    if (stopped) {
      return;
    }
    versions.raiseIfSupported();
    time.turnEnded();
    if (!held.isEmpty() && held.get(0).isDone()) {
      held.removeIf(Proposal::isDone);
    }
    if (core.isLeader()
        && (isVersionDecided() || (undecided != null && !policy.isUndecided(undecided)))) {
      leaderKnown();
    }
  }

  private boolean isVersionDecided() {
    return awaitedVersion > 0
        && (versions.admits(awaitedVersion) || !versions.isUndecided(awaitedVersion));
  }

  /** Routes the commands that were waiting for a log write to complete, or for the window. */
  public void written() {
    if (isAppendDue()) {
      // Route them again, because the role or other conditions may have changed.
      route(groupCommit.take());
    }
  }

  /** Fails the uncommitted commands, and holds those not yet appended for the next leader. */
  public void leadershipLost() {
    proposals.leadershipLost(core.commitIndex(), core.leaderId());
    window.freeUpTo(Long.MAX_VALUE);
    held.addAll(groupCommit.take());
  }

  /** Routes the held commands, now that the leader is known. */
  public void leaderKnown() {
    awaitedVersion = 0;
    undecided = null;
    if (!held.isEmpty()) {
      List<Proposal> batch = held;
      held = new ArrayList<>();
      batch.removeIf(Proposal::isDone);
      route(batch);
    }
  }

  /** Returns whether no command is held. */
  public boolean isIdle() {
    return held.isEmpty();
  }

  /** Returns the status of the commands that are accepted but neither appended nor forwarded. */
  public StageStatus describe() {
    return proposals.describe(groupCommit.with(held));
  }

  private void append(List<Proposal> batch) {
    List<byte[]> commands = new ArrayList<>(batch.size());
    List<Proposal> taken = new ArrayList<>(batch.size());
    long timeMs = time.nowMs();
    for (Proposal proposal : batch) {
      byte[] entry = proposal.takeEncoded();
      Rejected refusal = policy.refusal(entry, core.log().lastIndex() + taken.size() + 1);
      if (refusal != null) {
        proposals.fail(proposal, refusal);
        continue;
      }
      if (EntryCodec.typeOf(entry) == EntryType.ENVELOPE) {
        if (!admission.admits(entry)) {
          proposals.fail(proposal, Rejections.outOfOrder());
          continue;
        }
        Envelope.stamp(entry, timeMs);
      }
      commands.add(isValidated(proposal) ? EntryCodec.markValidated(entry) : entry);
      taken.add(proposal);
    }
    if (taken.size() < batch.size()) {
      proposals.flush();
    }
    if (!taken.isEmpty()) {
      host.step(raft -> proposals.appended(taken, raft.propose(commands), raft.term()));
      window.appended(taken);
    }
  }

  private void forward(Proposal proposal, String leader) {
    proposals.watch(proposal);
    EntryType type = proposal.isCheck ? EntryType.ENVELOPE : proposal.type();
    peerCalls.forward(
        leader,
        core.term(),
        type,
        proposal.takeCommand(),
        (reply, lost) -> {
          if (lost != null) {
            proposals.fail(proposal, lost);
          } else if (reply.outcome() == ForwardReply.Outcome.APPLIED) {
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
