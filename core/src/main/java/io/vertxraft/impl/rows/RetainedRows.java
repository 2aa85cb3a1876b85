package io.vertxraft.impl.rows;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.SnapshotWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Limits the replaced rows that snapshots and long queries keep on the heap, because they read an
 * earlier version of a persistent map. When the readers together exceed the limit, the one that
 * retains most yields: a query is cancelled, and writes wait for a snapshot. Confined to the state
 * machine's context.
 *
 * <p>A row is in the versions of all readers that began between its write and its replacement. It
 * counts against each of them, and once in the total, until the last of them ends.
 *
 * <p>A snapshot gets half of the limit at once, and the rest as it progresses. Writes therefore
 * slow down instead of pausing until it ends. The wait is local, so it changes no result.
 *
 * @param <V> the type of a version of the state
 */
public final class RetainedRows<V> {
  private static final int PART_OF_HEAP = 8;

  /** A reader's claim on a version. */
  public final class Hold {
    private final long number = ++holdsCreated;
    private final long stateBytes;

    /** The rows whose newest reader this is: their bytes by the number of their oldest reader. */
    private final TreeMap<Long, Long> bytesByOldest = new TreeMap<>();

    /** The containers that share no row with the current version any more. */
    private final Set<String> cleared = new HashSet<>();

    /** Null for a snapshot. */
    private final Runnable cancel;

    private V version;
    private long savedBytes;
    private long retainedBytes;

    private Hold(V version, long stateBytes, Runnable cancel) {
      this.version = version;
      this.stateBytes = stateBytes;
      this.cancel = cancel;
    }

    /** Records that a snapshot has encoded further bytes. */
    public void advance(long bytes) {
      savedBytes += bytes;
      resume();
    }

    /** Records that the reader has ended. Idempotent. */
    public void release() {
      remove(this);
      resume();
    }

    /** Rows by which the state has shrunk need no more heap than they did before. */
    private long beyondShrinkage(long bytes) {
      return bytes - Math.max(0, stateBytes - currentBytes);
    }

    private long excessBytes() {
      return beyondShrinkage(retainedBytes);
    }

    private boolean isLaggingSnapshot() {
      double progress = savedBytes >= stateBytes ? 1 : (double) savedBytes / stateBytes;
      return cancel == null && excessBytes() > bytesMax * (1 + progress) / 2;
    }
  }

  private final long bytesMax;

  /** Oldest first. */
  private final List<Hold> holds = new ArrayList<>(2);

  private long holdsCreated;
  private long totalBytes;
  private long currentBytes;
  private Promise<Void> waiting;

  /** Creates the limit of one state. */
  public RetainedRows(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Returns the limit for the only group of a process. */
  public static long bytesMaxOfMember() {
    return Runtime.getRuntime().maxMemory() / PART_OF_HEAP;
  }

  /** Returns the limit for each group of a host, which saves several snapshots at once. */
  public static long bytesMaxOfReplica() {
    return bytesMaxOfMember() / RaftHostOptions.DEFAULT_SNAPSHOT_SAVES_MAX;
  }

  /**
   * Registers a snapshot of the current version, until it is released or aborted.
   *
   * @param stateBytes the size of the version on the heap
   */
  public Hold holdForSnapshot(V version, long stateBytes, SnapshotWriter writer) {
    Hold hold = holdForQuery(version, stateBytes, null);
    writer.givenUp().onFailure(aborted -> hold.release());
    return hold;
  }

  /** Registers a query of the current version; {@code cancel} must make it drop the version. */
  public Hold holdForQuery(V version, long stateBytes, Runnable cancel) {
    Hold hold = new Hold(version, stateBytes, cancel);
    holds.add(hold);
    return hold;
  }

  /** Returns whether any version is held; otherwise no change needs to be recorded. */
  public boolean hasReaders() {
    return !holds.isEmpty();
  }

  /** Returns the bytes that all readers together retain. */
  public long totalBytes() {
    return totalBytes;
  }

  /** Cancels all queries. */
  public void cancelQueries() {
    for (Hold hold : List.copyOf(holds)) {
      if (hold.cancel != null) {
        hold.release();
        hold.cancel.run();
      }
    }
  }

  /**
   * Records that a current row is overwritten or removed.
   *
   * @param hasRow whether a version has this very row; all newer ones then have it too
   */
  public void replaced(long bytes, Predicate<V> hasRow) {
    // A binary search, because each query that waits for a thread holds a version.
    int low = 0;
    int high = holds.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (hasRow.test(holds.get(middle).version)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    if (low < holds.size()) {
      addToTotal(holds.get(low), bytes);
      holds.subList(low, holds.size()).forEach(hold -> hold.retainedBytes += bytes);
    }
  }

  /**
   * Records that all rows of a container are removed, without visiting them.
   *
   * @param sharedBytes an upper bound of the container's current rows that a version has
   */
  public void cleared(String container, ToLongFunction<V> sharedBytes) {
    long bytesOfOlder = 0;
    for (Hold hold : holds) {
      if (hold.cleared.add(container)) {
        long bytes = sharedBytes.applyAsLong(hold.version);
        hold.retainedBytes += bytes;
        addToTotal(hold, Math.max(0, bytes - bytesOfOlder));
        bytesOfOlder = Math.max(bytesOfOlder, bytes);
      }
    }
  }

  /** Counts rows that a reader and all newer ones retain. */
  private void addToTotal(Hold oldest, long bytes) {
    holds.get(holds.size() - 1).bytesByOldest.merge(oldest.number, bytes, Long::sum);
    totalBytes += bytes;
  }

  /** Passes a reader's rows to the next older one if that has them too, and frees the others. */
  private void remove(Hold hold) {
    int at = holds.indexOf(hold);
    if (at < 0) {
      return;
    }
    holds.remove(at);
    hold.version = null;
    Hold older = at == 0 ? null : holds.get(at - 1);
    hold.bytesByOldest.forEach(
        (oldest, bytes) -> {
          if (older != null && older.number >= oldest) {
            older.bytesByOldest.merge(oldest, bytes, Long::sum);
          } else {
            totalBytes -= bytes;
          }
        });
  }

  /**
   * Returns a future that completes when the next writes may be applied, usually at once.
   *
   * @param stateBytes the size of the current version
   */
  public Future<Void> whenWithinLimit(long stateBytes) {
    currentBytes = stateBytes;
    if (makeRoom()) {
      return Future.succeededFuture();
    }
    waiting = waiting == null ? Promise.promise() : waiting;
    return waiting.future();
  }

  /** Cancels queries until the limit holds; returns false if writes must wait for a snapshot. */
  private boolean makeRoom() {
    while (isTotalExceeded()) {
      Hold largest = Collections.max(holds, Comparator.comparingLong(Hold::excessBytes));
      if (largest.cancel == null) {
        return false;
      }
      remove(largest);
      largest.cancel.run();
    }
    return holds.stream().noneMatch(Hold::isLaggingSnapshot);
  }

  private boolean isTotalExceeded() {
    return totalBytes > bytesMax
        && holds.stream().allMatch(hold -> hold.beyondShrinkage(totalBytes) > bytesMax);
  }

  private void resume() {
    if (waiting != null && makeRoom()) {
      Promise<Void> due = waiting;
      waiting = null;
      due.complete();
    }
  }
}
