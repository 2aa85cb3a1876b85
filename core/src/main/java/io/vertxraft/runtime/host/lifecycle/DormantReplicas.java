package io.vertxraft.runtime.host.lifecycle;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.runtime.host.link.Roster;
import io.vertxraft.runtime.host.link.Throttle;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.replica.LocalReplicas;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.replica.ReplicaTable;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Opens the stored replicas after a start. One that a caller needs opens at once. The others open
 * at the rate that the processors allow: first those that a peer needs, then those with timers.
 * Confined to the host's context.
 *
 * <p>A dormant replica is like one whose node is down: it sends nothing, and its messages are lost.
 * The order of opening therefore has no effect on safety.
 */
final class DormantReplicas {
  private final HostParts parts;
  private final LifecycleCalls calls;
  private final LocalReplicas replicas;
  private final Throttle forCallers;
  private final Throttle inBackground;

  /** The replicas that wait, and those of them that a peer needs. */
  private final Set<Replica> waiting = new LinkedHashSet<>();

  private final Set<Replica> neededByPeers = new LinkedHashSet<>();
  private final Promise<Void> allOpen = Promise.promise();
  private int unopened;

  DormantReplicas(HostParts parts, LifecycleCalls calls, LocalReplicas replicas) {
    this.parts = parts;
    this.calls = calls;
    this.replicas = replicas;
    int limit = parts.options().getCampaignsMax();
    this.forCallers = new Throttle(parts.scheduler(), limit);
    this.inBackground = new Throttle(parts.scheduler(), limit, parts.electionTimeoutNanos() / 4);
    parts.replicas().onNeed(this::needed);
  }

  /** Completes when every replica has started or failed, and waits for no peer. */
  Future<Void> open(List<Replica> stored) {
    stored.stream()
        .sorted(
            Comparator.comparing((Replica replica) -> !replica.groupId().equals(Roster.REGISTRY))
                .thenComparing(replica -> !replica.record().hasTimers()))
        .forEach(waiting::add);
    unopened = waiting.size();
    if (unopened == 0) {
      allOpen.complete();
    }
    for (Replica replica : stored) {
      replica.markDormant();
      Future<Void> unused = inBackground.run(this::openNext);
    }
    return allOpen.future();
  }

  private void needed(Replica replica, ReplicaTable.Need need) {
    if (need == ReplicaTable.Need.CALL && waiting.remove(replica)) {
      neededByPeers.remove(replica);
      Future<Void> unused = forCallers.run(() -> open(replica));
    } else if (waiting.contains(replica)) {
      neededByPeers.add(replica);
    }
  }

  private Future<Void> openNext() {
    if (waiting.isEmpty()) {
      return Future.succeededFuture();
    }
    Replica next = (neededByPeers.isEmpty() ? waiting : neededByPeers).iterator().next();
    waiting.remove(next);
    neededByPeers.remove(next);
    return open(next);
  }

  /**
   * Skips a replica that was started, stopped or deleted while it waited. A state machine that is
   * slow to open delays the next replica by one election timeout at most.
   */
  private Future<Void> open(Replica replica) {
    Future<Void> opened =
        replicas.inTurn(
            replica.groupId(),
            () ->
                parts.replicas().get(replica.groupId()) == replica && replica.isDormant()
                    ? replicas.run(replica, false)
                    : Future.succeededFuture());
    opened.onComplete(
        done -> {
          if (--unopened == 0) {
            allOpen.complete();
          }
        });
    return calls.atMost(parts.electionTimeoutNanos(), opened);
  }
}
