package io.vertxraft.app.impl.model;

import io.vertxraft.impl.bytes.Digests;
import java.util.Collection;
import java.util.Comparator;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** The pending timers at one time. Immutable, so a refusal and a snapshot just keep a reference. */
final class Timers {
  /**
   * A scheduled write. Its components are part of the snapshot format.
   *
   * @param index the log index of the write that scheduled it
   */
  record Timer(long id, long dueMs, long index, String tag, byte[] payload) {}

  static final Timers NONE =
      new Timers(
          TreePMap.empty(),
          TreePSet.empty(Comparator.comparingLong(Timer::dueMs).thenComparingLong(Timer::id)),
          0);

  private final TreePMap<Long, Timer> byId;
  private final TreePSet<Timer> byDueTime;
  private final long checksum;

  /** Null if there is no timer. */
  private final Timer next;

  private Timers(TreePMap<Long, Timer> byId, TreePSet<Timer> byDueTime, long checksum) {
    this.byId = byId;
    this.byDueTime = byDueTime;
    this.checksum = checksum;
    this.next = byDueTime.isEmpty() ? null : byDueTime.first();
  }

  Timers with(Timer timer) {
    return new Timers(byId.plus(timer.id(), timer), byDueTime.plus(timer), checksum + hash(timer));
  }

  Timers without(Timer timer) {
    return new Timers(byId.minus(timer.id()), byDueTime.minus(timer), checksum - hash(timer));
  }

  /** Members of different releases compare the sum, so this function must never change. */
  private static long hash(Timer timer) {
    return Digests.mix(Digests.mix(timer.id()) + timer.dueMs());
  }

  /** Returns a timer, or null. */
  Timer get(long id) {
    return byId.get(id);
  }

  /** Returns the first timer if it is due; otherwise null. */
  Timer due(long timeMs) {
    return next != null && next.dueMs() <= timeMs ? next : null;
  }

  /** Returns the first due time, or {@code Long.MAX_VALUE}. */
  long nextDueMs() {
    return next == null ? Long.MAX_VALUE : next.dueMs();
  }

  /** Returns a sum over the ids and due times. */
  long checksum() {
    return checksum;
  }

  /** Returns the timers in the order in which they fire. */
  Collection<Timer> all() {
    return byDueTime;
  }

  /** Returns the timers in the order of their ids. */
  Collection<Timer> byId() {
    return byId.values();
  }
}
