package io.vertxraft.app.impl.client;

import io.vertx.core.Future;
import io.vertxraft.impl.context.CallerFutures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The event streams that are looking up their start, by group. Writes wait for them, so that their
 * events are included. Thread-safe.
 */
public final class Subscriptions {
  private final Map<String, Future<?>> pending = new ConcurrentHashMap<>();

  /** The group of each write that waits; the key completes no earlier than its submission. */
  private final Map<Future<?>, String> held = new ConcurrentHashMap<>();

  /** Closes a client once the writes that wait now have been sent to it. */
  public Future<Void> closeAfterWrites(Supplier<Future<Void>> close) {
    return closeAfterWrites(group -> true, close);
  }

  private Future<Void> closeAfterWrites(Predicate<String> groups, Supplier<Future<Void>> close) {
    List<Future<?>> writes = new ArrayList<>();
    held.forEach(
        (write, group) -> {
          if (groups.test(group)) {
            writes.add(write);
          }
        });
    return writes.isEmpty()
        ? close.get()
        : CallerFutures.bind(Future.join(writes).transform(sent -> close.get()));
  }

  /** Returns the subscriptions of one group. */
  public OfGroup of(String groupId) {
    return new OfGroup(groupId);
  }

  /** The subscriptions of one group. */
  public final class OfGroup {
    private final String groupId;

    private OfGroup(String groupId) {
      this.groupId = groupId;
    }

    void add(Future<?> start) {
      Future<?> all;
      synchronized (pending) {
        Future<?> earlier = pending();
        all = earlier == null ? start : Future.join(earlier, start);
        pending.put(groupId, all);
      }
      all.onComplete(known -> pending.remove(groupId, all));
    }

    void hold(Future<?> sent) {
      held.put(sent, groupId);
      sent.onComplete(done -> held.remove(sent));
    }

    Future<Void> closeAfterWrites(Supplier<Future<Void>> close) {
      return Subscriptions.this.closeAfterWrites(groupId::equals, close);
    }

    /** Returns what completes when all streams know their start, or null if they do. */
    Future<?> pending() {
      Future<?> all = pending.get(groupId);
      return all == null || all.isComplete() ? null : all;
    }
  }
}
