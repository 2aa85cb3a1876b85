package io.vertxraft.runtime;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftStatus;
import io.vertxraft.consensus.Effects;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.consensus.RoleKind;
import io.vertxraft.impl.event.EventCodes;
import io.vertxraft.protocol.VoteReply;
import io.vertxraft.runtime.admin.TransferCalls;
import io.vertxraft.runtime.command.ProposalRouter;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.events.MemberEvents;
import io.vertxraft.runtime.events.StatusBuilder;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.spi.RaftScheduler;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Dispatches the consensus core's notices, such as a new role or leader, to the affected
 * components, and publishes them as events. Confined to the node's context.
 */
final class MemberNotices {
  /** A randomized election timeout lasts up to two, and then the election needs its time. */
  private static final int CHANGE_TIMEOUTS = 3;

  private final MemberContext parts;
  private final Subsystems systems;
  private final RaftCore core;
  private final RaftScheduler scheduler;
  private final MemberEvents events;
  private final ProposalRouter router;
  private final TransferCalls transfers;
  private final Readiness readiness;

  /** The other members whose votes this member has received as a candidate in one term. */
  private final Set<String> votes = new TreeSet<>();

  private long votesTerm;
  private long votedTerm;
  private String votedFor;
  private long roleSince;
  private boolean hasLostLeader;
  private long leaderLostAt;
  private String roleCause;
  private RoleKind role = RoleKind.FOLLOWER;
  private volatile String leaderId;

  MemberNotices(MemberContext parts, Subsystems systems, Readiness readiness) {
    this.parts = parts;
    this.systems = systems;
    this.core = parts.core();
    this.scheduler = parts.scheduler();
    this.events = parts.events();
    this.router = systems.writes().router();
    this.transfers = systems.admin().transfers();
    this.readiness = readiness;
    this.votedTerm = core.term();
    this.votedFor = core.votedFor();
    this.roleSince = scheduler.nanoTime();
  }

  /** Returns the leader's id, or null if it is unknown; may be called on any thread. */
  String leaderId() {
    return leaderId;
  }

  /** Adds the consensus core's state, and how it came about, to a status. */
  void describe(RaftStatus target, long now) {
    StatusBuilder.addCore(target, core, roleSince, now);
    target.setRoleCause(roleCause).setLeaderChanging(isLeaderChanging(now));
  }

  /** See {@link io.vertxraft.RaftStatus#isLeaderChanging()}. */
  private boolean isLeaderChanging(long now) {
    long changeNanosMax = CHANGE_TIMEOUTS * parts.electionTimeoutNanos();
    // The core may have lost its leader in this turn, before the notice.
    return (leaderId != null && !leaderId.equals(core.leaderId()))
        || (hasLostLeader && now - leaderLostAt < changeNanosMax);
  }

  /** Records a vote before the consensus core counts it. Votes after the win are ignored. */
  void voteReceived(String from, VoteReply reply) {
    if (reply.granted() && reply.term() == core.term() && core.roleKind() == RoleKind.CANDIDATE) {
      if (votesTerm != reply.term()) {
        votes.clear();
        votesTerm = reply.term();
      }
      votes.add(from);
    }
  }

  private List<String> votes(long term) {
    return term == votesTerm ? List.copyOf(votes) : List.of();
  }

  void note(Effects.Notice notice) {
    if (notice instanceof Effects.RoleChanged changed) {
      roleSince = scheduler.nanoTime();
      systems.writes().time().roleChanged();
      roleCause = changed.cause();
      RaftEvent event = events.event(RaftEventType.ROLE_CHANGED, null, changed.cause());
      if (changed.role() == RoleKind.CANDIDATE) {
        // Only an election that the previous leader initiates skips the pre-vote.
        event.setDetails(EventCodes.election(role == RoleKind.FOLLOWER));
      } else if (changed.role() == RoleKind.LEADER) {
        event.setDetails(EventCodes.victory(votes(changed.term())));
      }
      role = changed.role();
      events.publish(event.setTerm(changed.term()).setRole(StatusBuilder.role(changed.role())));
    } else if (notice instanceof Effects.LeadershipLost) {
      // Fail the affected commands before any subscriber learns that leadership is lost.
      systems.health().leadershipLost();
      router.leadershipLost();
    } else if (notice instanceof Effects.LeaderChanged changed) {
      leaderChanged(changed.leaderId());
    } else if (notice instanceof Effects.ProgressChanged changed) {
      events.publish(
          RaftEventType.FOLLOWER_CHANGED, changed.peer(), changed.state() + ": " + changed.cause());
    } else if (notice instanceof Effects.TransferEnded ended) {
      events.publish(RaftEventType.TRANSFER_ENDED, ended.target(), ended.cause());
      transfers.ended(ended.cause());
      router.release();
    } else if (notice instanceof Effects.DamageFound found) {
      events.publish(
          RaftEventType.DAMAGE_FOUND,
          found.peer(),
          found.peer()
              + " has lost log entries and does not count towards the quorum until they are restored");
    } else if (notice instanceof Effects.Healed healed) {
      events.publish(
          RaftEventType.DAMAGE_HEALED,
          null,
          "the lost entries are restored, up to index " + healed.index());
      parts.storage().healed().onFailure(parts::storageFailed);
    } else if (notice instanceof Effects.StateAhead ahead) {
      // Deferred, because a turn is not reentrant.
      scheduler.execute(() -> parts.storageFailed(foreignState(ahead)));
    }
  }

  private static IllegalStateException foreignState(Effects.StateAhead ahead) {
    return new IllegalStateException(
        format(
            "the state machine has durably applied up to index %d, but the group has committed only"
                + " %d: its database belongs to another group, or to this one before a restore;"
                + " move the database away, and restart this member with an empty one",
            ahead.stateIndex(), ahead.commitIndex()));
  }

  private void leaderChanged(String newLeaderId) {
    String before = leaderId;
    leaderId = newLeaderId;
    if (before != null) {
      hasLostLeader = true;
      leaderLostAt = scheduler.nanoTime();
    }
    parts.peers().leaderChanged(newLeaderId);
    if (newLeaderId == null) {
      events.publish(systems.health().leaderLost(before));
    } else {
      events.publish(RaftEventType.LEADER_CHANGED, null, newLeaderId + " leads");
      systems.health().leaderKnown();
    }
    transfers.leaderChanged(newLeaderId);
    if (newLeaderId != null) {
      router.release();
    }
  }

  /** Publishes votes and the readiness of the leader and of this member, at the end of a turn. */
  void turnEnded() {
    String vote = core.votedFor();
    if (vote != null && (core.term() != votedTerm || !vote.equals(votedFor))) {
      events.publish(RaftEventType.VOTED, vote, "voted for " + vote);
    }
    votedTerm = core.term();
    votedFor = vote;
    if (core.becameReady()) {
      events.publish(RaftEventType.LEADER_READY, null, "first entry of the term is applied");
    }
    boolean isUsable =
        systems.applier().isRecovered()
            && systems.serves()
            && (core.isLeader() ? core.isReady() : core.witnesses().servingLeader() != null)
            && !CurrentMembers.isRemoved(parts.options(), core);
    boolean leads = isUsable && core.isLeader() && !systems.identity().copy().awaitsOperator();
    readiness.leads(leads ? core.term() : 0);
    if (readiness.becomes(isUsable)) {
      events.publish(
          RaftEventType.READY, null, "the state is loaded, and " + core.leaderId() + " leads");
      parts.shared().fate().becameReady();
      readiness.tell();
    }
  }
}
