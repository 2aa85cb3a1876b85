package io.vertxraft.app.impl.state;

import io.vertx.core.Future;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.app.impl.rows.RowChanges;
import io.vertxraft.app.impl.rows.RowTree;
import io.vertxraft.impl.layers.Rewrite;
import io.vertxraft.impl.rows.RetainedRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * The snapshots and long queries that read earlier versions of a member's rows; see {@link
 * RetainedRows}. Confined to the state machine's context.
 */
public final class RowReaders {
  private static final Future<Void> NO_WAIT = Future.succeededFuture();

  private final ManagedState<?> live;
  private final RetainedRows<ManagedState<?>> retained;
  private final List<Runnable> uncommitted = new ArrayList<>();

  RowReaders(ManagedState<?> live, long retainedBytesMax) {
    this.live = live;
    this.retained = new RetainedRows<>(retainedBytesMax);
  }

  /** Registers a snapshot of the current rows. */
  public RetainedRows<ManagedState<?>>.Hold holdForSnapshot(SnapshotWriter writer) {
    return retained.holdForSnapshot(live.fork(ReadBudget.UNLIMITED), live.heapBytes(), writer);
  }

  /**
   * Registers a query of the current rows.
   *
   * @param fork the query's rows, whose {@linkplain ReadBudget#ofLongQuery budget} ends at the
   *     limit
   */
  public RetainedRows<ManagedState<?>>.Hold holdForQuery(ManagedState<?> fork) {
    return retained.holdForQuery(
        fork,
        live.heapBytes(),
        () -> {
          fork.budget().revoke();
          fork.dropRows();
        });
  }

  /** Returns the approximate memory of the rows that only the readers keep. */
  public long retainedBytes() {
    return retained.totalBytes();
  }

  /** Cancels the long queries, which may keep replaced files. */
  public void cancelQueries() {
    retained.cancelQueries();
  }

  /** Returns a future that completes when the next write may be applied, usually at once. */
  public Future<Void> whenWithinLimit() {
    return retained.hasReaders() ? retained.whenWithinLimit(live.heapBytes()) : NO_WAIT;
  }

  /** Returns the receiver of each change before it is made, or null if there is no reader. */
  public RowChanges counter() {
    return retained.hasReaders() ? new Counter(live, Runnable::run) : null;
  }

  /** Like {@link #counter}, for the changes of one write that are adopted all at once. */
  public RowChanges counterBeforeAdoption() {
    return retained.hasReaders()
        ? new Counter(live.fork(ReadBudget.UNLIMITED), Runnable::run)
        : null;
  }

  /** Like {@link #counter}, for a write that may be undone: it counts only at {@link #commit}. */
  public RowChanges counterUntilCommit() {
    uncommitted.clear();
    return retained.hasReaders() ? new Counter(live, uncommitted::add) : null;
  }

  /** Counts the changes that the latest {@link #counterUntilCommit} has received. */
  public void commit() {
    uncommitted.forEach(Runnable::run);
    uncommitted.clear();
  }

  private final class Counter implements RowChanges {
    private final ManagedState<?> before;
    private final Executor charges;

    Counter(ManagedState<?> before, Executor charges) {
      this.before = before;
      this.charges = charges;
    }

    @Override
    public void put(String container, byte[] key, byte[] value) {
      byte[] current = before.table(container).rows().onHeap(key);
      if (current != null) {
        count(container, key, current);
      }
    }

    @Override
    public void clear(String container, byte[] low, byte[] high) {
      Table current = before.table(container);
      RowTree.Range<byte[]> rows = current.rows().range(low, high, false);
      if ((low == null && high == null)
          || (current.hasFiles() && rows.size() == current.rows().size())) {
        countAll(container);
        return;
      }
      for (Map.Entry<byte[], byte[]> row : rows) {
        count(container, row.getKey(), row.getValue());
      }
    }

    /** An earlier version keeps its own changes, which no flush replaces. */
    @Override
    public void freeze(String container, Rewrite rewrite) {
      countAll(container);
    }

    /** Counts an upper bound, in constant time. */
    private void countAll(String container) {
      long bytes = before.table(container).heapBytes();
      charges.execute(
          () ->
              retained.cleared(
                  container, held -> Math.min(held.table(container).heapBytes(), bytes)));
    }

    @SuppressWarnings({"ReferenceEquality", "ArrayEquals"}) // whether the versions share the row
    private void count(String container, byte[] key, byte[] row) {
      Table current = before.table(container);
      long entries = current.indexHeapBytes() / current.rows().size();
      long bytes = entries + RowTree.heapBytesOf(key, row);
      charges.execute(
          () -> retained.replaced(bytes, held -> held.table(container).rows().onHeap(key) == row));
    }
  }
}
