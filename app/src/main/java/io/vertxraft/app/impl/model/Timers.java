package io.vertxraft.app.impl.model;

import io.vertxraft.impl.bytes.Digests;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.pcollections.TreePMap;

/** The pending timers, in the order in which they fire. */
final class Timers {
  /**
   * A scheduled write. Its components are part of the snapshot format.
   *
   * @param index the log index of the write that scheduled it
   */
  record Timer(long id, long dueMs, long index, String tag, byte[] payload) {}

  /**
   * Persistent for a managed model. Other models must run without that library, which their
   * programs on the module path do not require.
   */
  private Map<Long, Timer> byId;

  private final boolean isPersistent;
  private final TreeSet<Timer> byDueTime =
      new TreeSet<>(Comparator.comparingLong(Timer::dueMs).thenComparingLong(Timer::id));
  private long nextDueMs = Long.MAX_VALUE;
  private long checksum;

  Timers(boolean isPersistent) {
    this.isPersistent = isPersistent;
    this.byId = isPersistent ? TreePMap.<Long, Timer>empty() : new HashMap<>();
  }

  void add(Timer timer) {
    if (isPersistent) {
      byId = ((TreePMap<Long, Timer>) byId).plus(timer.id(), timer);
    } else {
      byId.put(timer.id(), timer);
    }
    checksum += hash(timer);
    byDueTime.add(timer);
    nextDueMs = Math.min(nextDueMs, timer.dueMs());
  }

  /** Removes a timer; returns null if there is none with this id. */
  Timer remove(long id) {
    Timer timer = isPersistent ? byId.get(id) : byId.remove(id);
    if (timer != null) {
      byId = isPersistent ? ((TreePMap<Long, Timer>) byId).minus(id) : byId;
      checksum -= hash(timer);
      byDueTime.remove(timer);
      nextDueMs = byDueTime.isEmpty() ? Long.MAX_VALUE : byDueTime.first().dueMs();
    }
    return timer;
  }

  /** Removes the first timer if it is due; otherwise returns null. */
  Timer pollDue(long timeMs) {
    return nextDueMs <= timeMs && !byId.isEmpty() ? remove(byDueTime.first().id()) : null;
  }

  /** Returns the first due time, or {@code Long.MAX_VALUE}. */
  long nextDueMs() {
    return nextDueMs;
  }

  Collection<Timer> all() {
    return byDueTime;
  }

  /** Returns a managed model's timers in the order of their ids, unaffected by later changes. */
  Collection<Timer> capture() {
    return byId.values();
  }

  /** Returns a sum over the ids and due times. */
  long checksum() {
    return checksum;
  }

  /** Members of different releases compare the sum, so this function must never change. */
  private static long hash(Timer timer) {
    return Digests.mix(Digests.mix(timer.id()) + timer.dueMs());
  }
}
