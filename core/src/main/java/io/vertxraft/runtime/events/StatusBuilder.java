package io.vertxraft.runtime.events;

import io.vertxraft.ConfigurationStatus;
import io.vertxraft.FollowerStatus;
import io.vertxraft.LeaderLease;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import io.vertxraft.consensus.LeaseState;
import io.vertxraft.consensus.Progress;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.consensus.RoleKind;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Arrival;
import io.vertxraft.protocol.MembershipEntry.Seat;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.RaftScheduler;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Converts the consensus core's state to API types. */
public final class StatusBuilder {
  private StatusBuilder() {}

  public static RaftRole role(RoleKind kind) {
    return switch (kind) {
      case FOLLOWER -> RaftRole.FOLLOWER;
      case PRE_CANDIDATE -> RaftRole.PRE_CANDIDATE;
      case CANDIDATE -> RaftRole.CANDIDATE;
      case LEADER -> RaftRole.LEADER;
    };
  }

  /** Returns the part of the status that is known before the storage is opened. */
  public static RaftStatus identity(RaftOptions options, RaftScheduler scheduler) {
    return new RaftStatus()
        .setClusterId(options.getClusterId())
        .setGroupId(options.getGroupId())
        .setNodeId(options.getNodeId())
        .setMembers(options.getMembers())
        .setTimeMs(scheduler.wallMillis());
  }

  /** Adds the consensus core's state to a status. */
  public static void addCore(RaftStatus status, RaftCore core, long roleSince, long now) {
    core.quiescence().refreshContacts(now);
    long contactAge = core.leaderContactAge(now);
    status
        .setRole(role(core.roleKind()))
        .setTerm(core.term())
        .setVotedFor(core.votedFor())
        .setLeaderId(core.leaderId())
        .setLeaderReady(core.isReady())
        .setRoleSinceMs(millis(now - roleSince))
        .setLeaderContactAgeMs(contactAge < 0 ? -1 : millis(contactAge))
        .setFirstIndex(core.log().firstIndex())
        .setLastIndex(core.log().lastIndex())
        .setDurableIndex(core.log().durableIndex())
        .setCommitIndex(core.commitIndex())
        .setAppliedIndex(core.appliedIndex())
        .setElectionsStarted(core.electionsStarted())
        .setRecovering(!core.isRecovered())
        .setLeaderLease(lease(core.leadership().lease(now), now))
        .setTransferTarget(core.leadership().transferTarget())
        .setSilenceMs(millis(core.eligibility().promiseRemaining(now)))
        .setQuiescent(core.quiescence().isQuiescent())
        .setElectionDueMs(
            core.isLeader() || core.quiescence().isQuiescent()
                ? -1
                : Math.max(0, millis(core.deadline() - now)))
        .setConfiguration(configuration(core))
        .setOldestWriteAgeMs(millis(core.eligibility().oldestWriteAge(now)));
    for (Progress progress : core.followers()) {
      boolean votes = core.configuration().isVoter(progress.nodeId());
      status
          .getFollowers()
          .add(
              follower(progress, now)
                  .setCounted(votes && !progress.isDamaged())
                  .setTransferObstacle(core.leadership().transferObstacle(progress, now)));
    }
  }

  private static ConfigurationStatus configuration(RaftCore core) {
    Configuration inForce = core.configuration();
    MembershipEntry entry = core.log().memberships().inForce();
    List<String> voters = List.copyOf(inForce.voters());
    return new ConfigurationStatus()
        .setVoters(voters)
        .setOutgoingVoters(List.copyOf(inForce.outgoing()))
        .setNextVoters(entry.isKnown() ? ids(entry, m -> m.wish() == Seat.VOTER) : voters)
        .setNextLearners(ids(entry, m -> m.wish() == Seat.LEARNER))
        .setJoining(ids(entry, m -> m.arrival() == Arrival.NEW))
        .setChanging(entry.isChanging())
        .setCancellable(entry.isPending() && !entry.isJoint());
  }

  private static List<String> ids(MembershipEntry entry, Predicate<MembershipEntry.Member> test) {
    return entry.members().stream().filter(test).map(MembershipEntry.Member::id).toList();
  }

  /** Evaluates a lease at the given time. */
  public static LeaderLease lease(LeaseState lease, long now) {
    long remaining = lease.untilNanos() - now;
    boolean over = lease.kind() == LeaseState.Kind.VALID && remaining <= 0;
    LeaderLease.State state =
        over
            ? LeaderLease.State.EXPIRED
            : switch (lease.kind()) {
              case VALID -> LeaderLease.State.VALID;
              case EXPIRED -> LeaderLease.State.EXPIRED;
              case NOT_READY, UNUSED -> LeaderLease.State.NOT_READY;
              case DISABLED -> LeaderLease.State.DISABLED;
            };
    return new LeaderLease()
        .setState(state)
        .setEpoch(lease.term())
        .setInUse(lease.kind() != LeaseState.Kind.UNUSED)
        .setRemainingMicros(
            state == LeaderLease.State.VALID ? TimeUnit.NANOSECONDS.toMicros(remaining) : 0);
  }

  private static FollowerStatus follower(Progress progress, long now) {
    long roundTrip = progress.roundTripNanos();
    return new FollowerStatus()
        .setNodeId(progress.nodeId())
        .setApplicationVersion(progress.applicationVersion())
        .setReplication(progress.state().name())
        .setMatchIndex(progress.matchIndex())
        .setNextIndex(progress.nextIndex())
        .setMessagesInFlight(progress.messagesInFlight())
        .setBytesInFlight(progress.bytesInFlight())
        .setDamaged(progress.isDamaged())
        .setIncarnation(Origin.text(progress.incarnation()))
        .setSnapshotIndex(progress.installIndex())
        .setSnapshotBytesDone(progress.installBytesDone())
        .setSnapshotBytesTotal(progress.installBytesTotal())
        .setClockSuspect(progress.isClockSuspect())
        .setRecovering(progress.isReplaying())
        .setLastContactAgeMs(progress.contacted() ? millis(now - progress.lastSeen()) : -1)
        .setRoundTripMs(roundTrip < 0 ? -1 : roundTrip / 1_000 / 1_000.0);
  }

  private static long millis(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanos);
  }
}
