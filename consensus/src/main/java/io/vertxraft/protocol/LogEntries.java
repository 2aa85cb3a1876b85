package io.vertxraft.protocol;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * An immutable list of entries, which storage, transport and state machine share without copying.
 * Thread-safe.
 */
public final class LogEntries extends AbstractList<LogEntry> implements RandomAccess {
  private static final LogEntries NONE = new LogEntries(new LogEntry[0], 0);

  private final LogEntry[] entries;
  private final long encodedBytes;

  private LogEntries(LogEntry[] entries, long encodedBytes) {
    this.entries = entries;
    this.encodedBytes = encodedBytes;
  }

  /** Returns the empty list. */
  public static LogEntries none() {
    return NONE;
  }

  /**
   * Returns the list itself if it is a {@code LogEntries}, else a copy.
   *
   * @throws NullPointerException if an entry is null
   */
  public static LogEntries of(List<LogEntry> entries) {
    if (entries instanceof LogEntries unchanging) {
      return unchanging;
    }
    return entries.isEmpty() ? NONE : of(entries.toArray(new LogEntry[0]));
  }

  /**
   * Copies entries from a ring buffer.
   *
   * @param ring the buffer
   * @param from position of the first entry
   * @param count number of entries, which may wrap around the end of the buffer
   */
  public static LogEntries ofRing(LogEntry[] ring, int from, int count) {
    return count == 0 ? NONE : of(ring, from, count, Math.max(0, from + count - ring.length));
  }

  private static LogEntries of(LogEntry[] ring, int from, int count, int wrapped) {
    LogEntry[] copy = Arrays.copyOfRange(ring, from, from + count);
    System.arraycopy(ring, 0, copy, count - wrapped, wrapped);
    return of(copy);
  }

  private static LogEntries of(LogEntry[] copy) {
    long bytes = 0;
    for (LogEntry entry : copy) {
      bytes += Objects.requireNonNull(entry, "entry").encodedBytes();
    }
    return new LogEntries(copy, bytes);
  }

  /** Returns the sum of {@link LogEntry#encodedBytes()}. */
  public long encodedBytes() {
    return encodedBytes;
  }

  @Override
  public LogEntry get(int at) {
    return entries[at];
  }

  @Override
  public int size() {
    return entries.length;
  }

  /** All lists share the inherited iterator, so the compiler cannot inline its calls. */
  @Override
  public Iterator<LogEntry> iterator() {
    return new Iterator<>() {
      private int next;

      @Override
      public boolean hasNext() {
        return next < entries.length;
      }

      @Override
      public LogEntry next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        return entries[next++];
      }
    };
  }

  @Override
  public Object[] toArray() {
    return Arrays.copyOf(entries, entries.length, Object[].class);
  }
}
