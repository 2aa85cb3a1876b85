package io.vertxraft.consensus;

import java.util.ArrayDeque;

/**
 * Flow control on a follower: limits the unacknowledged bytes to the amount that its disk writes in
 * half an election timeout. Further entries would only queue in memory and delay the write of a
 * vote.
 */
final class ReceiveWindow {
  /** Keeps batches large enough for a disk whose fsync is slow regardless of size. */
  private static final int MESSAGES_MIN = 4;

  /**
   * A pending write.
   *
   * @param backlogBytes its own bytes and those of the writes queued before it
   */
  private record Issued(long seq, long at, long bytes, long backlogBytes) {}

  private final ArrayDeque<Issued> issued = new ArrayDeque<>();
  private final long targetNanos;
  private final long bytesMin;
  private final long bytesMax;
  private long backlogBytes;
  private long bytes;

  ReceiveWindow(CoreSettings settings) {
    this.targetNanos = settings.electionTimeoutNanos() / 2;
    this.bytesMax = settings.inflightBytesMax();
    this.bytesMin = (long) MESSAGES_MIN * settings.appendBytesMax();
    this.bytes = bytesMax;
  }

  /** Returns the window to advertise to the leader; 0 while the disk keeps up. */
  long advertisedBytes() {
    return bytes < bytesMax ? bytes : 0;
  }

  void issued(long seq, long entryBytes, long now) {
    backlogBytes += entryBytes;
    issued.add(new Issued(seq, now, entryBytes, backlogBytes));
  }

  void completed(long seq, long now) {
    while (!issued.isEmpty() && issued.peek().seq() <= seq) {
      Issued write = issued.poll();
      backlogBytes -= write.bytes();
      long tookNanos = Math.max(1, now - write.at());
      long inTime = (long) ((double) write.backlogBytes() * targetNanos / tookNanos);
      // A timely write gives only a lower bound on throughput, so it never shrinks the window.
      bytes = Math.max(inTime, tookNanos > targetNanos ? bytesMin : bytes);
    }
  }
}
