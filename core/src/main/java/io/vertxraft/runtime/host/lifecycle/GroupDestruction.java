package io.vertxraft.runtime.host.lifecycle;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.protocol.LogHistory;
import io.vertxraft.runtime.host.link.Throttle;
import io.vertxraft.runtime.host.model.Holding;
import io.vertxraft.runtime.host.model.IdStatus;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.model.Registration;
import io.vertxraft.runtime.host.model.Registration.Phase;
import io.vertxraft.runtime.host.registry.RegistryClient;
import io.vertxraft.runtime.host.replica.Holdings;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Inventory;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.replica.LocalReplicas;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.wire.GroupRef;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.host.wire.ReplicaMessages.Destroyed;
import io.vertxraft.runtime.host.wire.ReplicaMessages.Termination;
import io.vertxraft.runtime.node.ReplicaControl;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Serves {@code destroyGroup}: records the decision in the registry, lets the leader commit the
 * terminal entry, and then notifies the replicas. Confined to the host's context.
 */
public final class GroupDestruction {
  private static final int IN_FLIGHT_MAX = 128;
  private static final int WAITING_MAX = 100_000;

  private final HostParts parts;
  private final LifecycleCalls calls;
  private final Inventory inventory;
  private final LocalReplicas replicas;
  private final Throttle throttle;
  private final RegistryClient registry;
  private final RegistryFounding founding;

  /** The identities of the groups that this host is finishing off for the registry. */
  private final Set<Long> resumed = new HashSet<>();

  GroupDestruction(
      HostParts parts,
      LifecycleCalls calls,
      Inventory inventory,
      LocalReplicas replicas,
      RegistryClient registry,
      RegistryFounding founding) {
    this.registry = registry;
    this.founding = founding;
    this.parts = parts;
    this.calls = calls;
    this.inventory = inventory;
    this.replicas = replicas;
    this.throttle = new Throttle(parts.scheduler(), IN_FLIGHT_MAX);
  }

  /** Deletes the local replica of a group that has ended. */
  public Future<Void> destroyed(Destroyed report) {
    return replicas.destroyed(report.group().groupId(), report.group().identity(), report.ending());
  }

  Future<Void> destroy(String groupId) {
    if (throttle.waiting() >= WAITING_MAX) {
      throw LifecycleErrors.rejected(
          Rejected.Reason.OVERLOADED,
          format("%d groups wait to be destroyed: retry with backoff", WAITING_MAX));
    }
    return throttle.run(() -> lookUp(groupId).compose(status -> run(groupId, status)));
  }

  /** Yields null if the cluster has no registry. */
  private Future<IdStatus> lookUp(String groupId) {
    return founding
        .hasRegistry()
        .compose(has -> has ? registry.read(groupId) : Future.succeededFuture());
  }

  private Future<Void> run(String groupId, IdStatus status) {
    LeaderRequest request = new LeaderRequest(parts, calls, inventory, groupId);
    request.decideBy(() -> decide(groupId, request, status));
    if (status == null) {
      return end(groupId, request)
          .recover(
              cause ->
                  parts.roster().exists()
                      ? Future.failedFuture(cause)
                      : abandon(groupId, request.found(), cause));
    }
    if (status.groups().size() > 1) {
      throw LifecycleErrors.duplicated(groupId);
    }
    if (status.groups().isEmpty()) {
      // A forced recovery may have left replicas behind.
      return inventory
          .take(groupId, 0, node -> false)
          .compose(
              found ->
                  found.live().isEmpty()
                      ? deleteLeftovers(groupId, found, status.wasUsed())
                      : end(groupId, request));
    }
    request.expect(status.groups().get(0).identity());
    return end(groupId, request);
  }

  /** Ends the destruction of an id without a group, whose former replicas may have been kept. */
  private Future<Void> deleteLeftovers(String groupId, Holdings found, boolean wasUsed) {
    return notifyReplicas(groupId, found.replicas(held -> found.isDestroyed(held.identity())))
        .compose(
            done ->
                wasUsed
                    ? Future.succeededFuture()
                    : Future.failedFuture(LifecycleErrors.notFound(groupId)));
  }

