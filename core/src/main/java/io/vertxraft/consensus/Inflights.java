package io.vertxraft.consensus;

import java.util.ArrayDeque;

/** The AppendEntries sent to one follower and not yet answered: a window in messages and bytes. */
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

  /** The follower wants no more than so many bytes; 0 if it does not care. */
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

  /** Bytes of the message that has been unanswered longest; 0 if none is. */
  long oldestBytes() {
    return window.isEmpty() ? 0 : window.peek().bytes;
  }

  void add(long lastIndex, long messageBytes) {
    window.add(new Sent(lastIndex, messageBytes));
    bytes += messageBytes;
  }

  /** Everything up to {@code index} has been answered; returns how many messages that are. */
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
