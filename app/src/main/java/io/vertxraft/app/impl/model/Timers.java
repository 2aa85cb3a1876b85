package io.vertxraft.app.impl.model;

import io.vertxraft.app.impl.browse.RowBrowser;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.state.TimedState;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** The pending timers, in the order in which they fire. */
final class Timers implements TimedState.Timers {
  /**
   * A scheduled write. Its components are part of the snapshot format.
   *
   * @param index the log index of the write that scheduled it
   */
  record Timer(long id, long dueMs, long index, String tag, byte[] payload)
      implements RowBrowser.Timer {
    /** Returns the timer that stands for the end of a session, until the leader has handled it. */
    static Timer ofSessionEnd(long sessionId, long timeMs, long index) {
      return new Timer(-sessionId, timeMs, index, SESSION_END, new byte[0]);
    }

    @Override
    public byte[] toRow() {
      return SnapshotFiles.toRow(this);
    }

    /** A leader has each timer twice, in its state and in its fork. */
    private long heapBytes() {
      return 2L * (OVERHEAD_BYTES + payload.length);
    }

    /** Returns the session whose end this stands for, or 0. */
    long endedSession() {
      return Math.max(0, -id);
    }
  }

  /** No write can have this tag. */
  static final String SESSION_END = "(session end)";

  /** The approximate memory of a timer beyond its payload, with its nodes in both trees. */
  private static final int OVERHEAD_BYTES = 200;

  private static final Comparator<Timer> BY_DUE_TIME =
      Comparator.comparingLong(Timer::dueMs).thenComparingLong(Timer::id);

  /**
   * Persistent for a row state. Other models must run without that library, which their programs on
   * the module path do not require.
   */
  private Map<Long, Timer> byId;

  private final boolean isPersistent;
  private volatile NavigableSet<Timer> byDueTime;
  private volatile long nextDueMs = Long.MAX_VALUE;
  private final AtomicLong fired = new AtomicLong();

  /** The due timers that remain, unless the set is persistent, which any thread can count. */
  private volatile long due;

  private long checksum;
  private long heapBytes;

  Timers(boolean isPersistent) {
    this.isPersistent = isPersistent;
    this.byId = isPersistent ? TreePMap.<Long, Timer>empty() : new HashMap<>();
    this.byDueTime = isPersistent ? TreePSet.empty(BY_DUE_TIME) : new TreeSet<>(BY_DUE_TIME);
  }

  /** Returns a copy of a row state's timers, in constant time. */
  Timers fork() {
    Timers copy = new Timers(true);
    copy.byId = byId;
    copy.byDueTime = byDueTime;
    copy.nextDueMs = nextDueMs;
    copy.checksum = checksum;
    copy.heapBytes = heapBytes;
    return copy;
  }

  void add(Timer timer) {
    if (isPersistent) {
      byId = ((TreePMap<Long, Timer>) byId).plus(timer.id(), timer);
      byDueTime = ((TreePSet<Timer>) byDueTime).plus(timer);
    } else {
      byId.put(timer.id(), timer);
      byDueTime.add(timer);
    }
    checksum += hash(timer);
    heapBytes += timer.heapBytes();
    nextDueMs = Math.min(nextDueMs, timer.dueMs());
  }

  /** Removes a timer; returns null if there is none with this id. */
  Timer remove(long id) {
    Timer timer = isPersistent ? byId.get(id) : byId.remove(id);
    if (timer != null) {
      if (isPersistent) {
        byId = ((TreePMap<Long, Timer>) byId).minus(id);
        byDueTime = ((TreePSet<Timer>) byDueTime).minus(timer);
      } else {
        byDueTime.remove(timer);
      }
      checksum -= hash(timer);
      heapBytes -= timer.heapBytes();
      nextDueMs = byDueTime.isEmpty() ? Long.MAX_VALUE : byDueTime.first().dueMs();
    }
    return timer;
  }

  /** Removes the first timer if it is due; otherwise returns null. */
  Timer pollDue(long timeMs) {
    long counted = due;
    if (nextDueMs > timeMs || byId.isEmpty()) {
      if (counted != 0) {
        due = 0;
      }
      return null;
    }
    if (!isPersistent) {
      due = (counted == 0 ? count(timeMs) : counted) - 1;
    }
    fired.incrementAndGet();
    return remove(byDueTime.first().id());
  }

  /** Takes logarithmic time if the set is persistent, and otherwise visits the due timers. */
  private long count(long timeMs) {
    return byDueTime.headSet(new Timer(Long.MAX_VALUE, timeMs, 0, "", null), true).size();
  }

  @Override
  public long dueAt(long timeMs) {
    return isPersistent ? count(timeMs) : due;
  }

  @Override
  public long fired() {
    return fired.get();
  }

  @Override
  public long nextDueMs() {
    return nextDueMs;
  }

  Collection<Timer> all() {
    return byDueTime;
  }

  /** Returns a row state's timers in the order of their ids, unaffected by later changes. */
  Collection<Timer> capture() {
    return byId.values();
  }

  long heapBytes() {
    return heapBytes;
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