  /** Decides only once the group has a leader, so that a rejected call changes nothing. */
  private Future<?> decide(String groupId, LeaderRequest request, IdStatus status) {
    Holding.Held target =
        Collections.max(
            request.found().started(request.identity()).values(),
            Comparator.comparingLong(Holding.Held::index));
    if (status == null
        && request.found().live().values().stream()
            .anyMatch(held -> held.leaderId() != null && !target.continues(held.identity()))) {
      throw LifecycleErrors.duplicated(groupId);
    }
    if (!parts.roster().exists()) {
      return Future.succeededFuture();
    }
    for (String member : target.members()) {
      if (parts.endpoint().isOlder(member)) {
        throw LifecycleErrors.plainNode(member);
      }
    }
    return registry
        .advance(
            groupId,
            new Registration(target.identity(), Phase.ENDING, target.charter()),
            target.formerIdentities())
        .recover(cause -> undecided(groupId, cause));
  }

  private static <T> Future<T> undecided(String groupId, Throwable cause) {
    return Future.failedFuture(
        LifecycleErrors.undecided(format("group '%s' may be destroyed", groupId), cause));
  }

  /** Finishes a decided destruction, whose caller may have gone. */
  void resume(String groupId, long identity) {
    if (resumed.size() < IN_FLIGHT_MAX && resumed.add(identity)) {
      LeaderRequest request = new LeaderRequest(parts, calls, inventory, groupId);
      request.pin(identity);
      end(groupId, request)
          .recover(cause -> calls.pause(calls.patienceNanos()))
          .onComplete(done -> resumed.remove(identity));
    }
  }

  /** See {@link io.vertxraft.RaftHost#forceDestroyGroup(String, String)}; the node may be null. */
  Future<Void> force(String groupId, String nodeId) {
    return lookUp(groupId)
        .compose(
            status ->
                inventory
                    .take(groupId, 0, node -> false)
                    .compose(found -> purge(groupId, nodeId, status, found)));
  }

  private Future<Void> purge(String groupId, String nodeId, IdStatus status, Holdings found) {
    Set<Long> doomed = doomed(groupId, nodeId, status, found);
    if (doomed.isEmpty()) {
      return deleteLeftovers(
          groupId, found, found.hasDestroyed() || (status != null && status.wasUsed()));
    }
    List<Future<Void>> purges =
        status == null
            ? List.of()
            : doomed.stream().map(identity -> registry.purge(groupId, identity)).toList();
    return Future.all(purges)
        .compose(
            purged ->
                notifyReplicas(groupId, found.replicas(held -> doomed.contains(held.identity()))),
            cause -> undecided(groupId, cause));
  }

  /**
   * Returns the identity of the group on a node, or else those of the id's only group and of its
   * predecessors.
   */
  private Set<Long> doomed(String groupId, String nodeId, IdStatus status, Holdings found) {
    Set<Long> identities = new TreeSet<>();
    found
        .live()
        .forEach(
            (node, held) -> {
              if (nodeId == null || nodeId.equals(node)) {
                if (held.identity() == 0) {
                  requireNoFirstElection(groupId, held, found);
                }
                identities.add(held.identity());
              }
            });
    if (nodeId != null) { // An emptied node may have been refilled by the group that is to be kept.
      List<Long> lost = status == null ? List.of() : lostDuplicates(nodeId, status, found);
      if (!lost.isEmpty()) {
        return new TreeSet<>(lost);
      }
      if (!identities.isEmpty()
          && status != null
          && status.groups().size() == 1
          && identities.contains(status.groups().get(0).identity())
          && found.live().values().stream()
              .allMatch(held -> identities.contains(held.identity()))) {
        throw new IllegalArgumentException(
            format(
                "%s is named, but only one group has the id '%s': name no node to destroy that group",
                nodeId, groupId));
      }
      if (identities.isEmpty()) {
        throw found.byNode().containsKey(calls.node(nodeId).getNodeId())
            ? LifecycleErrors.noReplica(nodeId, groupId)
            : calls.missing(List.of(nodeId));
      }
      return identities;
    }
    if (status == null && identities.isEmpty() && !found.unreachable().isEmpty()) {
      throw calls.missing(found.unreachable());
    }
    if (status != null) {
      status.groups().forEach(group -> identities.add(group.identity()));
    }
    if (identities.stream().filter(identity -> identity != 0).count() > 1
        && found.live().values().stream()
            .noneMatch(
                held -> held.identity() != 0 && identities.stream().allMatch(held::continues))) {
      throw LifecycleErrors.duplicated(groupId);
    }
    return identities;
  }

