package io.vertxraft;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * Keeps a state machine's newest events in memory, to answer {@link StateMachine#changes}.
 *
 * <p>{@linkplain #add Add} events while applying commands, and call {@link #reset} whenever the
 * state moves on without them: in {@link StateMachine#loadSnapshot}, and at startup if the state is
 * {@linkplain StateMachine#durableAppliedIndex durable}. The content differs between members, so it
 * must not be part of snapshots, checksums or replies.
 *
 * <p>Not thread-safe: use it only in the state machine's methods.
 *
 * @param <E> the type of events, which must not change once added
 */
public final class ChangeBuffer<E> {
  /** The estimated heap cost of an event beyond its declared size. */
  private static final int OVERHEAD_BYTES = 64;

  private record Item<E>(long index, E event, long bytes) {}

  private final long bytesMax;

  /** The items before {@link #head} are evicted and null. */
  private final List<Item<E>> items = new ArrayList<>();

  private int head;
  private long bytes;

  /** The buffer has all events from this index on. */
  private long firstIndex = 1;

  private long lastIndex = 1;

  /**
   * Creates a buffer for a state machine that starts at the beginning of the log.
   *
   * @param bytesMax the capacity, beyond which the oldest events are evicted. Each event counts as
   *     its size plus 64 bytes
   * @throws IllegalArgumentException if the capacity is not positive
   */
  public ChangeBuffer(long bytesMax) {
    if (bytesMax < 1) {
      throw new IllegalArgumentException(format("bytesMax is %d, but must be positive", bytesMax));
    }
    this.bytesMax = bytesMax;
  }

  /**
   * Adds an event.
   *
   * @param index the {@linkplain Command#index() index} of the command that is being applied
   * @param eventBytes the approximate size of the event
   * @throws IllegalArgumentException if the index is lower than that of an earlier call, or the
   *     size is negative
   */
  public void add(long index, E event, int eventBytes) {
    Objects.requireNonNull(event, "event");
    if (index < lastIndex) {
      throw new IllegalArgumentException(
          format(
              "an event has index %d, but the buffer is at %d: add events in log order",
              index, lastIndex));
    }
    if (eventBytes < 0) {
      throw new IllegalArgumentException(
          format("eventBytes is %d, but must not be negative", eventBytes));
    }
    lastIndex = index;
    Item<E> item = new Item<>(index, event, (long) eventBytes + OVERHEAD_BYTES);
    items.add(item);
    bytes += item.bytes();
    while (bytes > bytesMax) {
      Item<E> evicted = items.set(head++, null);
      bytes -= evicted.bytes();
      firstIndex = evicted.index() + 1;
    }
    if (head > items.size() / 2) {
      items.subList(0, head).clear();
      head = 0;
    }
  }

  /**
   * Discards all events, so that watches at earlier positions receive the state again.
   *
   * @param stateIndex the last log index that the new state includes, such as {@link
   *     SnapshotReader#lastIndex()}
   */
  public void reset(long stateIndex) {
    items.clear();
    head = 0;
    bytes = 0;
    firstIndex = stateIndex + 1;
    lastIndex = firstIndex;
  }

  /**
   * Answers {@link StateMachine#changes}.
   *
   * @param fromIndex the first log index of interest
   * @param pageBytesMax the size limit of the page; only the events of its first index may exceed
   *     it
   * @param filter returns an event's bytes, or null if the event does not match the watch's query
   */
  public Changes changes(long fromIndex, int pageBytesMax, Function<? super E, Buffer> filter) {
    if (fromIndex < firstIndex) {
      return Changes.GONE;
    }
    List<Change> page = new ArrayList<>();
    long pageBytes = 0;
    int indexStart = 0;
    for (int i = positionOf(fromIndex); i < items.size(); i++) {
      Item<E> item = items.get(i);
      Buffer data = filter.apply(item.event());
      if (data == null) {
        continue;
      }
      if (!page.isEmpty() && page.get(indexStart).index() != item.index()) {
        indexStart = page.size();
      }
      pageBytes += data.length();
      if (pageBytes > pageBytesMax && indexStart > 0) {
        return Changes.partial(page.subList(0, indexStart));
      }
      page.add(new Change(item.index(), data));
    }
    return Changes.of(page);
  }

  /** Returns the position of the first item at or after an index. */
  private int positionOf(long index) {
    int low = head;
    int high = items.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (items.get(middle).index() < index) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
