package io.vertxraft.runtime.host.lifecycle;

import io.vertx.core.Future;
import io.vertxraft.runtime.host.model.GroupCharter;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.model.ReplicaRecord;
import io.vertxraft.runtime.host.registry.Registry;
import io.vertxraft.runtime.host.replica.GroupLaunch;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.replica.LocalReplicas;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.replica.SnapshotFill;
import io.vertxraft.runtime.host.wire.BackupMessages.Fill;
import io.vertxraft.runtime.host.wire.CreationMessages.Elect;
import io.vertxraft.runtime.host.wire.CreationMessages.Prepare;
import io.vertxraft.runtime.host.wire.CreationMessages.Prepared;
import io.vertxraft.runtime.host.wire.CreationMessages.Start;
import io.vertxraft.runtime.host.wire.GroupRef;
import io.vertxraft.runtime.node.NodeRuntime;

/**
 * Serves a {@link GroupLaunch}'s requests on a founder. Each names the creation id, so that a
 * delayed one cannot affect another creation. Confined to the host's context.
 */
public final class Founders {
  /** How long a creation waits for the first leader, in election timeouts. */
  private static final int ELECTION_TIMEOUTS = 3;

  private final HostParts parts;
  private final LifecycleCalls calls;
  private final LocalReplicas replicas;
  private final Registry registry;

  Founders(HostParts parts, LifecycleCalls calls, LocalReplicas replicas, Registry registry) {
    this.registry = registry;
    this.parts = parts;
    this.calls = calls;
    this.replicas = replicas;
  }

  /** Returns the replica of the creation that a request names, or null. */
  private Replica replica(GroupRef group) {
    Replica replica = parts.replicas().get(group.groupId());
    return replica != null && replica.identity() == group.identity() ? replica : null;
  }

  public Future<Prepared> prepare(Prepare request) {
    return replicas.inTurn(
        request.group().groupId(),
        () ->
            parts
                .cluster()
                .adopt(request.stamp())
                .compose(stored -> store(request.group(), request.record())));
  }

  private Future<Prepared> store(GroupRef group, ReplicaRecord record) {
    String groupId = group.groupId();
    Replica repeated = replica(group);
    if (record.isFencedBy(parts.roster())) {
      return Future.failedFuture(LifecycleErrors.rebuilding());
    }
    if (parts.replicas().outdates(groupId, record.identity(), record.admission())) {
      return Future.failedFuture(LifecycleErrors.occupied(parts.nodeId(), groupId));
    }
    Future<Replica> stored =
        repeated == null
            ? replicas.store(groupId, record).onSuccess(registry::prepared)
            : Future.succeededFuture(repeated);
    return stored.map(replica -> new Prepared(replica.incarnation()));
  }

  public Future<Void> fill(Fill request) {
    return replicas.inTurn(
        request.group().groupId(),
        () -> {
          Replica replica = replica(request.group());
          if (replica == null || !replica.isPrepared()) {
            throw LifecycleErrors.noReplica(parts.nodeId(), request.group().groupId());
          }
          if (replica.fill() == null) {
            replica.fill(new SnapshotFill(replicas, replica));
          }
          return replica.fill().take(request.offset(), request.data());
        });
  }

  public Future<Void> abort(GroupRef group) {
    return replicas.inTurn(
        group.groupId(),
        () -> {
          Replica replica = replica(group);
          return replica != null && replica.isPrepared()
              ? replicas.discard(replica).mapEmpty()
              : Future.succeededFuture();
        });
  }

  public Future<Void> start(Start request) {
    return replicas.inTurn(
        request.group().groupId(), () -> found(request.group(), request.charter()));
  }

  private Future<Void> found(GroupRef group, GroupCharter charter) {
    Replica replica = replica(group);
    if (replica == null || !charter.binds(parts.nodeId(), replica.incarnation())) {
      return Future.failedFuture(LifecycleErrors.noReplica(parts.nodeId(), group.groupId()));
    }
    if (replica.record().isFencedBy(parts.roster())) {
      return Future.failedFuture(LifecycleErrors.rebuilding());
    }
    return replica.isPrepared()
        ? replicas.found(replica, charter, true).mapEmpty()
        : Future.succeededFuture();
  }

  public Future<Void> elect(Elect request) {
    Replica replica = replica(request.group());
    NodeRuntime node = replica == null ? null : replica.node();
    if (node == null) {
      return Future.succeededFuture();
    }
    if (parts.nodeId().equals(request.leaderId())) {
      node.control().campaign();
    }
    return calls.atMost(ELECTION_TIMEOUTS * parts.electionTimeoutNanos(), node.whenReady());
  }
}
