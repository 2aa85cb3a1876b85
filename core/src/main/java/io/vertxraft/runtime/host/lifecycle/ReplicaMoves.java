package io.vertxraft.runtime.host.lifecycle;

import static io.vertxraft.impl.text.Text.format;
import static io.vertxraft.runtime.host.lifecycle.ReplicaJoins.stays;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.MembershipReport;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.NodeRuntime;
import io.vertxraft.runtime.ReplicaControl;
import io.vertxraft.runtime.host.model.Holding;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.replica.Holdings;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Inventory;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.replica.LocalReplicas;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.spi.GroupIdentity;
import java.util.List;

/**
 * Serves {@code moveReplica}. A move is one membership change, which any leader continues without
 * the caller: {@link ReplicaJoins} creates the target's replica once the change lists it, and
 * {@link ReplicaAudit} deletes the replica that the outcome omits. Confined to the host's context.
 */
final class ReplicaMoves {
  private static final String MOVE = "replica.move";
  private static final String FROM = "from";
  private static final String TO = "to";

  /**
   * The membership version at which the call began. A delayed request cannot start a later move.
   */
  private static final String VERSION = "version";

  private static final String DONE = "done";
  private static final String MOVING = "moving";
  private static final String TARGET_SILENT = "targetSilent";

  private final HostParts parts;
  private final LifecycleCalls calls;
  private final Inventory inventory;
  private final LocalReplicas replicas;

  ReplicaMoves(HostParts parts, LifecycleCalls calls, Inventory inventory, LocalReplicas replicas) {
    this.parts = parts;
    this.calls = calls;
    this.inventory = inventory;
    this.replicas = replicas;
    parts.calls().handle(MOVE, (from, request) -> step(request));
  }

  Future<Void> move(String groupId, String from, String to) {
    LeaderRequest leader = new LeaderRequest(parts, calls, inventory, groupId);
    GroupIdentity.requireId(FROM, from);
    if (from.equals(GroupIdentity.requireId(TO, to))) {
      throw new IllegalArgumentException(
          format("from and to are both '%s': choose another target", from));
    }
    JsonObject request = new JsonObject().put(FROM, from).put(TO, calls.node(to).toJson());
    JsonObject about = LifecycleCalls.about(groupId, 0);
    long since = parts.scheduler().nanoTime();
    return calls
        .repeat(
            () -> leader.send(MOVE, request).map(answer -> read(leader, request, answer, since)))
        .compose(
            done -> audit(from, about),
            cause ->
                audit(to, about).transform(audited -> Future.failedFuture(leader.outcome(cause))));
  }

  /** Waits until a node that is up has deleted a replica that is no longer a member. */
  private Future<Void> audit(String node, JsonObject about) {
    return parts.liveness().isUp(node)
        ? calls.toAll(List.of(node), LifecycleCalls.AUDIT, about)
        : Future.succeededFuture();
  }

  /** Yields null while the move is not done. */
  private JsonObject read(LeaderRequest leader, JsonObject request, JsonObject answer, long since) {
    if (answer == null || answer.getBoolean(DONE, false)) {
      return answer;
    }
    if (answer.getBoolean(TARGET_SILENT, false) && calls.hasWaitedForNode(since)) {
      throw calls.missing(List.of(new Member(request.getJsonObject(TO)).getNodeId()));
    }
    if (answer.getBoolean(MOVING, false)) {
      leader.progressed();
    }
    if (!request.containsKey(VERSION) && answer.containsKey(VERSION)) {
      request.put(VERSION, answer.getLong(VERSION));
    }
    return null;
  }

  // --- on the leader ----------------------------------------------------------------------------

  private Future<JsonObject> step(JsonObject request) {
    Replica replica = LeaderRequest.leading(parts, request);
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

  private Future<JsonObject> step(
      Replica replica, NodeRuntime node, ReplicaControl.Standing standing, JsonObject request) {
    String groupId = replica.groupId();
    String from = request.getString(FROM);
    Member to = new Member(request.getJsonObject(TO));
    MembershipEntry now = standing.newest();
    Rejected older = LeaderRequest.olderMember(parts, now, from);
    if (!now.isKnown() || standing.committedIndex() < standing.newestIndex()) {
      return Future.succeededFuture(new JsonObject());
    }
    if (stays(now, to.getNodeId()) && !stays(now, from)) {
      if (!request.containsKey(VERSION) && now.member(from) == null) {
        // A mistyped source must not pass for a move that is done.
        calls.node(from);
      }
      return Future.succeededFuture(
          new JsonObject()
              .put(now.isChanging() ? MOVING : DONE, true)
              .put(VERSION, now.ended().version()));
    }
    long version = now.change().version();
    Rejected refusal = older == null ? refusal(groupId, now, from, to.getNodeId(), request) : older;
    if (refusal != null) {
      return Future.failedFuture(refusal);
    }
    if (!request.containsKey(VERSION)) {
      return Future.succeededFuture(new JsonObject().put(VERSION, version));
    }
    MembershipChange change = new MembershipChange().remove(from).setExpectedVersion(version);
    if (now.member(from).wish() == MembershipEntry.Seat.VOTER) {
      change.add(to);
    } else {
      change.addLearner(to);
    }
    return inventory
        .take(groupId, standing.identity(), to.getNodeId()::equals)
        .compose(found -> begin(replica, node, change, to.getNodeId(), found));
  }

  /** Returns why a move that is neither done nor in progress cannot begin, or null. */
  private static Rejected refusal(
      String groupId, MembershipEntry now, String from, String to, JsonObject request) {
    if (now.isChanging()) {
      return LifecycleErrors.busy(format("the members of group '%s' are changing", groupId));
    }
    if (request.getLong(VERSION, now.change().version()) != now.change().version()) {
      String cause = now.ended().cause();
      return LifecycleErrors.rejected(
          Rejected.Reason.MEMBERSHIP_ENDED,
          format(
              "the replica of group '%s' has not moved from %s to %s: %s",
              groupId,
              from,
              to,
              cause.isEmpty()
                  ? "the members have changed meanwhile; check them and retry"
                  : cause));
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

  private Future<JsonObject> begin(
      Replica replica, NodeRuntime node, MembershipChange change, String to, Holdings found) {
    String groupId = replica.groupId();
    Holding target = found.byNode().get(to);
    if (target == null) {
      return parts.endpoint().isOlder(to)
          ? Future.failedFuture(LifecycleErrors.older(to))
          : Future.succeededFuture(new JsonObject().put(TARGET_SILENT, true));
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
          : audit(to, LifecycleCalls.about(groupId, 0)).map(new JsonObject());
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
    Future<MembershipReport> ended = node.changeMembership(change);
    return calls
        .atMost(calls.heartbeatNanos(), ended)
        .compose(waited -> replicas.standing(replica))
        .compose(
            after ->
                LifecycleErrors.is(ended.cause(), Rejected.Reason.MEMBERSHIP_REFUSED)
                        && after.newest().change().version() == change.getExpectedVersion()
                    ? Future.failedFuture(ended.cause())
                    : Future.succeededFuture(new JsonObject()));
  }
}
