package io.vertxraft.runtime.host.liveness;

import io.vertxraft.spi.RaftScheduler;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * Limits the concurrent campaigns on one event loop. Replicas for which callers wait go first.
 * Confined to that event loop.
 *
 * @param <T> a replica
 */
final class CampaignSlots<T> {
  private final IntSupplier slots;
  private final RaftScheduler scheduler;
  private final Consumer<T> granted;

  /** The holders with the times at which they took their slots, oldest first. */
  private final Map<T, Long> held = new LinkedHashMap<>();

  private final Set<T> urgent = new LinkedHashSet<>();
  private final Set<T> waiting = new LinkedHashSet<>();
  private boolean isGranting;

  /** Creates free slots; {@code granted} is called when a queued replica has been given one. */
  CampaignSlots(IntSupplier slots, RaftScheduler scheduler, Consumer<T> granted) {
    this.slots = slots;
    this.scheduler = scheduler;
    this.granted = granted;
  }

  /** Returns whether the replica holds a slot now; otherwise it is queued. */
  boolean take(T replica, boolean isUrgent) {
    if (held.containsKey(replica)) {
      return true;
    }
    if (held.size() < slots.getAsInt() && urgent.isEmpty() && waiting.isEmpty()) {
      held.put(replica, scheduler.nanoTime());
      return true;
    }
    if (isUrgent) {
      waiting.remove(replica);
    }
    (isUrgent ? urgent : waiting).add(replica);
    return false;
  }

  void release(T replica) {
    urgent.remove(replica);
    waiting.remove(replica);
    held.remove(replica);
    grantSoon();
  }

  /** Frees the slots of attempts that began before the given time and are evidently unanswered. */
  void expire(long before) {
    held.values().removeIf(since -> since - before < 0);
    grantSoon();
  }

  private boolean canGrant() {
    return held.size() < slots.getAsInt() && !(urgent.isEmpty() && waiting.isEmpty());
  }

  /** Grants in a task of its own, so that one replica never runs within another's turn. */
  private void grantSoon() {
    if (!isGranting && canGrant()) {
      isGranting = true;
      scheduler.execute(this::grant);
    }
  }

  private void grant() {
    isGranting = false;
    while (canGrant()) {
      Iterator<T> first = (urgent.isEmpty() ? waiting : urgent).iterator();
      T replica = first.next();
      first.remove();
      held.put(replica, scheduler.nanoTime());
      granted.accept(replica);
    }
  }
}
