package io.vertxraft.app.impl.model;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.app.impl.index.IndexBuild;
import io.vertxraft.app.impl.rows.Base;
import io.vertxraft.app.impl.rows.FileHold;
import io.vertxraft.app.impl.rows.RowTree;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.Table;
import io.vertxraft.impl.layers.HeapFiles;
import io.vertxraft.impl.layers.LayerStore;
import io.vertxraft.impl.layers.LayeredState;
import io.vertxraft.impl.layers.ReadFailure;
import io.vertxraft.impl.layers.StateFiles;
import io.vertxraft.impl.state.BlockCache;
import io.vertxraft.impl.state.StateAccount;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The files of one state machine: flushes what the log has frozen, one container at a time, and
 * deletes the files that the applied state has left. Confined to the state machine's context,
 * unless a method says otherwise.
 *
 * <p>Invariant: only the applied rows, a fork that descends from them, and the owner of a {@link
 * FileHold} read files. Any other version, such as a published one, reads only the cache.
 */
final class StateLayers {
  /** Each pending flush of a container adds a level that its reads must search. */
  private static final int DEPTH_MAX = 5;

  /** A flush of a container, with the base that it gives the rows. */
  private record Pending(Future<Void> end, Base<?> ofRows) {}

  /** A step that writes files. */
  interface Writing<T> {
    T run(LayerStore store) throws IOException;
  }

  private final Supplier<ManagedState<?>> applied;
  private volatile Layering layering = Layering.DEFAULT;
  private volatile StateAccount account = StateAccount.unlimited();
  private volatile Optional<LayeredState.Context> context = Optional.empty();
  private Optional<StateFiles> files = Optional.empty();

  /** Null until the state gets its first file. */
  private volatile LayerStore store;

  private FileHold ofApplied = new FileHold();

  /** Oldest first. */
  private final ArrayDeque<Pending> pending = new ArrayDeque<>(0);

  private long frozenBytes;

  /** The number of states that a snapshot has replaced, whose flushes no longer matter. */
  private long generation;

  /** Takes what returns the applied rows, or null while there are none. */
  StateLayers(Supplier<ManagedState<?>> applied) {
    this.applied = applied;
  }

  void use(Layering other) {
    layering = other;
  }

  void countIn(StateAccount other) {
    account = other;
  }

  void storeIn(StateFiles own) {
    files = Optional.of(own);
  }

  void runOn(LayeredState.Context own) {
    context = Optional.of(own);
  }

  /** May be called on any thread. */
  Freezes freezes() {
    return new Freezes(layering, account);
  }

  /** Returns whether the state has ever had a file; may be called on any thread. */
  boolean isUsed() {
    return store != null;
  }

  /** Returns the store, and prepares the context for reads of files if this is its first use. */
  LayerStore open() {
    if (store == null) {
      context.ifPresent(LayeredState.Context::allowBlocking);
      BlockCache cache =
          layering.isEager() ? new BlockCache(layering::ownCacheBytes) : account.cache();
      store = new LayerStore(files.orElseGet(HeapFiles::new), cache, layering.sizes());
    }
    return store;
  }

  /** Returns a build of indexes, for any thread. */
  IndexBuild newIndexBuild() {
    return new IndexBuild(() -> store, Layering.batchBytes(layering.changesBytesMax(), account));
  }

  /** Throws if a read has failed, even if a handler has caught that; on any thread. */
  void requireIntact() {
    if (isUsed()) {
      store.requireIntact();
    }
  }

  /**
   * Returns the reply of a query that has just begun, unless a read of its state fails meanwhile,
   * which the handler may catch. Its caller can then ask another member.
   */
  Future<Buffer> ifIntact(Future<Buffer> reply) {
    LayerStore own = store;
    return own == null ? reply : reply.transform(ended -> ifIntact(own, reply));
  }

  private static Future<Buffer> ifIntact(LayerStore store, Future<Buffer> reply) {
    try {
      store.requireIntact();
      return reply;
    } catch (ReadFailure e) {
      return Future.failedFuture(
          new Rejected(
              Rejected.Reason.SHUTTING_DOWN, e.getMessage() + ": retry on another member", null));
    }
  }

