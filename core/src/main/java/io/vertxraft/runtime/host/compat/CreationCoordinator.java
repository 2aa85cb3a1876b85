package io.vertxraft.runtime.host.compat;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.GroupOptions;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.release.Since;
import io.vertxraft.runtime.host.model.GroupCharter;
import io.vertxraft.runtime.host.model.Holding;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.model.ReplicaRecord;
import io.vertxraft.runtime.host.replica.GroupLaunch;
import io.vertxraft.runtime.host.replica.Holdings;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Inventory;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.replica.LocalReplicas;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.wire.CreationMessages.Confirm;
import io.vertxraft.runtime.host.wire.CreationMessages.Coordinate;
import io.vertxraft.runtime.host.wire.CreationMessages.Start;
import io.vertxraft.runtime.host.wire.GroupRef;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.spi.StorageException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Creates a group in a cluster that has no registry yet, as earlier releases do: by two-phase
 * commit, on its first founder. The other founders store prepared replicas; the coordinator's own
 * record, which binds all their incarnations, is the decision. Without that record the creation is
 * aborted, and the audit of replicas cleans up after a crash. Confined to the host's context.
 */
@Since("0.0.5")
public final class CreationCoordinator {
  /** One attempt to create a group. */
  private record Attempt(
      String groupId, GroupOptions options, String caller, long token, boolean isEarly) {}

  private final HostParts parts;
  private final LifecycleCalls calls;
  private final Inventory inventory;
  private final LocalReplicas replicas;
  private final GroupLaunch launch;

  /** The attempts in progress, by group id. */
  private final Map<String, Future<Void>> attempts = new HashMap<>();

  public CreationCoordinator(
      HostParts parts,
      LifecycleCalls calls,
      Inventory inventory,
      LocalReplicas replicas,
      GroupLaunch launch) {
    this.launch = launch;
    this.parts = parts;
    this.calls = calls;
    this.inventory = inventory;
    this.replicas = replicas;
  }

  public Future<Void> create(String from, Coordinate request) {
    String groupId = request.groupId();
    Future<Void> earlier = attempts.get(groupId);
    if (earlier != null) {
      return calls.here(earlier).transform(done -> create(from, request));
    }
    if (inventory.isDeciding(groupId)) {
      return Future.failedFuture(LifecycleErrors.occupied(parts.nodeId(), groupId));
    }
    Attempt attempt =
        new Attempt(groupId, request.options(), from, request.token(), request.isEarly());
    GroupCharter asked = request.charter();
    long identity = 1 + parts.scheduler().random(Long.MAX_VALUE - 1);
    GroupCharter charter = new GroupCharter(identity, asked.founders(), asked.overrides());
    // Announced before the inventory, so that of two concurrent creations at least one sees the
    // other.
    inventory.deciding(groupId, identity);
    Future<Void> ended =
        survey(groupId, charter)
            .onFailure(cause -> inventory.decided(groupId))
            .compose(found -> judge(attempt, charter, found));
    attempts.put(groupId, ended);
    return ended.andThen(done -> attempts.remove(groupId));
  }

  /**
   * Looks for the group. If a replica has moved away and none is found, the group may live on any
   * node, so all must answer, and twice alike, because it could move between their answers.
   */
  private Future<Holdings> survey(String groupId, GroupCharter charter) {
    return inventory
        .take(groupId, 0, charter.founderIds()::contains)
        .compose(
            first ->
                mayLiveElsewhere(first)
                    ? inventory.take(groupId, 0, node -> true).compose(all -> confirm(groupId, all))
                    : Future.succeededFuture(first));
  }

  private static boolean mayLiveElsewhere(Holdings found) {
    return found.live().isEmpty() && found.hasMoved(identity -> true);
  }

  private Future<Holdings> confirm(String groupId, Holdings all) {
    if (!mayLiveElsewhere(all)) {
      return Future.succeededFuture(all);
    }
    if (!all.unreachable().isEmpty()) {
      return Future.failedFuture(calls.missing(all.unreachable()));
    }
    return inventory
        .take(groupId, 0, node -> true)
        .compose(
            again ->
                again.unreachable().isEmpty() && again.tombstones() == all.tombstones()
                    ? Future.succeededFuture(again)
                    : Future.failedFuture(
                        LifecycleErrors.busy(format("a group '%s' is moving", groupId))));
  }

