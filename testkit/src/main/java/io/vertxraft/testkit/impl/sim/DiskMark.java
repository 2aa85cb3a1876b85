package io.vertxraft.testkit.impl.sim;

import io.vertxraft.protocol.CommitMark;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/** A group's commit mark, which reaches the disk only when the page cache is written back. */
final class DiskMark {
  private static final long WRITEBACK_NANOS = TimeUnit.SECONDS.toNanos(3);

  private record Write(CommitMark mark, long atNanos) {}

  private final ArrayDeque<Write> cached = new ArrayDeque<>();
  private CommitMark durable = CommitMark.NONE;

  CommitMark read() {
    return cached.isEmpty() ? durable : cached.peekLast().mark();
  }

  void write(CommitMark mark, long nowNanos) {
    writeBack(nowNanos);
    cached.add(new Write(mark, nowNanos));
  }

  /** Makes the marks durable that have been in the page cache for long enough. */
  void writeBack(long nowNanos) {
    while (!cached.isEmpty() && nowNanos - cached.peek().atNanos() >= WRITEBACK_NANOS) {
      durable = cached.poll().mark();
    }
  }

  void sync() {
    durable = read();
    cached.clear();
  }

  void powerCut(long nowNanos) {
    writeBack(nowNanos);
    cached.clear();
  }

  /** Takes the durable mark of another volume. */
  void copyFrom(DiskMark other) {
    durable = other.durable;
  }
}
