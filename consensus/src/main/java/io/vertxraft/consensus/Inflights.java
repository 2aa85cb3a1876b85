package io.vertxraft.consensus;

import java.util.ArrayDeque;

/** The AppendEntries in flight to one follower: a pipelining window in messages and bytes. */
final class Inflights {
  private record Sent(long lastIndex, long bytes) {}

  private final int messagesMax;
  private final long bytesMax;
  private final ArrayDeque<Sent> window = new ArrayDeque<>();
  private long bytes;
  private long limitBytes;

  Inflights(int messagesMax, long bytesMax) {
    this.messagesMax = messagesMax;
    this.bytesMax = bytesMax;
    this.limitBytes = bytesMax;
  }

  /** Applies the follower's advertised byte limit; 0 means none. */
  void limit(long wantedBytes) {
    limitBytes = wantedBytes > 0 ? Math.min(wantedBytes, bytesMax) : bytesMax;
  }

  boolean isFull() {
    return window.size() >= messagesMax || bytes >= limitBytes;
  }

  boolean isEmpty() {
    return window.isEmpty();
  }

  int messages() {
    return window.size();
  }

  long bytes() {
    return bytes;
  }

  /** Returns the size of the oldest message in flight; 0 if there is none. */
  long oldestBytes() {
    return window.isEmpty() ? 0 : window.peek().bytes;
  }

  void add(long lastIndex, long messageBytes) {
    window.add(new Sent(lastIndex, messageBytes));
    bytes += messageBytes;
  }

  /** Releases the messages acknowledged up to {@code index}, and returns their number. */
  int freeUpTo(long index) {
    int freed = 0;
    while (!window.isEmpty() && window.peek().lastIndex <= index) {
      bytes -= window.poll().bytes;
      freed++;
    }
    return freed;
  }

  void clear() {
    window.clear();
    bytes = 0;
  }
}
