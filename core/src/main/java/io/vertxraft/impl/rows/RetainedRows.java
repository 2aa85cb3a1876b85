package io.vertxraft.impl.rows;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.SnapshotWriter;
import java.util.ArrayDeque;

/**
 * Limits the replaced rows that snapshots and long queries keep on the heap, because they read an
 * earlier version of a persistent map. At the limit a query is cancelled, and writes wait for a
 * snapshot. Confined to the state machine's context.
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
    private final long stateBytes;
    private final long replacedBefore = replacedBytes;

    /** Null for a snapshot. */
    private final Runnable cancel;

    private V version;
    private long savedBytes;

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
      version = null;
      holds.remove(this);
      resume();
    }

    /** Rows by which the state has shrunk need no more heap than they did before. */
    private boolean isExceeded() {
      long excess = replacedBytes - replacedBefore - Math.max(0, stateBytes - currentBytes);
      double progress =
          cancel != null || savedBytes >= stateBytes ? 1 : (double) savedBytes / stateBytes;
      return excess > bytesMax * (1 + progress) / 2;
    }
  }

  private final long bytesMax;
  private final ArrayDeque<Hold> holds = new ArrayDeque<>(2);
  private long replacedBytes;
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

  /** Returns the newest held version, or null. A current row that it lacks is in no older one. */
  public V newest() {
    return holds.isEmpty() ? null : holds.getLast().version;
  }

  /** Records that a row of the {@linkplain #newest newest} version was overwritten or removed. */
  public void replaced(long bytes) {
    replacedBytes += bytes;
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

  /** Cancels the queries that exceed the limit; returns false if a snapshot does. */
  private boolean makeRoom() {
    while (!holds.isEmpty() && holds.getFirst().isExceeded()) {
      if (holds.getFirst().cancel == null) {
        return false;
      }
      Hold query = holds.removeFirst();
      query.version = null;
      query.cancel.run();
    }
    return true;
  }

  private void resume() {
    if (waiting != null && makeRoom()) {
      Promise<Void> due = waiting;
      waiting = null;
      due.complete();
    }
  }
}
