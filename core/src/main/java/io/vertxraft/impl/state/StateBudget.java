package io.vertxraft.impl.state;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.process.Collector;
import io.vertxraft.impl.text.Words;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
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

  /** The heap of a state with files fills up by design, so it is a concern only this much later. */
  private static final int FILES_MARGIN_PERCENT = 5;

  /**
   * A replica that has less on the heap, and less than a small part of the limit, has no freeze.
   */
  private static final long LARGE_BYTES = 256 << 10;

  private static final int PART_OF_LARGE = 1024;
  private static final String ANY_REMEDY =
      ": delete rows, timers, tasks or idempotency keys, lower retainEventBytes";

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

  /** The replicas whose heap a freeze might reduce. Guarded by itself. */
  private final Set<StateAccount> large = new LinkedHashSet<>();

  private volatile Limit limit;
  private volatile boolean hasVolume = true;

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

  public StateBytes size() {
    return new StateBytes(bytes.get(), totalBytes.get());
  }

  public StateBytes limits() {
    return new StateBytes(limit.bytesMax, totalLimit.bytesMax);
  }

  /** Sets both limits to those of the node that has the heap limit. */
  public void limits(StateBytes next) {
    limit = new Limit(limit.nodeId, next.heap());
    totalLimit = new Limit(limit.nodeId, next.total());
  }

  public Limit limit() {
    return limit;
  }

  public void limit(Limit next) {
    limit = next;
  }

  /** Corrects the estimate of another node's size. */
  public void add(StateBytes growth) {
    add(growth.heap());
    addTotal(growth.total());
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

  /** Records that a state of this node gets no working files, whatever its storage states. */
  public void withdrawVolume() {
    hasVolume = false;
  }

  /** Returns this node's limits for the size of the volume that its storage states. */
  public StateBytes limitsFor(long heapBytesMax, long volumeBytes) {
    return StateBytes.limits(heapBytesMax, hasVolume ? volumeBytes : 0);
  }

  boolean allowsFiles() {
    return hasVolume && totalLimit.bytesMax > 0;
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

  boolean isLarge(long heapBytes) {
    long max = limit.bytesMax;
    return max > 0 && heapBytes > Math.min(LARGE_BYTES, max / PART_OF_LARGE);
  }

  void large(StateAccount account, boolean isLarge) {
    synchronized (large) {
      if (isLarge) {
        large.add(account);
      } else {
        large.remove(account);
      }
    }
  }

  /** Notifies the large replicas of this node whose groups have a crowded member. */
  public void notifyCrowded() {
    List<StateAccount> accounts;
    synchronized (large) {
      accounts = List.copyOf(large);
    }
    accounts.forEach(StateAccount::notifyIfCrowded);
  }

  /** Returns whether the heap is so full that rows should move to files. */
  public boolean isCrowded() {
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
        : format("the write would add %s, but %s", Words.bytes(growth), totalAdvice(used, current));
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

  private int alarmPercent() {
    return isAlarming ? CALM_PERCENT : ALARM_PERCENT;
  }

  /** Returns whether the total limit is the one to report, and not that of the heap. */
  public boolean isTotalNearer(StateBytes size, StateBytes limits) {
    double heapPercent = 100.0 * size.heap() / limits.heap();
    return limits.total() > 0
        && size.hasFiles()
        && (heapPercent < alarmPercent() + FILES_MARGIN_PERCENT
            || heapPercent <= 100.0 * size.total() / limits.total());
  }

  /** Returns the text of the alarm {@code STATE_LIMIT}, or null. */
  public String alarm() {
    StateBytes size = size();
    boolean isTotal = isTotalNearer(size, limits());
    Limit current = isTotal ? totalLimit : limit;
    long used = isTotal ? size.total() : size.heap();
    isAlarming = current.bytesMax > 0 && 100.0 * used / current.bytesMax >= alarmPercent();
    if (!isAlarming) {
      return null;
    }
    return isTotal ? totalAdvice(used, current) : advice(used, current);
  }

  /** The sizes of the parts include their files, so they do not tell what fills the heap then. */
  private String advice(long used, Limit current) {
    return format(
        "the state takes %s of the %s that %s allows%s, or raise the heap of %3$s, and its"
            + " stateBytesMax if that is set",
        Words.bytes(used),
        Words.bytes(current.bytesMax),
        current.nodeId,
        size().hasFiles() ? " on its heap" + ANY_REMEDY : remedies(used));
  }

  private String totalAdvice(long used, Limit current) {
    return format(
        "the state takes %s of the %s that the volume of %s allows%s, or %s",
        Words.bytes(used),
        Words.bytes(current.bytesMax),
        current.nodeId,
        remedies(used),
        current.bytesMax < StateBytes.TOTAL_BYTES_MAX
            ? "enlarge that volume beyond 1 GiB plus four times the state"
            : "spread the state over more hosts");
  }

  /** The parts of another host's states are unknown here, and named by its own alarm. */
  private String remedies(long used) {
    String largest = parts.advice(used);
    return largest.isEmpty() ? ANY_REMEDY : ", with " + largest;
  }
}
