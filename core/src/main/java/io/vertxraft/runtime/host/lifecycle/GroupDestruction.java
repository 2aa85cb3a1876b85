package io.vertxraft.runtime.host.lifecycle;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.runtime.ReplicaControl;
import io.vertxraft.runtime.host.link.Throttle;
import io.vertxraft.runtime.host.replica.Holding;
import io.vertxraft.runtime.host.replica.Holdings;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Inventory;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.replica.LifecycleErrors;
import io.vertxraft.runtime.host.replica.LocalReplicas;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.spi.GroupIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Serves {@code destroyGroup}: lets the leader commit the terminal entry, and then notifies the
 * replicas. Confined to the host's context.
 */
final class GroupDestruction {
  /** Reports that a group's terminal entry is committed. */
  static final String DESTROYED = "group.destroyed";

  private static final String DESTROY = "group.destroy";
  private static final int IN_FLIGHT_MAX = 128;
  private static final int WAITING_MAX = 100_000;

  private final HostParts parts;
  private final LifecycleCalls calls;
  private final Inventory inventory;
  private final LocalReplicas replicas;
  private final Throttle throttle;

  GroupDestruction(
      HostParts parts, LifecycleCalls calls, Inventory inventory, LocalReplicas replicas) {
    this.parts = parts;
    this.calls = calls;
    this.inventory = inventory;
    this.replicas = replicas;
    this.throttle = new Throttle(parts.scheduler(), IN_FLIGHT_MAX);
    parts.calls().handle(DESTROY, (from, request) -> terminate(request));
    parts
        .calls()
        .handle(
            DESTROYED,
            (from, request) ->
                replicas
                    .destroyed(
                        request.getString(LifecycleCalls.GROUP),
                        request.getLong(LifecycleCalls.IDENTITY))
                    .mapEmpty());
  }

  Future<Void> destroy(String groupId) {
    GroupIdentity.requireId("groupId", groupId);
    if (throttle.waiting() >= WAITING_MAX) {
      throw LifecycleErrors.rejected(
          Rejected.Reason.OVERLOADED,
          format("%d groups wait to be destroyed: retry with backoff", WAITING_MAX));
    }
    return throttle.run(() -> run(groupId));
  }

  private Future<Void> run(String groupId) {
    LeaderRequest request = new LeaderRequest(parts, calls, inventory, groupId);
    return calls
        .repeat(
            () ->
                request
                    .send(DESTROY, new JsonObject())
                    .map(
                        answer -> answer != null && answer.getBoolean("committed") ? answer : null))
        .compose(
            committed -> notifyReplicas(groupId, request),
            cause ->
                LifecycleErrors.is(cause, Rejected.Reason.GROUP_DESTROYED)
                    ? notifyReplicas(groupId, request)
                    : abandon(groupId, request.found(), request.outcome(cause)));
  }

  /** Waits until the replicas on the nodes that are up are deleted. */
  private Future<Void> notifyReplicas(String groupId, LeaderRequest request) {
    long identity = request.identity();
    Holdings found = request.found();
    return notifyReplicas(
        groupId,
        found.replicas(held -> held.identity() == identity || found.isDestroyed(held.identity())));
  }

  private Future<Void> notifyReplicas(String groupId, Map<String, Holding.Held> holders) {
    List<Future<JsonObject>> deleted = new ArrayList<>();
    holders.forEach(
        (node, held) ->
            deleted.add(
                calls.whileUp(node, DESTROYED, LifecycleCalls.about(groupId, held.identity()))));
    return LifecycleCalls.settled(deleted);
  }

  /**
   * Frees the id of a creation whose coordinator is gone. If the founders that may have started are
   * fewer than a quorum, the group has never had a leader, and cannot commit a terminal entry.
   */
  private Future<Void> abandon(String groupId, Holdings found, Throwable cause) {
    if (!LifecycleErrors.is(cause, Rejected.Reason.NODE_UNAVAILABLE)
        && !LifecycleErrors.is(cause, Rejected.Reason.GROUP_NOT_FOUND)) {
      return Future.failedFuture(cause);
    }
    Map<String, Holding.Held> prepared =
        found.replicas(held -> held.isPrepared() && hasNeverLed(held, found));
    return prepared.isEmpty() ? Future.failedFuture(cause) : notifyReplicas(groupId, prepared);
  }

  private static boolean hasNeverLed(Holding.Held prepared, Holdings found) {
    List<String> founders = prepared.charter().founderIds();
    long silent = founders.stream().filter(id -> !found.byNode().containsKey(id)).count();
    Holding coordinator = found.byNode().get(prepared.charter().coordinator());
    return silent <= founders.size() / 2
        && (coordinator == null || coordinator.deciding() != prepared.identity())
        && !found.hasMoved(identity -> identity == prepared.identity());
  }

  // --- on the leader ----------------------------------------------------------------------------

  private Future<JsonObject> terminate(JsonObject request) {
    Replica replica = LeaderRequest.leading(parts, request);
    Rejected older = LeaderRequest.olderMember(parts, replica.view().configuration(), null);
    if (older != null) {
      return Future.failedFuture(older);
    }
    ReplicaControl control = replica.node().control();
    long identity = replica.identity();
    // A leader whose state machine has failed does not reach the entry, so ask again after a while.
    return calls
        .here(control.terminate())
        .compose(appended -> calls.atMost(calls.heartbeatNanos(), control.destroyed()))
        .compose(waited -> calls.here(control.terminate()))
        .compose(
            isCommitted ->
                (isCommitted
                        ? replicas.destroyed(replica.groupId(), identity)
                        : Future.<Void>succeededFuture())
                    .map(new JsonObject().put("committed", isCommitted)));
  }
}
