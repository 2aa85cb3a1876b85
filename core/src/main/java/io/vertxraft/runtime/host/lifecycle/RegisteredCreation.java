package io.vertxraft.runtime.host.lifecycle;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.model.GroupCharter;
import io.vertxraft.runtime.host.model.Holding;
import io.vertxraft.runtime.host.model.IdStatus;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.model.Registration;
import io.vertxraft.runtime.host.model.Registration.Phase;
import io.vertxraft.runtime.host.registry.RegistryClient;
import io.vertxraft.runtime.host.replica.GroupLaunch;
import io.vertxraft.runtime.host.replica.Holdings;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Inventory;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.wire.GroupRef;
import io.vertxraft.runtime.host.wire.HostProtocol;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * One attempt to create a group through the registry: it reserves the id, prepares a quorum of the
 * founders, commits the charter, and starts them. A failure with {@code MEMBERSHIP_BUSY} asks for
 * another attempt. Confined to the host's context.
 */
final class RegisteredCreation {
  /** What all attempts share. */
  record Services(
      HostParts parts,
      LifecycleCalls calls,
      Inventory inventory,
      RegistryClient registry,
      GroupLaunch launch) {}

  /** The call that an attempt serves. */
  interface Call {
    /** Returns whether the call can still wait for nodes, as after a restart. */
    boolean isEarly();

    /** Returns the founders, ordered by id. */
    List<Member> place();

    /** Fails unless the call is satisfied by a group that exists with the same options. */
    default void requireRepeatable() {}

    /** Gives the prepared replicas their initial state, if that is not empty. */
    default Future<Void> fill(GroupCharter charter, List<String> nodes) {
      return Future.succeededFuture();
    }

    /** Notes that the group may be created from now on. */
    void committing();
  }

  private final HostParts parts;
  private final LifecycleCalls calls;
  private final Inventory inventory;
  private final RegistryClient registry;
  private final GroupLaunch launch;
  private final String groupId;
  private final GroupOptions options;
  private final Call call;
  private final long identity;

  /** The identity of the registry that decides. */
  private final long decider;

  RegisteredCreation(Services services, String groupId, GroupOptions options, Call call) {
    this.parts = services.parts();
    this.calls = services.calls();
    this.inventory = services.inventory();
    this.registry = services.registry();
    this.launch = services.launch();
    this.groupId = groupId;
    this.options = options;
    this.call = call;
    this.identity = 1 + parts.scheduler().random(Long.MAX_VALUE - 1);
    this.decider = parts.roster().registry();
  }

  Future<Void> run() {
    if (inventory.isDeciding(groupId)) {
      return busy("is being created");
    }
    inventory.deciding(groupId, identity);
    return registry
        .reserve(groupId, identity)
        .compose(
            status -> {
              long known = status.groups().isEmpty() ? 0 : status.groups().get(0).identity();
              return inventory
                  .take(groupId, known, node -> false)
                  .compose(found -> proceed(status, found));
            })
        .andThen(done -> inventory.decided(groupId));
  }

  private <T> Future<T> busy(String condition) {
    return Future.failedFuture(LifecycleErrors.busy(format("group '%s' %s", groupId, condition)));
  }

  private Future<Void> proceed(IdStatus status, Holdings found) {
    if (!status.groups().isEmpty()) {
      return confirm(
          Collections.max(
              status.groups(),
              Comparator.comparingInt(group -> found.started(group.identity()).size())),
          found);
    }
    if (status.reservedFor() != identity) {
      return found.isDeciding(status.reservedFor())
          ? busy("is being created")
          : registry
              .release(groupId, status.reservedFor())
              .compose(released -> busy("is being created"));
    }
    return GuardedCalls.guarded(() -> prepare(found))
        .compose(
            charter -> commit(charter, status.ticket()),
            cause ->
                registry
                    .release(groupId, identity)
                    .transform(released -> Future.failedFuture(cause)));
  }

