package io.vertxraft.runtime.host.liveness;

import io.vertxraft.consensus.WakeCause;
import io.vertxraft.runtime.hosting.Supervision.Supervised;
import io.vertxraft.spi.RaftScheduler;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntSupplier;

/**
 * Paces the wake-ups that a change of node liveness causes on one event loop. Thousands at once
 * would delay the pings, which would wake the remaining groups too. A replica sees the liveness of
 * the moment at which its turn comes, so most groups sleep through a brief outage. Callers and Raft
 * messages wake a replica without delay. Confined to the event loop.
 */
final class WakeQueue {
  private static final int CHECKS_PER_TASK = 64;

  private final RaftScheduler scheduler;
  private final IntSupplier wakingMax;

  /** The replicas to check, each with whether it must wake whatever the liveness is. */
  private final Map<Supervised, Boolean> waiting = new LinkedHashMap<>();

  /** The replicas that have woken and are not quiescent again, with the times of their wake-ups. */
  private final Map<Supervised, Long> waking = new LinkedHashMap<>();

  private boolean isScheduled;

  WakeQueue(RaftScheduler scheduler, IntSupplier wakingMax) {
    this.scheduler = scheduler;
    this.wakingMax = wakingMax;
  }

  void add(Supervised replica, boolean isMismatched) {
    waiting.merge(replica, isMismatched, Boolean::logicalOr);
    schedule();
  }

  /** Reports that a replica is quiescent again. */
  void settled(Supervised replica) {
    waking.remove(replica);
    schedule();
  }

  void remove(Supervised replica) {
    waiting.remove(replica);
    settled(replica);
  }

  /** Stops waiting for the replicas that woke before the given time. */
  void expire(long before) {
    waking.values().removeIf(since -> since - before < 0);
    schedule();
  }

  private boolean mayGoOn() {
    return !waiting.isEmpty() && waking.size() < wakingMax.getAsInt();
  }

  private void schedule() {
    if (!isScheduled && mayGoOn()) {
      isScheduled = true;
      // A timer, unlike a task, lets the event loop read its sockets first.
      scheduler.schedule(1, this::check);
    }
  }

  private void check() {
    isScheduled = false;
    for (int i = 0; i < CHECKS_PER_TASK && mayGoOn(); i++) {
      Supervised replica = waiting.keySet().iterator().next();
      boolean isMismatched = waiting.remove(replica);
      boolean wasQuiescent = replica.isQuiescent();
      replica.livenessChanged();
      if (isMismatched) {
        replica.wake(WakeCause.LEADER_MISMATCH);
      }
      if (wasQuiescent && !replica.isQuiescent()) {
        waking.put(replica, scheduler.nanoTime());
      }
    }
    schedule();
  }
}
