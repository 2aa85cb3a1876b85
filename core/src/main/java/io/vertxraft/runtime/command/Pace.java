package io.vertxraft.runtime.command;

import java.util.concurrent.TimeUnit;

/**
 * Measures how long a queue takes for one item. Updated on the node's context, and read on any
 * thread.
 *
 * <p>A sample shows the capacity only if it leaves more items than it has completed. Otherwise it
 * shows the load, or a latency that any number of items would share. The slowest of the recent
 * samples is disregarded, because one pause or one slow item says nothing about the others.
 */
final class Pace {
  private static final long SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The batches of an overloaded state machine grow so fast that the second sample comes late. */
  private static final long FIRST_SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private static final int SAMPLES_MAX = 10;

  private record Sample(long nanos, long items) {
    long nanosEach() {
      return Math.max(1, nanos / items);
    }
  }

  /** Null unless the latest sample has shown the capacity. */
  private Sample[] recent;

  private int next;
  private long since;
  private long completed;
  private volatile long nanosEach;
  private volatile long nanosEachMax = Long.MAX_VALUE;

  /** Begins to measure, because an empty queue has got an item. */
  void begin(long now) {
    since = now;
    completed = 0;
    forget();
  }

  /** Records completed items, and the number of those that remain. */
  void completed(long items, long remaining, long now) {
    completed += items;
    long sampleNanos = recent == null ? FIRST_SAMPLE_NANOS : SAMPLE_NANOS;
    if (items == 0 || (remaining > 0 && now - since < sampleNanos)) {
      return;
    }
    if (remaining > completed) {
      add(new Sample(now - since, completed));
    } else {
      forget();
      nanosEachMax = Math.max(1, (now - since) / completed);
    }
    since = now;
    completed = 0;
  }

  private void forget() {
    if (recent != null) {
      recent = null;
      nanosEach = 0;
    }
  }

  private void add(Sample latest) {
    recent = recent == null ? new Sample[SAMPLES_MAX] : recent;
    recent[next] = latest;
    next = (next + 1) % SAMPLES_MAX;
    Sample slowest = latest;
    long nanos = 0;
    long items = 0;
    for (Sample each : recent) {
      if (each != null) {
        nanos += each.nanos;
        items += each.items;
        slowest = each.nanosEach() > slowest.nanosEach() ? each : slowest;
      }
    }
    if (items > slowest.items) {
      nanosEach = Math.max(1, (nanos - slowest.nanos) / (items - slowest.items));
      nanosEachMax = nanosEach;
    }
  }

  /** Returns the time per item at full capacity, or 0 if it is unknown. */
  long nanosEach() {
    return nanosEach;
  }

  /** Returns an upper bound for that time, which any sample yields. */
  long nanosEachMax() {
    return nanosEachMax;
  }
}
