package io.vertxraft.runtime.host.lifecycle;

import static io.vertxraft.impl.text.Text.format;
import static io.vertxraft.runtime.host.lifecycle.ReplicaJoins.stays;

import io.vertx.core.Future;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.MembershipReport;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.host.model.Holding;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.replica.Holdings;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Inventory;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.replica.LocalReplicas;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.wire.GroupRef;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.host.wire.ReplicaMessages.Move;
import io.vertxraft.runtime.host.wire.ReplicaMessages.MoveProgress;
import io.vertxraft.runtime.host.wire.ReplicaMessages.MoveProgress.Stage;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.runtime.node.ReplicaControl;
import io.vertxraft.spi.GroupIdentity;
import java.util.List;

/**
 * Serves {@code moveReplica}, and adds voters by a move without a source. A move is one membership
 * change, which any leader continues without the caller: {@link ReplicaJoins} creates the target's
 * replica once the change lists it, and {@link ReplicaAudit} deletes the replica that the outcome
 * omits. Confined to the host's context.
 */
public final class ReplicaMoves {
  private final HostParts parts;
  private final LifecycleCalls calls;
  private final Inventory inventory;
  private final LocalReplicas replicas;

  ReplicaMoves(HostParts parts, LifecycleCalls calls, Inventory inventory, LocalReplicas replicas) {
    this.parts = parts;
    this.calls = calls;
    this.inventory = inventory;
    this.replicas = replicas;
  }

  Future<Void> move(String groupId, String from, String to) {
    LeaderRequest leader = new LeaderRequest(parts, calls, inventory, groupId);
    GroupIdentity.requireId("from", from);
    if (from.equals(GroupIdentity.requireId("to", to))) {
      throw new IllegalArgumentException(
          format("from and to are both '%s': choose another target", from));
    }
    return new Attempts(leader, from, List.of(to), 0)
        .run(groupId)
        .compose(done -> audit(List.of(from), groupId));
  }

  /**
   * Adds voters in one change, so that a single voter never depends on a single new one.
   *
   * @param voters their number afterwards; otherwise the change is refused
   */
  Future<Void> add(String groupId, List<String> to, int voters) {
    return new Attempts(new LeaderRequest(parts, calls, inventory, groupId), null, to, voters)
        .run(groupId);
  }

  /** Waits until the nodes that are up have deleted a replica that is no longer a member. */
  private Future<Void> audit(List<String> nodes, String groupId) {
    List<String> up = nodes.stream().filter(parts.liveness()::isUp).toList();
    return calls.toAll(up, HostProtocol.AUDIT, GroupRef.any(groupId));
  }

  /** The requests of one call. */
  private final class Attempts {
    private final LeaderRequest leader;
    private final String from;
    private final List<String> targets;
    private final List<Member> to;
    private final int voters;
    private final long since = parts.scheduler().nanoTime();
    private Long version;

    Attempts(LeaderRequest leader, String from, List<String> targets, int voters) {
      this.leader = leader;
      this.from = from;
      this.targets = targets;
      this.to = targets.stream().map(calls::node).toList();
      this.voters = voters;
    }

    Future<Void> run(String groupId) {
      return calls
          .repeat(this::next)
          .<Void>mapEmpty()
          .recover(
              cause ->
                  audit(targets, groupId)
                      .transform(audited -> Future.failedFuture(leader.outcome(cause))));
    }

    /** Yields null while the move is not done. */
    private Future<MoveProgress> next() {
      return leader
          .send(
              from == null ? HostProtocol.ADD : HostProtocol.MOVE,
              group -> new Move(group, from, to, voters, version))
          .map(this::read);
    }

    private MoveProgress read(MoveProgress answer) {
      if (answer == null || answer.stage() == Stage.DONE) {
        return answer;
      }
      if (answer.stage() == Stage.TARGET_SILENT && calls.hasWaitedForNode(since)) {
        List<String> down = targets.stream().filter(id -> !parts.liveness().isUp(id)).toList();
        throw calls.missing(down.isEmpty() ? targets : down);
      }
      if (answer.stage() == Stage.MOVING) {
        leader.progressed();
      }
      version = version == null ? answer.version() : version;
      return null;
    }
  }

  // --- on the leader ----------------------------------------------------------------------------

  public Future<MoveProgress> step(Move request) {
    Replica replica = LeaderRequest.leading(parts, request.group());
    NodeRuntime node = replica.node();
    // The quorum read exposes a deposed leader, and renews a quiescent one's contacts.
    return calls
        .atMost(parts.electionTimeoutNanos(), node.resolve(1, 1))
        .compose(waited -> replicas.standing(replica))
        .compose(
            standing -> {
              if (standing.leaderTerm() == 0) {
                throw LifecycleErrors.notLeader(parts.nodeId(), replica.groupId());
              }
              return step(replica, node, standing, request);
            });
  }