  private Future<Void> judge(Attempt attempt, GroupCharter charter, Holdings found) {
    String groupId = attempt.groupId();
    // These are left over from an interrupted creation or a destroyed group.
    Set<String> stale =
        found.replicas(held -> held.isPrepared() || found.isDestroyed(held.identity())).keySet();
    Rejected obstacle = found.live().isEmpty() ? obstacle(groupId, charter, found) : null;
    if (obstacle == null && found.live().isEmpty()) {
      return prepare(attempt, charter);
    }
    inventory.decided(groupId);
    return calls
        .toAll(stale, HostProtocol.AUDIT, GroupRef.any(groupId))
        .compose(
            audited ->
                found.hasGroup(groupId, attempt.options(), attempt.isEarly())
                    ? Future.succeededFuture()
                    : Future.failedFuture(obstacle));
  }

  /** Returns why a group that does not exist cannot be created now, or null. */
  private Rejected obstacle(String groupId, GroupCharter charter, Holdings found) {
    List<String> founders = charter.founderIds();
    List<String> silent = founders.stream().filter(id -> !found.byNode().containsKey(id)).toList();
    if (!silent.isEmpty()) {
      return calls.missing(silent);
    }
    for (Map.Entry<String, Holding> each : found.byNode().entrySet()) {
      Holding holding = each.getValue();
      Holding.Held held = holding.replica();
      boolean isFounder = founders.contains(each.getKey());
      if (held != null && held.isPrepared() && !found.isDestroyed(held.identity())) {
        return LifecycleErrors.unfinished(each.getKey(), groupId, held.charter().founderIds());
      }
      if ((holding.deciding() != 0 && holding.deciding() != charter.identity())
          || (isFounder && (held != null || holding.isDeleting()))) {
        return LifecycleErrors.occupied(each.getKey(), groupId);
      }
    }
    return founders.stream()
        .map(id -> found.byNode().get(id).refusal(id))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private Future<Void> prepare(Attempt attempt, GroupCharter charter) {
    String groupId = attempt.groupId();
    List<String> others = charter.founderIds().subList(1, charter.founders().size());
    return launch
        .prepare(groupId, charter, others, inventory.epoch())
        .compose(
            bound ->
                calls
                    .whileUp(attempt.caller(), HostProtocol.CONFIRM, new Confirm(attempt.token()))
                    .map(ReplicaRecord.founder(bound.with(parts.nodeId(), 0))))
        .compose(
            decision ->
                replicas.inTurn(
                    groupId,
                    () ->
                        parts.roster().exists()
                            ? Future.failedFuture(LifecycleErrors.rebuilding())
                            : replicas.store(groupId, decision)))
        .compose(
            replica -> start(replica, others), cause -> abort(groupId, charter, others, cause));
  }

  private Future<Void> abort(
      String groupId, GroupCharter charter, List<String> others, Throwable cause) {
    // A failed write may still be durable, so the abort is final only once the record is gone.
    Future<Void> withdrawn =
        cause instanceof StorageException
            ? replicas.inTurn(
                groupId,
                () ->
                    parts.replicas().get(groupId) == null
                        ? parts.catalog().discard(groupId)
                        : Future.succeededFuture())
            : Future.succeededFuture();
    return withdrawn
        .compose(
            done -> {
              inventory.decided(groupId);
              return calls.toAll(
                  others, HostProtocol.ABORT, new GroupRef(groupId, charter.identity()));
            })
        .transform(done -> Future.failedFuture(cause));
  }

  /** The group exists from here on. Founders that miss these requests start by themselves. */
  private Future<Void> start(Replica replica, List<String> others) {
    String groupId = replica.groupId();
    GroupCharter charter = replica.record().charter();
    inventory.decided(groupId);
    Start request = new Start(new GroupRef(groupId, charter.identity()), charter);
    List<Future<?>> starts = new ArrayList<>();
    starts.add(
        replicas.inTurn(
            groupId,
            () ->
                parts.replicas().get(groupId) == replica && replica.node() == null
                    ? replicas.run(replica, true)
                    : Future.succeededFuture()));
    others.forEach(node -> starts.add(calls.whileUp(node, HostProtocol.START, request)));
    return launch.finish(groupId, charter, starts);
  }
}
