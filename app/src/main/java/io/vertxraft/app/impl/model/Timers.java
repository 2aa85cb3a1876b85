package io.vertxraft.app.impl.model;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

/** The pending timers, in the order in which they fire. */
final class Timers {
  /**
   * A scheduled write. Its components are part of the snapshot format.
   *
   * @param index the log index of the write that scheduled it
   */
  record Timer(long id, long dueMs, long index, String tag, byte[] payload) {}

  private final Map<Long, Timer> byId = new HashMap<>();
  private final TreeSet<Timer> byDueTime =
      new TreeSet<>(Comparator.comparingLong(Timer::dueMs).thenComparingLong(Timer::id));
  private long nextDueMs = Long.MAX_VALUE;

  void add(Timer timer) {
    byId.put(timer.id(), timer);
    byDueTime.add(timer);
    nextDueMs = Math.min(nextDueMs, timer.dueMs());
  }

  /** Removes a timer; returns null if there is none with this id. */
  Timer remove(long id) {
    Timer timer = byId.remove(id);
    if (timer != null) {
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
}
