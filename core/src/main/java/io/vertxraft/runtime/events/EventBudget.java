package io.vertxraft.runtime.events;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts the events that the histories of a host keep in memory. Once it is used up, only histories
 * below an equal share still grow, so the total stays below twice the limit. Thread-safe.
 */
public final class EventBudget {
  /** About 50 MB, and about as many events as the storage of a host retains. */
  static final int EVENTS_MAX = 100_000;

  private final AtomicInteger histories = new AtomicInteger();
  private final AtomicInteger events = new AtomicInteger();

  void open() {
    histories.incrementAndGet();
  }

  /** Returns whether a history with {@code held} events may keep another without evicting one. */
  boolean admits(int held) {
    return events.get() < EVENTS_MAX || (long) held * histories.get() < EVENTS_MAX;
  }

  void added() {
    events.incrementAndGet();
  }

  void close(int held) {
    histories.decrementAndGet();
    events.addAndGet(-held);
  }
}
