package io.vertxraft.runtime.host.lifecycle;

import io.vertx.core.Future;
import io.vertxraft.GroupOptions;
import io.vertxraft.NodeState;
import io.vertxraft.impl.backup.ChunkReader;
import io.vertxraft.impl.host.ReplicaCounts;
import io.vertxraft.impl.host.ShardSet;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.host.link.Throttle;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.model.Tombstone;
import io.vertxraft.runtime.host.registry.Registry;
import io.vertxraft.runtime.host.replica.GroupLaunch;
import io.vertxraft.runtime.host.replica.HostAccess;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Inventory;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.replica.LocalReplicas;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.routing.GroupRouter;
import io.vertxraft.spi.GroupCatalog;
import java.util.List;
import java.util.function.Function;

/**
 * Reopens, creates, stops, moves and destroys replicas, by passing each call to the component that
 * implements it. Confined to the host's context.
 */
public final class GroupLifecycle {
  /** The components that answer other hosts. */
  public record Servers(
      Inventory inventory,
      Founders founders,
      ReplicaJoins joins,
      ReplicaMoves moves,
      ReplicaAudit audit,
      GroupDestruction destruction,
      RegistryFounding founding) {}

  private final HostParts parts;
  private final GroupRouter router;
  private final LifecycleCalls calls;
  private final LocalReplicas replicas;
  private final DormantReplicas dormant;
  private final ReplicaAudit audit;
  private final ReplicaJoins joins;
  private final GroupCreation creation;
  private final GroupDestruction destruction;
  private final ReplicaMoves moves;
  private final Registry registry;
  private final RegistryFounding founding;
  private final Servers servers;

  public GroupLifecycle(HostParts parts, GroupRouter router) {
    this.parts = parts;
    this.router = router;
    this.calls = new LifecycleCalls(parts);
    this.replicas = new LocalReplicas(parts, calls);
    this.dormant = new DormantReplicas(parts, calls, replicas);
    Inventory inventory = new Inventory(parts, replicas);
    GroupLaunch launch = new GroupLaunch(parts, calls);
    this.registry = new Registry(parts, calls, replicas, router);
    this.founding = new RegistryFounding(parts, calls, registry, launch);
    this.audit = new ReplicaAudit(parts, inventory, replicas, registry);
    this.joins = new ReplicaJoins(parts, calls, replicas, audit);
    this.creation =
        new GroupCreation(
            new RegisteredCreation.Services(parts, calls, inventory, registry.client(), launch),
            founding);
    this.destruction =
        new GroupDestruction(parts, calls, inventory, replicas, registry.client(), founding);
    this.moves = new ReplicaMoves(parts, calls, inventory, replicas);
    this.servers =
        new Servers(
            inventory,
            new Founders(parts, calls, replicas, registry),
            joins,
            moves,
            audit,
            destruction,
            founding);
  }

  public Servers servers() {
    return servers;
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
    tickLater();
    founding.start();
    return dormant.open(stored.stream().filter(replica -> !replica.isPrepared()).toList());
  }

  private void tickLater() {
    calls
        .pause(parts.electionTimeoutNanos())
        .onSuccess(
            due -> {
              tickLater();
              audit.sweep();
              registry.tick();
              founding.tick();
              registry.forEachEnding(destruction::resume);
            });
  }

  /** Closes all replicas; leaders transfer their leadership first. */
  public Future<Void> close() {
    founding.stop();
    calls.close();
    return replicas.closeAll();
  }

  public Future<Void> createGroup(String groupId, GroupOptions options) {
    return creation
        .create(HostAccess.requireGroupId(groupId), options)
        .andThen(done -> router.forget(groupId));
  }

  public Future<Void> restoreGroup(String groupId, GroupOptions options, ChunkReader content) {
    return creation
        .restore(HostAccess.requireGroupId(groupId), options, content)
        .andThen(done -> router.forget(groupId));
  }

  public Future<Void> destroyGroup(String groupId) {
    return destruction
        .destroy(HostAccess.requireGroupId(groupId))
        .andThen(done -> router.forget(groupId));
  }

  public Future<Void> forceDestroyGroup(String groupId, String nodeId) {
    return destruction
        .force(HostAccess.requireGroupId(groupId), nodeId)
        .andThen(done -> router.forget(groupId));
  }

  public Registry registry() {
    return registry;
  }

  public Future<Boolean> bootstrap(List<String> without) {
    return founding.bootstrap(without);
  }

  public Future<Void> rebuildRegistry(List<String> lost) {
    return founding.rebuild(lost);
  }

  /** Returns whether the cluster gets its registry only when its upgrade is finalized. */
  public boolean awaitsFinalization() {
    return founding.awaitsFinalization();
  }

  /** Returns how to create the cluster if this host waits for that request, or null. */
  public String bootstrapAdvice() {
    return founding.bootstrapAdvice();
  }

  public Future<Void> moveReplica(String groupId, String from, String to) {
    return moves
        .move(HostAccess.requireGroupId(groupId), from, to)
        .andThen(done -> router.forget(groupId));
  }

  /** Adds voters to a group if it has the given number afterwards. */
  public Future<Void> addReplicas(String groupId, List<String> to, int voters) {
    return moves.add(groupId, to, voters).andThen(done -> router.forget(groupId));
  }

  public Future<Void> setReplicaCount(String groupId, int count) {
    ReplicaCounts.require(count);
    return registry.client().want(HostAccess.requireGroupId(groupId), count);
  }

  public Future<ShardSet> recordShards(ShardSet store) {
    return founding.hasRegistry().compose(known -> registry.client().declare(store));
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
        HostAccess.requireGroupId(groupId),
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
