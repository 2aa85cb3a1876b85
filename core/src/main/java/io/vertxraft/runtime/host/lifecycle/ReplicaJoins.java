package io.vertxraft.runtime.host.lifecycle;

import io.vertx.core.Future;
import io.vertxraft.Member;
import io.vertxraft.consensus.NodeLiveness;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.model.GroupCharter;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.model.ReplicaRecord;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.replica.LocalReplicas;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.replica.ReplicaTable;
import io.vertxraft.runtime.host.wire.GroupRef;
import io.vertxraft.runtime.host.wire.HostCall;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.host.wire.ReplicaMessages.Destroyed;
import io.vertxraft.runtime.host.wire.ReplicaMessages.Join;
import io.vertxraft.runtime.identity.MemberIdentity;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.runtime.node.ReplicaControl;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Answers Raft messages for groups that this host does not run, and lets leaders request the
 * replicas that their members lack. A Raft message itself never creates a replica. Confined to the
 * host's context.
 */
public final class ReplicaJoins {
  /** The limit of the answers per heartbeat interval. Their senders repeat the other messages. */
  private static final int ANSWERS_MAX = 1_024;

  private static final int JOINS_IN_FLIGHT_MAX = 256;

  /** The pause after a follower has taken over in vain, so that the leadership does not flap. */
  private static final int TAKEOVER_PAUSE_TIMEOUTS = 60;

  /** A replica of any node. */
  private record Key(String nodeId, String groupId) {}

  private final HostParts parts;
  private final LifecycleCalls calls;
  private final LocalReplicas replicas;
  private final ReplicaAudit audit;

  /** The senders that were answered in this heartbeat interval. */
  private final Set<Key> answered = new HashSet<>();

  /** The replicas that are being requested, or were refused recently. */
  private final Set<Key> requested = new HashSet<>();

  private int inFlight;

  ReplicaJoins(HostParts parts, LifecycleCalls calls, LocalReplicas replicas, ReplicaAudit audit) {
    this.parts = parts;
    this.calls = calls;
    this.replicas = replicas;
    this.audit = audit;
  }

  /** Handles a message for a group that has no running replica here. */
  void unknownGroup(String from, String groupId, Origin origin, Message message) {
    long identity = origin.groupId();
    Replica replica = parts.replicas().get(groupId);
    parts.replicas().need(groupId, ReplicaTable.Need.PEER);
    if (identity == 0) {
      return;
    }
    GroupRef group = new GroupRef(groupId, identity);
    if (parts.replicas().isDestroyed(groupId, identity)) {
      answer(
          from,
          groupId,
          HostProtocol.DESTROYED,
          new Destroyed(group, parts.replicas().ending(groupId, identity)));
    } else if (replica == null && MemberIdentity.isOfLeader(message)) {
      hostsFor(from).forEach(host -> answer(host, groupId, HostProtocol.UNKNOWN, group));
    } else if (replica != null
        && (replica.isPrepared() || (replica.isStopped() && replica.identity() != identity))
        && mayAnswer(parts.nodeId(), groupId)) {
      Future<Void> unused = audit.audit(replica);
    }
  }

  /** A leader that runs no host cannot request a replica, so the hosts are told instead. */
  private List<String> hostsFor(String leader) {
    return runsNoHost(leader)
        ? parts.liveness().peers().stream().filter(PeerHost::isUp).map(PeerHost::nodeId).toList()
        : List.of(leader);
  }

  private boolean runsNoHost(String nodeId) {
    return !nodeId.equals(parts.nodeId())
        && parts.liveness().state(nodeId) == NodeLiveness.State.NO_HOST;
  }

  private <Q> void answer(String to, String groupId, HostCall<Q, Void> kind, Q message) {
    if (mayAnswer(to, groupId)) {
      parts.calls().tell(to, kind, message);
    }
  }

  private boolean mayAnswer(String to, String groupId) {
    if (answered.isEmpty()) {
      calls.pause(calls.heartbeatNanos()).onSuccess(over -> answered.clear());
    }
    return answered.size() < ANSWERS_MAX && answered.add(new Key(to, groupId));
  }

  // --- on the leader ----------------------------------------------------------------------------

  public Future<Void> memberLacksReplica(String from, GroupRef group) {
    Replica replica = parts.replicas().get(group.groupId());
    NodeRuntime node = replica == null ? null : replica.node();
    boolean isDue =
        node != null
            && replica.view().leaderId() != null
            && (replica.view().leads() || runsNoHost(replica.view().leaderId()))
            && replica.identity() == group.identity()
            && stays(replica.view().committed(), from)
            && inFlight < JOINS_IN_FLIGHT_MAX;
    Key key = new Key(from, group.groupId());
    if (isDue && requested.add(key)) {
      inFlight++;
      boolean leads = replica.view().leads();
      Future<?> led = leads ? Future.succeededFuture() : node.triggerElection();
      long pauseNanos = (leads ? 1 : TAKEOVER_PAUSE_TIMEOUTS) * parts.electionTimeoutNanos();
      calls
          .here(led)
          // Resolving a log position takes a ReadIndex, which a deposed leader cannot obtain.
          .compose(elected -> calls.here(node.resolve(1, 1)))
          .compose(confirmed -> replicas.standing(replica))
          .compose(standing -> request(from, replica, standing))
          .andThen(done -> inFlight--)
          .recover(refusal -> calls.pause(pauseNanos))
          .onComplete(done -> requested.remove(key));
    }
    return Future.succeededFuture();
  }

  /** Returns whether a node is a member, and no change removes it. */
  static boolean stays(MembershipEntry configuration, String nodeId) {
    MembershipEntry.Member member = configuration.member(nodeId);
    return member != null && member.wish() != MembershipEntry.Seat.NONE;
  }

  private Future<Void> request(String to, Replica replica, ReplicaControl.Standing standing) {
    if (standing.leaderTerm() == 0 || !stays(standing.committed(), to)) {
      return Future.succeededFuture();
    }
    List<Member> contacts =
        standing.committed().members().stream()
            .filter(member -> !member.id().equals(to))
            .map(GroupCharter::node)
            .toList();
    ReplicaRecord record =
        ReplicaRecord.joiner(
            replica.record().charter(), standing.identity(), standing.committedIndex(), contacts);
    MembershipEntry.Member member = standing.committed().member(to);
    boolean isLost =
        member.wish() == MembershipEntry.Seat.VOTER
            && member.arrival() != MembershipEntry.Arrival.NEW
            && !member.isAbsent();
    return calls.whileUp(
        to,
        HostProtocol.JOIN,
        new Join(replica.groupId(), record, parts.cluster().stamp(), isLost));
  }

  // --- on the member ----------------------------------------------------------------------------

  public Future<Void> join(Join request) {
    if (request.isLost()) {
      parts.replicas().reportLoss();
    }
    return parts
        .cluster()
        .adopt(request.stamp())
        .compose(stored -> join(request.groupId(), request.record()));
  }

  private Future<Void> join(String groupId, ReplicaRecord record) {
    return replicas.inTurn(
        groupId,
        () ->
            parts.replicas().outdates(groupId, record.identity(), record.admission())
                ? Future.failedFuture(LifecycleErrors.occupied(parts.nodeId(), groupId))
                : replicas.store(groupId, record).compose(stored -> replicas.run(stored, false)));
  }
}