  private Future<MoveProgress> step(
      Replica replica, NodeRuntime node, ReplicaControl.Standing standing, Move request) {
    String groupId = replica.groupId();
    String from = request.from();
    List<String> to = request.targets();
    MembershipEntry now = standing.newest();
    Rejected plain = LeaderRequest.plainMember(parts, now, from);
    if (!now.isKnown() || standing.committedIndex() < standing.newestIndex()) {
      return Future.succeededFuture(MoveProgress.PENDING);
    }
    if (to.stream().allMatch(id -> stays(now, id)) && (from == null || !stays(now, from))) {
      if (from != null && request.version() == null && now.member(from) == null) {
        // A mistyped source must not pass for a move that is done.
        calls.node(from);
      }
      return Future.succeededFuture(
          new MoveProgress(now.isChanging() ? Stage.MOVING : Stage.DONE, now.ended().version()));
    }
    long version = now.change().version();
    Rejected refusal = plain == null ? refusal(groupId, now, request) : plain;
    if (refusal != null) {
      return Future.failedFuture(refusal);
    }
    if (request.version() == null) {
      return Future.succeededFuture(new MoveProgress(Stage.PENDING, version));
    }
    MembershipChange change = new MembershipChange().setExpectedVersion(version);
    boolean votes = from == null || now.member(from).wish() == MembershipEntry.Seat.VOTER;
    request.to().forEach(votes ? change::add : change::addLearner);
    if (from != null) {
      change.remove(from);
    }
    return inventory
        .take(groupId, standing.identity(), to::contains)
        .compose(found -> begin(replica, node, change, to, found));
  }

  /** Returns why a move that is neither done nor in progress cannot begin, or null. */
  private static Rejected refusal(String groupId, MembershipEntry now, Move request) {
    String from = request.from();
    List<String> targets = request.targets();
    String to = String.join(" and ", targets);
    if (now.isChanging()) {
      return LifecycleErrors.busy(format("the members of group '%s' are changing", groupId));
    }
    if (request.version() != null && request.version() != now.change().version()) {
      String cause = now.ended().cause();
      return LifecycleErrors.rejected(
          Rejected.Reason.MEMBERSHIP_ENDED,
          format(
              "the replica of group '%s' has not %s to %s: %s",
              groupId,
              from == null ? "been added" : "moved from " + from,
              to,
              cause.isEmpty()
                  ? "the members have changed meanwhile; check them and retry"
                  : cause));
    }
    if (from == null) {
      boolean fits =
          now.configuration().voters().size() + targets.size() == request.voters()
              && targets.stream().noneMatch(id -> stays(now, id));
      return fits
          ? null
          : LifecycleErrors.busy(format("the members of group '%s' have changed", groupId));
    }
    if (stays(now, from) && !stays(now, to)) {
      return null;
    }
    return LifecycleErrors.rejected(
        Rejected.Reason.MEMBERSHIP_REFUSED,
        format(
            "group '%s' has replicas on %s: move one of them, not from %s to %s, to a node that has"
                + " none",
            groupId, now.members().stream().map(MembershipEntry.Member::id).toList(), from, to));
  }

  /** Returns the answer if a node cannot take a replica now; otherwise null. */
  private Future<MoveProgress> obstacle(Replica replica, String to, Holdings found) {
    String groupId = replica.groupId();
    Holding target = found.byNode().get(to);
    if (target == null) {
      return parts.endpoint().isOlder(to)
          ? Future.failedFuture(LifecycleErrors.plainNode(to))
          : Future.succeededFuture(new MoveProgress(Stage.TARGET_SILENT, null));
    }
    Holding.Held held = found.live().get(to);
    if (held != null && replica.view().committed().ancestry().leftBehind(held.identity())) {
      // The target deletes this replica once the change lists it; see ReplicaAudit.
      if (found.isLed(held.identity())) {
        return Future.failedFuture(LifecycleErrors.formerGroupIsLed(to, groupId));
      }
      if (!held.isStopped()) {
        return Future.failedFuture(LifecycleErrors.leftBehind(to, groupId));
      }
    } else if (target.replica() != null || target.isDeleting()) {
      // A former replica must be gone first, so that the new one gets a new incarnation.
      return held != null && held.identity() != replica.identity()
          ? Future.failedFuture(
              LifecycleErrors.rejected(
                  Rejected.Reason.GROUP_EXISTS,
                  format("%s holds another group '%s': choose another node", to, groupId)))
          : audit(List.of(to), groupId).map(MoveProgress.PENDING);
    }
    if (target.refusal(to) != null) {
      return Future.failedFuture(target.refusal(to));
    }
    if (parts.liveness().isDiskFull(to)) {
      return Future.failedFuture(
          LifecycleErrors.rejected(
              Rejected.Reason.STORAGE_FULL,
              parts.conditions().fullDisks(to::equals) + ", or choose another node"));
    }
    return null;
  }

  private Future<MoveProgress> begin(
      Replica replica, NodeRuntime node, MembershipChange change, List<String> to, Holdings found) {
    for (String target : to) {
      Future<MoveProgress> obstacle = obstacle(replica, target, found);
      if (obstacle != null) {
        return obstacle;
      }
    }
    Future<MembershipReport> ended = node.changeMembership(change);
    return calls
        .atMost(calls.heartbeatNanos(), ended)
        .compose(waited -> replicas.standing(replica))
        .compose(
            after ->
                LifecycleErrors.is(ended.cause(), Rejected.Reason.MEMBERSHIP_REFUSED)
                        && after.newest().change().version() == change.getExpectedVersion()
                    ? Future.failedFuture(ended.cause())
                    : Future.succeededFuture(MoveProgress.PENDING));
  }
}
