package io.vertxraft.runtime.command;

import io.vertxraft.RaftOptions;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Limits how far a leader's log runs ahead of its commit index. The leader's own disk may be faster
 * than replication, and entries that the log cache has evicted meanwhile would have to be read back
 * for each follower and for the state machine. Confined to the node's context.
 */
final class AppendWindow {
  /** The smallest size of the window. */
  static final long BYTES_MIN = 16L * 1024 * 1024;

  /** The granularity with which space is freed within a large batch. */
  private static final long SPAN_BYTES = 1024 * 1024;

  private record Span(long lastIndex, long bytes) {}

  private final ArrayDeque<Span> uncommitted = new ArrayDeque<>(0);
  private long freeBytes;

  /**
   * Creates a window that keeps replication busy, and leaves half the cache to a slower follower.
   */
  AppendWindow(RaftOptions options) {
    long replication = Math.min(options.getReplicationBytesInFlightMax(), Long.MAX_VALUE / 4);
    freeBytes = Math.max(BYTES_MIN, Math.max(options.getLogCacheBytesMax() / 2, 2 * replication));
  }

  /** Returns the bytes that may be appended; negative after a command that exceeded them. */
  long freeBytes() {
    return freeBytes;
  }

  /** Records proposals that have been given their indexes. */
  void appended(List<Proposal> batch) {
    long bytes = 0;
    for (int i = 0; i < batch.size(); i++) {
      bytes += batch.get(i).bytes;
      if (bytes >= SPAN_BYTES || i == batch.size() - 1) {
        appended(batch.get(i).index, bytes);
        bytes = 0;
      }
    }
  }

  /** Records entries up to an index. */
  void appended(long lastIndex, long bytes) {
    uncommitted.add(new Span(lastIndex, bytes));
    freeBytes -= bytes;
  }

  /** Frees the space of the entries up to {@code index}. */
  void freeUpTo(long index) {
    while (!uncommitted.isEmpty() && uncommitted.peek().lastIndex() <= index) {
      freeBytes += uncommitted.poll().bytes();
    }
  }
}
