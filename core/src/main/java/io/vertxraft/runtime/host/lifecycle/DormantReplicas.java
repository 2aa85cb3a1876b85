package io.vertxraft.runtime.host.lifecycle;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.runtime.host.link.Throttle;
import io.vertxraft.runtime.host.model.Roster;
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
 * Opens the stored replicas after a start. They open at the rate that the processors allow: first
 * those that a caller needs, then those that a peer needs, then those with timers. Confined to the
 * host's context.
 *
 * <p>A dormant replica is like one whose node is down: it sends nothing, and its messages are lost.
 * The order of opening therefore has no effect on safety.
 */
final class DormantReplicas {
  /**
   * For how many election timeouts after the start the background yields to callers. A cold JVM
   * cannot serve both, but steady calls must not keep the other replicas dormant.
   */
  private static final int COLD_TIMEOUTS = 30;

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
  private long coldUntil;

  /** The replicas that were opened for callers, and may not know a leader yet. */
  private final Set<Replica> called = new LinkedHashSet<>();

  DormantReplicas(HostParts parts, LifecycleCalls calls, LocalReplicas replicas) {
    this.parts = parts;
    this.calls = calls;
    this.replicas = replicas;
    int limit = parts.options().getCampaignsMax();
    long targetNanos = parts.electionTimeoutNanos() / 4;
    this.forCallers = new Throttle(parts.scheduler(), limit, targetNanos);
    this.inBackground = new Throttle(parts.scheduler(), limit, targetNanos);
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
    coldUntil = parts.scheduler().nanoTime() + COLD_TIMEOUTS * parts.electionTimeoutNanos();
    if (unopened == 0) {
      allOpen.complete();
    }
    for (Replica replica : stored) {
      replica.markDormant();
      Future<Void> unused = inBackground.run(this::backgroundTurn);
    }
    return allOpen.future();
  }

  private void needed(Replica replica, ReplicaTable.Need need) {
    if (need == ReplicaTable.Need.CALL && waiting.remove(replica)) {
      neededByPeers.remove(replica);
      if (!replica.groupId().equals(Roster.REGISTRY)) {
        called.add(replica);
      }
      Future<Void> unused = forCallers.run(() -> open(replica));
    } else if (waiting.contains(replica)) {
      neededByPeers.add(replica);
    }
  }

  /** A slow turn also shrinks the throttle's window. */
  private Future<Void> backgroundTurn() {
    boolean isCold = parts.scheduler().nanoTime() - coldUntil < 0;
    called.removeIf(replica -> !isCold || replica.view().leaderId() != null);
    return called.isEmpty()
        ? openNext()
        : calls.pause(parts.electionTimeoutNanos() / 2).transform(over -> openNext());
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
