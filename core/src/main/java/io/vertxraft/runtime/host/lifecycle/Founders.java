package io.vertxraft.runtime.host.lifecycle;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.runtime.NodeRuntime;
import io.vertxraft.runtime.host.model.GroupCharter;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.model.ReplicaRecord;
import io.vertxraft.runtime.host.registry.Registry;
import io.vertxraft.runtime.host.replica.GroupLaunch;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Inventory;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.replica.LocalReplicas;
import io.vertxraft.runtime.host.replica.Replica;
import java.util.function.Function;

/**
 * Serves a {@link GroupLaunch}'s requests on a founder. Each names the creation id, so that a
 * delayed one cannot affect another creation. Confined to the host's context.
 */
final class Founders {
  /** How long a creation waits for the first leader, in election timeouts. */
  private static final int ELECTION_TIMEOUTS = 3;

  private final HostParts parts;
  private final LifecycleCalls calls;
  private final Inventory inventory;
  private final LocalReplicas replicas;
  private final Registry registry;

  Founders(
      HostParts parts,
      LifecycleCalls calls,
      Inventory inventory,
      LocalReplicas replicas,
      Registry registry) {
    this.registry = registry;
    this.parts = parts;
    this.calls = calls;
    this.inventory = inventory;
    this.replicas = replicas;
  }

  void listen() {
    handleInTurn(
        GroupLaunch.PREPARE,
        request -> parts.cluster().adoptFrom(request).compose(stored -> prepare(request)));
    handleInTurn(GroupLaunch.ABORT, this::abort);
    handleInTurn(GroupLaunch.START, this::start);
    parts.calls().handle(GroupLaunch.ELECT, (from, request) -> elect(request));
  }

  private void handleInTurn(String kind, Function<JsonObject, Future<JsonObject>> handler) {
    parts
        .calls()
        .handle(
            kind,
            (from, request) ->
                replicas.inTurn(
                    request.getString(LifecycleCalls.GROUP), () -> handler.apply(request)));
  }

  /** Returns the replica of the creation that a request names, or null. */
  private Replica replica(JsonObject request) {
    Replica replica = parts.replicas().get(request.getString(LifecycleCalls.GROUP));
    return replica != null && replica.identity() == request.getLong(LifecycleCalls.IDENTITY)
        ? replica
        : null;
  }

  private Future<JsonObject> prepare(JsonObject request) {
    String groupId = request.getString(LifecycleCalls.GROUP);
    ReplicaRecord record = ReplicaRecord.fromJson(request.getJsonObject("record"));
    Replica repeated = replica(request);
    if (record.isFencedBy(parts.roster())) {
      return Future.failedFuture(LifecycleErrors.rebuilding());
    }
    if ((!parts.roster().exists() && inventory.isDeciding(groupId))
        || parts.replicas().outdates(groupId, record.identity(), record.admission())) {
      return Future.failedFuture(LifecycleErrors.occupied(parts.nodeId(), groupId));
    }
    Future<Replica> stored =
        repeated == null
            ? replicas.store(groupId, record).onSuccess(registry::prepared)
            : Future.succeededFuture(repeated);
    return stored.map(replica -> new JsonObject().put("incarnation", replica.incarnation()));
  }

  private Future<JsonObject> abort(JsonObject request) {
    Replica replica = replica(request);
    return replica != null && replica.isPrepared()
        ? replicas.discard(replica).mapEmpty()
        : Future.succeededFuture();
  }

  private Future<JsonObject> start(JsonObject request) {
    Replica replica = replica(request);
    GroupCharter charter = GroupCharter.fromJson(request.getJsonObject("charter"));
    if (replica == null || !charter.binds(parts.nodeId(), replica.incarnation())) {
      return Future.failedFuture(
          LifecycleErrors.noReplica(parts.nodeId(), request.getString(LifecycleCalls.GROUP)));
    }
    if (replica.record().isFencedBy(parts.roster())) {
      return Future.failedFuture(LifecycleErrors.rebuilding());
    }
    return replica.isPrepared()
        ? replicas.found(replica, charter, true).mapEmpty()
        : Future.succeededFuture();
  }

  private Future<JsonObject> elect(JsonObject request) {
    Replica replica = replica(request);
    NodeRuntime node = replica == null ? null : replica.node();
    if (node == null) {
      return Future.succeededFuture();
    }
    if (parts.nodeId().equals(request.getString("leader"))) {
      node.control().campaign();
    }
    return calls
        .atMost(ELECTION_TIMEOUTS * parts.electionTimeoutNanos(), node.whenReady())
        .mapEmpty();
  }
}
