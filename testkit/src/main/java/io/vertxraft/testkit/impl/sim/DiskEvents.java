package io.vertxraft.testkit.impl.sim;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.spi.EventStore;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A member's event history on a simulated disk. It survives the end of a process. It is written
 * without waiting for fsync, so a power loss drops recent events.
 */
final class DiskEvents {
  private static final int EVENTS_MAX = 3_000;
  private static final int MARKS_MAX = 8;
  private static final long SYNCED_AFTER_NANOS = 5_000_000_000L;

  private record Kept(long atNanos, byte[] event) {}

  private final SimLoop loop;
  private final ArrayDeque<Kept> kept = new ArrayDeque<>();

  /** The latest marks, of which a power loss may expose an earlier one. */
  private final ArrayDeque<Kept> marks = new ArrayDeque<>();

  DiskEvents(SimLoop loop) {
    this.loop = loop;
  }

  void powerCut() {
    marks.removeIf(mark -> loop.nowNanos() - mark.atNanos() < SYNCED_AFTER_NANOS);
    while (!kept.isEmpty() && loop.nowNanos() - kept.getLast().atNanos() < SYNCED_AFTER_NANOS) {
      kept.removeLast();
    }
  }

  /**
   * Returns the store for one life.
   *
   * @param takes whether the disk still accepts its writes
   */
  EventStore of(Executor context, BooleanSupplier takes) {
    return new EventStore() {
      @Override
      public void append(byte[] event) {
        if (takes.getAsBoolean()) {
          kept.addLast(new Kept(loop.nowNanos(), event));
          if (kept.size() > EVENTS_MAX) {
            kept.removeFirst();
          }
        }
      }

      @Override
      public void mark(byte[] record) {
        if (takes.getAsBoolean()) {
          marks.addLast(new Kept(loop.nowNanos(), record));
          if (marks.size() > MARKS_MAX) {
            marks.removeFirst();
          }
        }
      }

      @Override
      public Future<List<byte[]>> read() {
        List<byte[]> found =
            Stream.concat(kept.stream(), Stream.ofNullable(marks.peekLast()))
                .map(Kept::event)
                .toList();
        Promise<List<byte[]>> promise = Promise.promise();
        context.execute(() -> promise.complete(found));
        return promise.future();
      }
    };
  }
}