  /** No tombstone can name the identity that the silent members of such a replica would draw. */
  private void requireNoFirstElection(String groupId, Holding.Held held, Holdings found) {
    if (!held.isRestored()) {
      throw LifecycleErrors.busy(
          format("a replica of group '%s' is waiting for its first leader", groupId));
    }
    requireAnswers(found, null);
  }

  /** Fails if a node is silent, unless it is the given one or is decommissioned. */
  private void requireAnswers(Holdings found, String except) {
    List<String> silent =
        found.unreachable().stream()
            .filter(id -> !id.equals(except) && !parts.roster().excludes(id))
            .toList();
    if (!silent.isEmpty()) {
      throw calls.missing(silent);
    }
  }

  /**
   * Returns the duplicates that no node holds, except perhaps the given one, which has been emptied
   * or is down.
   */
  private List<Long> lostDuplicates(String nodeId, IdStatus status, Holdings found) {
    List<Long> lost =
        status.groups().stream()
            .map(Registration::identity)
            .filter(identity -> found.started(identity).isEmpty())
            .toList();
    if (lost.isEmpty()
        || lost.size() == status.groups().size()
        || parts.roster().state(nodeId) == null) {
      return List.of();
    }
    requireAnswers(found, nodeId);
    return lost;
  }

  /** Commits the terminal entry. */
  private Future<Void> end(String groupId, LeaderRequest request) {
    return calls
        .repeat(
            () ->
                request
                    .send(HostProtocol.DESTROY, group -> group)
                    .map(answer -> answer != null && answer.isCommitted() ? answer : null))
        .compose(
            committed -> notifyReplicas(groupId, request, committed.ending()),
            cause ->
                LifecycleErrors.is(cause, Rejected.Reason.GROUP_DESTROYED)
                    ? notifyReplicas(groupId, request, LogHistory.UNKNOWN)
                    : Future.failedFuture(request.outcome(cause)));
  }

  /** Waits until the replicas on the nodes that are up are deleted. */
  private Future<Void> notifyReplicas(String groupId, LeaderRequest request, LogHistory ending) {
    long identity = request.identity();
    Holdings found = request.found();
    // If the registry misses this, its leader finds the tombstones.
    Future<?> freed =
        parts.roster().exists() && identity != 0
            ? registry.ended(groupId, identity)
            : Future.succeededFuture();
    return LifecycleCalls.settled(
        List.of(
            freed,
            notifyReplicas(
                groupId,
                found.replicas(
                    held -> held.identity() == identity || found.isDestroyed(held.identity())),
                identity,
                ending)));
  }

  private Future<Void> notifyReplicas(String groupId, Map<String, Holding.Held> holders) {
    return notifyReplicas(groupId, holders, 0, LogHistory.UNKNOWN);
  }

  /** Notifies the holders, and passes the history of its end to those of one identity. */
  private Future<Void> notifyReplicas(
      String groupId, Map<String, Holding.Held> holders, long identity, LogHistory ending) {
    List<Future<Void>> deleted = new ArrayList<>();
    holders.forEach(
        (node, held) ->
            deleted.add(
                calls.whileUp(
                    node,
                    HostProtocol.DESTROYED,
                    new Destroyed(
                        new GroupRef(groupId, held.identity()),
                        held.identity() == identity ? ending : LogHistory.UNKNOWN))));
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

  public Future<Termination> terminate(GroupRef group) {
    Replica replica = LeaderRequest.leading(parts, group);
    Rejected plain = LeaderRequest.plainMember(parts, replica.view().configuration(), null);
    if (plain != null) {
      return Future.failedFuture(plain);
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
                    .map(
                        done ->
                            new Termination(
                                isCommitted,
                                parts.replicas().ending(replica.groupId(), identity))));
  }
}
