package io.vertxraft.runtime.host.lifecycle;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.GroupOptions;
import io.vertxraft.NodeState;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.context.ReplicaView;
import io.vertxraft.runtime.host.link.Throttle;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Inventory;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.replica.LifecycleErrors;
import io.vertxraft.runtime.host.replica.LocalReplicas;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.replica.Tombstone;
import io.vertxraft.runtime.host.routing.GroupRouter;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.GroupIdentity;
import java.util.List;
import java.util.function.Function;

/**
 * Reopens, creates, stops, moves and destroys replicas, by passing each call to the component that
 * implements it. Confined to the host's context.
 */
public final class GroupLifecycle {
  private final HostParts parts;
  private final GroupRouter router;
  private final LifecycleCalls calls;
  private final LocalReplicas replicas;
  private final ReplicaAudit audit;
  private final ReplicaJoins joins;
  private final GroupCreation creation;
  private final GroupDestruction destruction;
  private final ReplicaMoves moves;

  public GroupLifecycle(HostParts parts, GroupRouter router) {
    this.parts = parts;
    this.router = router;
    this.calls = new LifecycleCalls(parts);
    this.replicas = new LocalReplicas(parts, calls);
    Inventory inventory = new Inventory(parts, replicas);
    this.audit = new ReplicaAudit(parts, calls, inventory, replicas);
    this.joins = new ReplicaJoins(parts, calls, replicas, audit);
    this.creation = new GroupCreation(parts, calls, inventory);
    this.destruction = new GroupDestruction(parts, calls, inventory, replicas);
    this.moves = new ReplicaMoves(parts, calls, inventory, replicas);
    new CreationCoordinator(parts, calls, inventory, replicas).listen();
    new Founders(parts, calls, inventory, replicas).listen();
  }

  /**
   * Fills the replica table at once. The future completes when every replica has started or failed,
   * and waits for no peer.
   */
  public Future<Void> start() {
    List<Replica> stored = parts.catalog().replicas().stream().map(replicas::list).toList();
    Throttle deletions = new Throttle(parts.scheduler(), parts.options().getCampaignsMax());
    for (GroupCatalog.Tombstone each : parts.catalog().tombstones()) {
      Tombstone tombstone = Tombstone.decode(each.record());
      parts.replicas().add(each.groupId(), tombstone);
      if (!each.deleted()) {
        replicas.resumeDeletion(each.groupId(), tombstone, deletions);
      }
    }
    audit.start();
    Throttle openings =
        new Throttle(
            parts.scheduler(), parts.options().getCampaignsMax(), parts.electionTimeoutNanos() / 4);
    return LifecycleCalls.settled(
        stored.stream()
            .filter(replica -> !replica.isPrepared())
            .map(replica -> reopen(replica, openings))
            .toList());
  }

  /**
   * A state machine that is slow to open delays the next replica by one election timeout at most.
   */
  private Future<Void> reopen(Replica replica, Throttle openings) {
    Promise<Void> opened = Promise.promise();
    return openings
        .run(() -> calls.atMost(parts.electionTimeoutNanos(), reopen(replica).onComplete(opened)))
        .compose(begun -> opened.future());
  }

  /** Skips a replica that was started, stopped or deleted while it waited. */
  private Future<Void> reopen(Replica replica) {
    return replicas.inTurn(
        replica.groupId(),
        () ->
            parts.replicas().get(replica.groupId()) == replica
                    && replica.view() == ReplicaView.STARTING
                ? replicas.run(replica, false)
                : Future.succeededFuture());
  }

  /** Closes all replicas; leaders transfer their leadership first. */
  public Future<Void> close() {
    calls.close();
    return replicas.closeAll();
  }

  public Future<Void> createGroup(String groupId, GroupOptions options) {
    return creation.create(groupId, options).andThen(done -> router.forget(groupId));
  }

  public Future<Void> destroyGroup(String groupId) {
    return destruction.destroy(groupId).andThen(done -> router.forget(groupId));
  }

  public Future<Void> moveReplica(String groupId, String from, String to) {
    return moves.move(groupId, from, to).andThen(done -> router.forget(groupId));
  }

  public Future<Void> stopReplica(String groupId) {
    return withReplica(
        groupId,
        replica ->
            replicas
                .close(replica)
                .onSuccess(
                    closed -> {
                      replica.stopped(true);
                      replica.view(replica.view().ended(NodeState.STOPPED, null));
                    }));
  }

  public Future<Void> startReplica(String groupId) {
    return withReplica(
        groupId,
        replica ->
            replica.node() != null && !replica.node().hasEnded()
                ? Future.succeededFuture()
                : replicas.close(replica).compose(closed -> replicas.run(replica, false)));
  }

  private Future<Void> withReplica(String groupId, Function<Replica, Future<Void>> change) {
    return replicas.inTurn(
        GroupIdentity.requireId("groupId", groupId),
        () -> {
          Replica replica = parts.replicas().get(groupId);
          if (replica != null && !replica.isPrepared()) {
            return change.apply(replica);
          }
          return Future.failedFuture(
              replica == null && parts.replicas().isDestroyed(groupId, 0)
                  ? Rejections.destroyed(groupId)
                  : LifecycleErrors.noReplica(parts.nodeId(), groupId));
        });
  }

  public void unknownGroup(String from, String groupId, Origin origin, Message message) {
    joins.unknownGroup(from, groupId, origin, message);
  }
}
