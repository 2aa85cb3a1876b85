package io.vertxraft.consensus;

import java.util.ArrayDeque;

/**
 * How many bytes of entries a member asks to be sent ahead of its confirmations: what its disk
 * writes in half an election timeout. More would only wait in its memory, and a vote would wait
 * behind that.
 */
final class ReceiveWindow {
  /** A disk whose syncs are slow, however little they bring, is given enough for each of them. */
  private static final int MESSAGES_MIN = 4;

  /**
   * A write under way.
   *
   * @param backlogBytes its own and those that the disk had to write before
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

  /** What the leader is told; 0 while the disk keeps up. */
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
      // A write that was in time shows what the disk takes at least, not at most.
      bytes = Math.max(inTime, tookNanos > targetNanos ? bytesMin : bytes);
    }
  }
}
