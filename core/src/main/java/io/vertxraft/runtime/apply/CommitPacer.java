package io.vertxraft.runtime.apply;

import io.vertxraft.spi.RaftScheduler;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Passes on a commit index that nobody waits for at most once in an interval. Each batch of a state
 * machine wakes two threads, while the leader waits for this member's next write. Confined to the
 * node's context.
 */
final class CommitPacer {
  static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private final RaftScheduler scheduler;
  private final LongConsumer sink;
  private long index;
  private long dueAt;

  /** Null unless an index is held back. */
  private RaftScheduler.Timer timer;

  CommitPacer(RaftScheduler scheduler, LongConsumer sink) {
    this.scheduler = scheduler;
    this.sink = sink;
    this.dueAt = scheduler.nanoTime();
  }

  /** Takes a commit index, and passes it on now or when the interval ends. */
  void commit(long newIndex, boolean mayWait) {
    index = newIndex;
    long left = mayWait ? dueAt - scheduler.nanoTime() : 0;
    if (left <= 0) {
      passOn();
    } else if (timer == null) {
      timer = scheduler.schedule(left, this::flush);
    }
  }

  /** Passes on what is held back. */
  void flush() {
    if (timer != null) {
      passOn();
    }
  }

  /** Does not pass on what is held back. */
  void cancel() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  private void passOn() {
    cancel();
    dueAt = scheduler.nanoTime() + INTERVAL_NANOS;
    sink.accept(index);
  }
}
