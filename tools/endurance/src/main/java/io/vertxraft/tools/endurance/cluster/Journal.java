package io.vertxraft.tools.endurance.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The events of all nodes of a cluster. Thread-safe. */
final class Journal {
  private static final long POLL_MS = 50;

  private final List<Received> received = new ArrayList<>();

  private record Received(long at, Event event) {}

  synchronized void add(Event event) {
    received.add(new Received(System.nanoTime(), event));
  }

  /** Returns all events in order of time. */
  synchronized List<Event> all() {
    return received.stream()
        .map(Received::event)
        .sorted(Comparator.comparingLong(Event::at))
        .toList();
  }

  /** Returns the matching events from a time on, in order of time. */
  synchronized List<Event> since(long from, Predicate<Event> filter) {
    List<Event> found = new ArrayList<>();
    // An event is never received before it happens.
    for (int i = received.size() - 1; i >= 0 && received.get(i).at() >= from; i--) {
      Event event = received.get(i).event();
      if (event.at() >= from && filter.test(event)) {
        found.add(event);
      }
    }
    found.sort(Comparator.comparingLong(Event::at));
    return found;
  }

  /** Waits for the first matching event from a time on; empty if none comes in time. */
  Optional<Event> await(long from, Duration timeout, Predicate<Event> filter)
      throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      List<Event> found = since(from, filter);
      if (!found.isEmpty() || System.nanoTime() > deadline) {
        return found.stream().findFirst();
      }
      Thread.sleep(POLL_MS);
    }
  }
}