  /** Succeeds if the registered group is the requested one, and has started. */
  private Future<Void> confirm(Registration group, Holdings found) {
    // While a replica may be left, the tombstone alone could be that of an abandoned history.
    boolean isGone = found.started(group.identity()).isEmpty() && found.unreachable().isEmpty();
    if (found.isDestroyed(group.identity()) && (group.phase() == Phase.ENDING || isGone)) {
      return registry.ended(groupId, group.identity()).compose(ended -> busy("is being destroyed"));
    }
    if (group.phase() == Phase.ENDING) {
      return busy("is being destroyed, which needs its quorum or a forced destruction");
    }
    call.requireRepeatable();
    group.charter().requireRepeatedBy(groupId, options);
    Set<String> prepared =
        found.replicas(held -> held.isPrepared() && held.identity() == group.identity()).keySet();
    if (found.isDeciding(group.identity()) && call.isEarly()) {
      return busy("is being created");
    }
    if (!found.replicas(held -> !held.isPrepared() && held.continues(group.identity())).isEmpty()) {
      return Future.succeededFuture();
    }
    if (!prepared.isEmpty()) {
      return audit(prepared).compose(audited -> busy("is being created"));
    }
    if (!found.unreachable().isEmpty()) {
      return Future.failedFuture(
          LifecycleErrors.rejected(
              Rejected.Reason.NODE_UNAVAILABLE,
              format(
                  "group '%s' exists, but none of its replicas answers: start %s",
                  groupId, String.join(", ", found.unreachable()))));
    }
    return call.isEarly() ? busy("is moving") : Future.failedFuture(LifecycleErrors.lost(groupId));
  }

  private Future<Void> audit(Collection<String> nodes) {
    return calls.toAll(nodes, HostProtocol.AUDIT, GroupRef.any(groupId));
  }

  private Future<GroupCharter> prepare(Holdings found) {
    if (!found.live().isEmpty()) {
      return busy(
          format(
              "has replicas of a former group on %s, which are deleted by themselves or by a forced destruction",
              found.live().keySet()));
    }
    GroupCharter charter = GroupCharter.of(identity, call.place(), options.getOverrides());
    List<String> present =
        charter.founderIds().stream().filter(found.byNode()::containsKey).toList();
    List<String> silent =
        charter.founderIds().stream().filter(id -> !present.contains(id)).toList();
    if (present.size() <= silent.size()
        || silent.stream().anyMatch(this::isAwaited)
        || charter.founders().stream()
            .noneMatch(founder -> founder.priority() > 0 && present.contains(founder.id()))) {
      throw calls.missing(silent);
    }
    for (String id : charter.founderIds()) {
      Holding holding = found.byNode().get(id);
      if (holding != null && (holding.replica() != null || holding.isDeleting())) {
        return audit(found.replicas(held -> true).keySet())
            .compose(audited -> Future.failedFuture(LifecycleErrors.occupied(id, groupId)));
      }
      if (parts.roster().excludes(id)) {
        throw LifecycleErrors.drained(id);
      }
      if (holding != null && holding.refusal(id) != null) {
        throw holding.refusal(id);
      }
    }
    return launch
        .prepare(groupId, charter, present, decider)
        .compose(bound -> call.fill(bound, present).map(bound))
        .recover(cause -> abort(present, cause));
  }

  /** A node that was up a moment ago, or has only just become known, is probably starting. */
  private boolean isAwaited(String nodeId) {
    PeerHost peer = parts.liveness().peer(nodeId);
    return peer == null
        || parts.endpoint().isOlder(nodeId)
        || (call.isEarly() && (peer.isUp() || !calls.hasWaitedForNode(peer.since())));
  }

  private <T> Future<T> abort(List<String> nodes, Throwable cause) {
    return calls
        .toAll(nodes, HostProtocol.ABORT, new GroupRef(groupId, identity))
        .transform(done -> Future.failedFuture(cause));
  }

  /**
   * If the outcome stays unknown, the prepared replicas ask the registry; see {@link ReplicaAudit}.
   */
  private Future<Void> commit(GroupCharter charter, long ticket) {
    call.committing();
    return registry
        .create(groupId, charter, ticket)
        .compose(
            status ->
                status.phase() == null
                    ? abort(
                        charter.founderIds(),
                        LifecycleErrors.busy(
                            format(
                                "another operation has interrupted the creation of group '%s'",
                                groupId)))
                    : launch.start(groupId, charter));
  }
}
