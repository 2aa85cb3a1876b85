package io.vertxraft.runtime.command;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/**
 * Measures how long a queue takes for one item. Updated on the node's context, and read on any
 * thread.
 *
 * <p>A sample shows the capacity only if it leaves more items than it has completed. Otherwise it
 * shows the load, or a latency that any number of items would share. The slowest of the recent
 * samples is disregarded, because one pause or one slow item says nothing about the others. Nor do
 * a few slow items, so the samples must cover many items, or a long time.
 */
final class Pace {
  private static final long SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The batches of an overloaded state machine grow so fast that the second sample comes late. */
  private static final long FIRST_SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** Older samples count only while the newer ones are too little evidence. */
  private static final int SAMPLES = 10;

  private static final int EVIDENT_ITEMS = 20;
  private static final long EVIDENT_NANOS = TimeUnit.SECONDS.toNanos(5);

  private record Sample(long nanos, long items) {
    long nanosEach() {
      return Math.max(1, nanos / items);
    }
  }

  /** Newest first; empty unless the latest sample has shown the capacity. */
  private final ArrayDeque<Sample> recent = new ArrayDeque<>(0);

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
    long sampleNanos = recent.isEmpty() ? FIRST_SAMPLE_NANOS : SAMPLE_NANOS;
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
    if (!recent.isEmpty()) {
      recent.clear();
      nanosEach = 0;
    }
  }

  private void add(Sample latest) {
    recent.addFirst(latest);
    Sample slowest = latest;
    long nanos = 0;
    long items = 0;
    int used = 0;
    boolean isEvident = false;
    for (Sample each : recent) {
      if (isEvident && used >= SAMPLES) {
        break;
      }
      used++;
      nanos += each.nanos;
      items += each.items;
      slowest = each.nanosEach() > slowest.nanosEach() ? each : slowest;
      isEvident = used > 1 && (items >= EVIDENT_ITEMS || nanos - slowest.nanos >= EVIDENT_NANOS);
    }
    while (recent.size() > used) {
      recent.removeLast();
    }
    if (isEvident) {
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
