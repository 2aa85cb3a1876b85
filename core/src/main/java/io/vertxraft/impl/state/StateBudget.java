package io.vertxraft.impl.state;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.process.Collector;
import io.vertxraft.impl.text.Words;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The counted size of the states on one node, and their limit. Thread-safe.
 *
 * <p>The default limit leaves the rest of the heap to the collector, to the rows that a snapshot
 * retains, and to the queues and caches. A member needs some of it whatever its size.
 */
public final class StateBudget {
  /** Half of {@code -Xmx}, of which some collectors report only 95 %. */
  private static final int HEAP_PERCENT = 53;

  private static final long BASE_BYTES = 40L << 20;
  private static final int PART_OF_SMALL_HEAP = 4;

  /** From this share of the limit on, a leader moves rows to files. */
  private static final int CROWDED_PERCENT = 75;

  /** The cache gets what the states leave of the limit, and at least this part of it. */
  private static final int CACHE_PART_MIN = 8;

  private static final long UNLIMITED_CACHE_BYTES = 32L << 20;

  private static final int ALARM_PERCENT = 80;
  private static final int CALM_PERCENT = 75;

  /**
   * The limit that a node has stated.
   *
   * @param bytesMax 0 for none
   */
  public record Limit(String nodeId, long bytesMax) {
    /** Returns the limit of a process, from its option {@code stateBytesMax} or else its heap. */
    public static Limit of(String nodeId, long statedBytes, long heapBytes) {
      return new Limit(
          nodeId, statedBytes > 0 ? statedBytes : ofHeap(heapBytes, Collector.CURRENT));
    }

    private boolean admits(long bytes, double excess) {
      return bytesMax == 0 || bytes - (long) (excess * bytesMax) <= bytesMax;
    }

    /** Returns the lower of two limits; this one if they are equal. */
    public Limit orLower(Limit other) {
      return other.bytesMax > 0 && (bytesMax == 0 || other.bytesMax < bytesMax) ? other : this;
    }
  }

  private final AtomicLong bytes = new AtomicLong();
  private final StateParts parts = new StateParts();

  /** The heap of rows that have left the states, and that a flush or a reader still holds. */
  private final AtomicLong pinnedBytes = new AtomicLong();

  /** The size of the states, wherever their rows are. */
  private final AtomicLong totalBytes = new AtomicLong();

  private final BlockCache cache = new BlockCache(this::cacheBytesMax);
  private volatile Limit limit;

  /** The limit of the total size; none unless the states may have files. */
  private volatile Limit totalLimit = new Limit("", 0);

  private volatile boolean isAlarming;

  /** Creates an empty budget. */
  public StateBudget(Limit limit) {
    this.limit = limit;
  }

  /** Returns the default limit for a heap, or 0 if its size is unknown. */
  static long ofHeap(long heapBytes, Collector collector) {
    long bytes =
        Math.max(heapBytes / PART_OF_SMALL_HEAP, heapBytes / 100 * HEAP_PERCENT - BASE_BYTES);
    return (long) (bytes * (100.0 / collector.rowPercentMax(heapBytes)));
  }

  public long bytes() {
    return bytes.get();
  }

  public Limit limit() {
    return limit;
  }

  public void limit(Limit next) {
    limit = next;
  }

  /** Replaces the estimate of another node's size with its own report. */
  public void reported(long newBytes) {
    bytes.set(newBytes);
  }

  void add(long growth) {
    bytes.addAndGet(growth);
    parts.changed(growth);
    cache.trim();
  }

  void addPinned(long growth) {
    pinnedBytes.addAndGet(growth);
    cache.trim();
  }

  void addTotal(long growth) {
    totalBytes.addAndGet(growth);
  }

  /** Sets the limit of the total size, which allows files. */
  public void totalLimit(Limit next) {
    totalLimit = next;
  }

  boolean allowsFiles() {
    return totalLimit.bytesMax > 0;
  }

  BlockCache cache() {
    return cache;
  }

  private long cacheBytesMax() {
    long max = limit.bytesMax;
    return max == 0
        ? UNLIMITED_CACHE_BYTES
        : Math.max(max / CACHE_PART_MIN, max - bytes() - pinnedBytes.get());
  }

  boolean isCrowded() {
    long max = limit.bytesMax;
    return max > 0 && bytes() >= max / 100 * CROWDED_PERCENT;
  }

  boolean isOverLimit() {
    long max = limit.bytesMax;
    return max > 0 && bytes() + pinnedBytes.get() > max;
  }

  /** See {@link StateAccount#totalRefusal}. */
  String totalRefusal(long growth, double excess) {
    Limit current = totalLimit;
    long used = totalBytes.get();
    return current.admits(used + growth, excess)
        ? null
        : format(
            "the write would add %s, but the state takes %s of the %s that the volume of %s allows:"
                + " delete rows, or enlarge that volume",
            Words.bytes(growth), Words.bytes(used), Words.bytes(current.bytesMax), current.nodeId);
  }

  StateParts parts() {
    return parts;
  }

  /** See {@link StateAccount#refusal}. */
  String refusal(long growth, double excess) {
    Limit current = limit;
    long used = bytes();
    return current.admits(used + growth, excess)
        ? null
        : format("the write would add %s, but %s", Words.bytes(growth), advice(used, current));
  }

  /** Returns the text of the alarm {@code STATE_LIMIT}, or null. */
  public String alarm() {
    Limit current = limit;
    long used = bytes();
    isAlarming =
        current.bytesMax > 0
            && 100.0 * used / current.bytesMax >= (isAlarming ? CALM_PERCENT : ALARM_PERCENT);
    return isAlarming ? advice(used, current) : null;
  }

  /** The parts of another host's states are unknown here, and named by its own alarm. */
  private String advice(long used, Limit current) {
    String largest = parts.advice(used);
    return format(
        "the state takes %s of the %s that %s allows%s, or raise the heap of %3$s, and its"
            + " stateBytesMax if that is set",
        Words.bytes(used),
        Words.bytes(current.bytesMax),
        current.nodeId,
        largest.isEmpty()
            ? ": delete rows, timers, tasks or idempotency keys, lower retainEventBytes"
            : ", with " + largest);
  }
}
