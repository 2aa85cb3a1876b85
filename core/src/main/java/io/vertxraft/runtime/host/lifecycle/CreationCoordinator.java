package io.vertxraft.runtime.host.lifecycle;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupOptions;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.host.replica.GroupCharter;
import io.vertxraft.runtime.host.replica.Holding;
import io.vertxraft.runtime.host.replica.Holdings;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Inventory;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.replica.LifecycleErrors;
import io.vertxraft.runtime.host.replica.LocalReplicas;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.replica.ReplicaRecord;
import io.vertxraft.spi.StorageException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Creates a group by two-phase commit, on its first founder. The other founders store prepared
 * replicas; the coordinator's own record, which binds all their incarnations, is the decision.
 * Without that record the creation is aborted, and {@link ReplicaAudit} cleans up after a crash.
 * Confined to the host's context.
 */
final class CreationCoordinator {
  static final String CREATE = "group.create";

  /** One attempt to create a group. */
  private record Attempt(
      String groupId, GroupOptions options, String caller, long token, boolean isEarly) {}

  private final HostParts parts;
  private final LifecycleCalls calls;
  private final Inventory inventory;
  private final LocalReplicas replicas;

  /** The attempts in progress, by group id. */
  private final Map<String, Future<Void>> attempts = new HashMap<>();

  /** How many groups each node has been asked to lead first. */
  private final Map<String, Integer> firstLeaders = new HashMap<>();

  CreationCoordinator(
      HostParts parts, LifecycleCalls calls, Inventory inventory, LocalReplicas replicas) {
    this.parts = parts;
    this.calls = calls;
    this.inventory = inventory;
    this.replicas = replicas;
  }

  void listen() {
    parts.calls().handle(CREATE, (from, request) -> create(from, request).mapEmpty());
  }

  private Future<Void> create(String from, JsonObject request) {
    String groupId = request.getString(LifecycleCalls.GROUP);
    Future<Void> earlier = attempts.get(groupId);
    if (earlier != null) {
      return calls.here(earlier).transform(done -> create(from, request));
    }
    if (inventory.isDeciding(groupId)) {
      return Future.failedFuture(LifecycleErrors.occupied(parts.nodeId(), groupId));
    }
    Attempt attempt =
        new Attempt(
            groupId,
            options(request.getJsonObject("options")),
            from,
            request.getLong("token"),
            request.getBoolean("early"));
    GroupCharter asked = GroupCharter.fromJson(request.getJsonObject("charter"));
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

  /**
   * Returns whether the requested group exists.
   *
   * @param isEarly whether the caller can still wait for silent nodes, as after a restart
   * @throws Rejected if a different group has the id, or if the caller is to ask again
   */
  static boolean exists(String groupId, GroupOptions request, Holdings found, boolean isEarly) {
    if (isEarly && found.isDoubtful()) {
      throw LifecycleErrors.busy(format("group '%s' is looking for its leader", groupId));
    }
    for (Map.Entry<String, Holding.Held> live : found.live().entrySet()) {
      GroupCharter charter = live.getValue().charter();
      if (!charter.isRepeatedBy(request)) {
        throw LifecycleErrors.rejected(
            Rejected.Reason.GROUP_EXISTS,
            format(
                "%s holds a group '%s' that was created with the replicas %s and the overrides %s:"
                    + " repeat that request, choose another id, or destroy the group",
                live.getKey(), groupId, charter.founderIds(), charter.overrides().encode()));
      }
    }
    return !found.live().isEmpty();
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
        .toAll(stale, ReplicaAudit.AUDIT, LifecycleCalls.about(groupId, 0))
        .compose(
            audited ->
                exists(groupId, attempt.options(), found, attempt.isEarly())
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
    JsonObject request =
        LifecycleCalls.about(groupId, charter.identity())
            .put("record", ReplicaRecord.prepared(charter, inventory.epoch()).toJson());
    List<Future<JsonObject>> answers =
        others.stream().map(node -> calls.whileUp(node, Founders.PREPARE, request)).toList();
    JsonObject token = new JsonObject().put("token", attempt.token());
    return Future.join(answers)
        .compose(prepared -> calls.whileUp(attempt.caller(), GroupCreation.CONFIRM, token))
        .compose(
            confirmed -> {
              GroupCharter bound = charter;
              for (int i = 0; i < others.size(); i++) {
                bound = bound.with(others.get(i), answers.get(i).result().getLong("incarnation"));
              }
              ReplicaRecord decision = ReplicaRecord.founder(bound);
              return replicas.inTurn(groupId, () -> replicas.store(groupId, decision));
            })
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
                  others, Founders.ABORT, LifecycleCalls.about(groupId, charter.identity()));
            })
        .transform(done -> Future.failedFuture(cause));
  }

  /** The group exists from here on. Founders that miss these requests start by themselves. */
  private Future<Void> start(Replica replica, List<String> others) {
    String groupId = replica.groupId();
    GroupCharter charter = replica.record().charter();
    inventory.decided(groupId);
    JsonObject request =
        LifecycleCalls.about(groupId, charter.identity()).put("charter", charter.toJson());
    List<Future<?>> starts = new ArrayList<>();
    starts.add(
        replicas.inTurn(
            groupId,
            () ->
                parts.replicas().get(groupId) == replica && replica.node() == null
                    ? replicas.run(replica, true)
                    : Future.succeededFuture()));
    others.forEach(node -> starts.add(calls.whileUp(node, Founders.START, request)));
    return LifecycleCalls.settled(starts)
        .compose(started -> elect(groupId, charter, starts))
        .map(elected -> requireStarted(starts));
  }

  /** A founder that is merely silent starts later, but one that has failed needs an operator. */
  private static Void requireStarted(List<Future<?>> starts) {
    for (Future<?> start : starts) {
      if (start.cause() instanceof IllegalStateException failure) {
        throw new IllegalStateException(
            "the group was created, but " + failure.getMessage(), failure);
      }
    }
    return null;
  }

  /** Lets one founder campaign now that all listen, and waits until they know a leader. */
  private Future<Void> elect(String groupId, GroupCharter charter, List<Future<?>> starts) {
    List<MembershipEntry.Member> started = new ArrayList<>();
    for (int i = 0; i < starts.size(); i++) {
      if (starts.get(i).succeeded()) {
        started.add(charter.founders().get(i));
      }
    }
    if (started.isEmpty()) {
      return Future.succeededFuture();
    }
    String leader =
        Collections.min(
                started,
                Comparator.comparing((MembershipEntry.Member each) -> each.priority() == 0)
                    .thenComparing(each -> parts.liveness().isDraining(each.id()))
                    .thenComparingInt(each -> -each.priority())
                    .thenComparingInt(each -> firstLeaders.getOrDefault(each.id(), 0))
                    .thenComparingLong(MembershipEntry.Member::incarnation))
            .id();
    firstLeaders.merge(leader, 1, Integer::sum);
    return calls.toAll(
        started.stream().map(MembershipEntry.Member::id).toList(),
        Founders.ELECT,
        LifecycleCalls.about(groupId, charter.identity()).put("leader", leader));
  }

  /** Skips the fields of later releases, which the constructor would reject as misspelled. */
  private static GroupOptions options(JsonObject sent) {
    JsonObject known = new GroupOptions().toJson();
    known.getMap().replaceAll(sent::getValue);
    return new GroupOptions(known);
  }
}
