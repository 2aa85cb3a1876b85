package io.vertxraft.spi;

import io.vertx.core.Future;
import java.util.List;

/**
 * Stores a member's recent events for diagnostics. Correctness never depends on it: it is bounded,
 * may lose records, and never blocks or fails the member.
 */
public interface EventStore {
  /** A store that discards all events. */
  EventStore NONE =
      new EventStore() {
        @Override
        public void append(byte[] event) {}

        @Override
        public Future<List<byte[]>> read() {
          return Future.succeededFuture(List.of());
        }
      };

  /** Appends a record, best effort. Returns immediately and does not report failures. */
  void append(byte[] event);

  /**
   * Replaces the mark, a small record that a member rewrites every few seconds to show that it is
   * running. Best effort, like {@link #append}. By default it is discarded.
   */
  default void mark(byte[] record) {}

  /**
   * Replaces all records, so that the next {@link GroupStorage#scrub} removes the earlier ones.
   * Returns immediately. A store whose storage can scrub must implement it.
   */
  default void replace(List<byte[]> events) {}

  /** Returns the stored records, oldest first, and then the mark. Never fails. */
  Future<List<byte[]>> read();
}