  /** Runs a task that may read the applied rows on the context; may be called on any thread. */
  void execute(Runnable task) {
    try {
      context.ifPresentOrElse(own -> own.execute(task), task);
    } catch (RejectedExecutionException stopped) {
      // The rows are gone with the member.
    }
  }

  /** Follows a change of the applied rows. */
  void changed() {
    if (isUsed()) {
      ManagedState<?> rows = applied.get();
      FileHold earlier = ofApplied;
      ofApplied = rows == null ? new FileHold() : rows.holdFiles();
      earlier.release();
      account.pinned(Math.max(frozenBytes, rows == null ? 0 : rows.readers().retainedBytes()));
    }
  }

  /** Gives up the flushes, files and failed reads of a state that a snapshot replaces. */
  void replaced() {
    generation++;
    pending.clear();
    store = isUsed() ? store.renewed() : null;
    changed();
  }

  /** Flushes what an applied entry has frozen in a container. */
  void flush(Table frozen, Worker worker) {
    open();
    FileHold hold = Table.holdFiles(List.of(frozen));
    changed();
    Future<Void> flushed = whenFlushed();
    for (RowTree<?> tree : frozen.trees()) {
      if (tree.base().filter(Base::claimFlush).isPresent()) {
        flushed = flushAfter(flushed, tree.base().get(), worker);
      }
    }
    Future<Void> end =
        flushed.andThen(
            ended -> {
              hold.release();
              changed();
            });
    frozen.rows().base().ifPresent(base -> pending.add(new Pending(end, base)));
  }

  private Future<Void> flushAfter(Future<Void> previous, Base<?> base, Worker worker) {
    long bytes = base.frozenBytes();
    long own = generation;
    frozenBytes += bytes;
    return previous
        .compose(done -> write(worker::runFlush, base::write, () -> generation == own))
        .andThen(
            written -> {
              frozenBytes -= bytes;
              if (written.succeeded()) {
                base.flushed(written.result());
              }
              changed();
            })
        .mapEmpty();
  }

  /** Writes files, and tries again while the disk is full and the result is wanted. */
  <T> Future<T> write(Worker worker, Writing<T> step, BooleanSupplier isWanted) {
    Promise<T> result = Promise.promise();
    attempt(worker, step, isWanted, result);
    return result.future();
  }

  private <T> void attempt(
      Worker worker, Writing<T> step, BooleanSupplier isWanted, Promise<T> result) {
    if (!isWanted.getAsBoolean()) {
      result.fail(new VertxException("the files are no longer needed", true));
      return;
    }
    worker
        .run(() -> step.run(store))
        .onComplete(
            result::complete,
            cause -> {
              Throwable inner = cause instanceof UncheckedIOException ? cause.getCause() : cause;
              if (inner instanceof IOException unwritable && isUsed()) {
                Optional.ofNullable(applied.get())
                    .ifPresent(rows -> rows.readers().cancelQueries());
                store
                    .files()
                    .whenWritable(unwritable)
                    .onComplete(due -> attempt(worker, step, isWanted, result), result::fail);
              } else {
                result.fail(cause);
              }
            });
  }

  /** Returns the end of all flushes so far. */
  Future<Void> whenFlushed() {
    return pending.isEmpty() ? Future.succeededFuture() : pending.getLast().end();
  }

  /**
   * Returns null if the next command may be applied now, and otherwise a flush that must end first.
   * That slows writes down to the rate of the disk. After a failed flush, no command may follow.
   */
  Future<Void> obstacle() {
    while (!pending.isEmpty() && pending.element().end().succeeded()) {
      pending.remove();
    }
    if (pending.isEmpty()) {
      return null;
    }
    Future<Void> oldest = pending.element().end();
    boolean isDeep = pending.getLast().ofRows().depth() >= DEPTH_MAX;
    return oldest.failed() || isDeep || account.isOverLimit() ? oldest : null;
  }
}
