package io.vertxraft.app.impl.client;

import io.vertx.core.Future;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The event streams that are looking up their start, by group. Writes wait for them, so that their
 * events are included. Thread-safe.
 */
public final class Subscriptions {
  private final Map<String, Future<?>> pending = new ConcurrentHashMap<>();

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

    /** Returns what completes when all streams know their start, or null if they do. */
    Future<?> pending() {
      Future<?> all = pending.get(groupId);
      return all == null || all.isComplete() ? null : all;
    }
  }
}
