package io.vertxraft.runtime.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VertxException;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.state.ObservedState;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.apply.SessionTable;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.context.CallContext;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.StateMachineFailures;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.SnapshotStorage;
import io.vertxraft.spi.StoredSnapshot;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Loads a snapshot into the state machine, with a timeout. Confined to the node's context.
 *
 * <p>The data is verified as the state machine reads it. If the snapshot has become corrupt since
 * it was opened, the load fails regardless of the state machine's result, and so does the member:
 * its state no longer matches the snapshot and cannot be replaced safely without a restart. The
 * next start verifies the snapshots again, and falls back to an older one or fetches everything
 * from the leader.
 */
public final class SnapshotLoader implements Applier.Loader {
  private final RaftScheduler scheduler;
  private final SnapshotStorage storage;
  private final StateMachine stateMachine;
  private final ObservedState observed;
  private final CallContext stateMachineContext;
  private final long timeoutMs;
  private final boolean isWitness;

  /** The snapshot that recovery has opened and verified, or null. */
  private StoredSnapshot opened;

  private volatile Load current;

  /**
   * Creates an idle loader.
   *
   * @param opened a snapshot that is already open and verified, or null
   */
  public SnapshotLoader(MemberContext parts, StoredSnapshot opened) {
    this.scheduler = parts.scheduler();
    this.storage = parts.storage().snapshots();
    this.stateMachine = parts.stateMachine();
    this.observed = parts.features().observed();
    this.stateMachineContext = parts.stateMachineContext();
    this.timeoutMs = parts.options().getSnapshots().getLoadTimeoutMs();
    this.opened = opened;
    this.isWitness = parts.core().witnesses().isLocal();
  }

  @Override
  public Future<SessionTable> load(long index, boolean stateToo) {
    current = new Load(index, stateToo);
    current.start();
    return current.result.future();
  }

  /** Returns the reader that the state machine has last received; may be called on any thread. */
  StoredReader reader() {
    return current.reader;
  }

  /** Aborts the current load and closes any open snapshot. */
  void stop(String why) {
    if (current != null) {
      current.end(new VertxException(why, true));
    }
    if (opened != null) {
      opened.close();
      opened = null;
    }
  }

  private long timeoutNanos(long index) {
    return storage.list().stream()
        .filter(manifest -> manifest.lastIndex() == index)
        .findFirst()
        .map(manifest -> Timeouts.nanosFor(manifest, timeoutMs))
        .orElse(TimeUnit.MILLISECONDS.toNanos(timeoutMs));
  }

  /** One snapshot being loaded. */
  private final class Load {
    private final long index;
    private final boolean stateToo;
    private final Promise<SessionTable> result = Promise.promise();
    private final RaftScheduler.Timer timer;
    private StoredSnapshot snapshot;
    private volatile StoredReader reader;
    private SessionTable sessions;
    private boolean over;

    Load(long index, boolean stateToo) {
      this.index = index;
      this.stateToo = stateToo;
      this.timer =
          scheduler.schedule(
              timeoutNanos(index),
              () ->
                  end(
                      new VertxException(
                          format(
                              "the state machine has not loaded the snapshot that ends at index %d"
                                  + " within snapshots.loadTimeoutMs = %d",
                              index, timeoutMs),
                          true)));
    }

    void start() {
      GuardedCalls.guarded(this::open).onComplete(this::opened);
    }

    private Future<StoredSnapshot> open() {
      StoredSnapshot ready = opened;
      opened = null;
      if (ready != null && ready.manifest().lastIndex() == index) {
        return Future.succeededFuture(ready);
      }
      if (ready != null) {
        ready.close();
      }
      return storage.open(index);
    }

    private void opened(AsyncResult<StoredSnapshot> done) {
      if (done.failed()) {
        end(done.cause());
        return;
      }
      snapshot = done.result();
      if (over) {
        snapshot.close();
        return;
      }
      try {
        sessions =
            isWitness ? new SessionTable() : SessionTable.decode(snapshot.manifest().sessions());
        sessions.versions().requireSupported(stateMachine);
      } catch (IllegalArgumentException | IllegalStateException e) {
        end(e);
        return;
      }
      if (!stateToo) {
        end(null);
        return;
      }
      CallbackGuard guard =
          new CallbackGuard(
              stateMachineContext, cause -> scheduler.execute(() -> end(redacted(cause))));
      reader = new StoredReader(snapshot, scheduler, guard);
      stateMachineContext.call(
          () ->
              call(guard).onComplete(loaded -> scheduler.execute(() -> returned(loaded.cause()))));
    }

    /** Verifies the partly read files after the state machine has finished. */
    private void returned(Throwable cause) {
      if (over) {
        return;
      }
      stateMachineContext.execute(
          () ->
              reader
                  .check()
                  .onComplete(
                      checked ->
                          scheduler.execute(
                              () -> end(cause == null ? checked.cause() : redacted(cause)))));
    }

    private Throwable redacted(Throwable cause) {
      return over ? cause : StateMachineFailures.redact(observed, "loadSnapshot", index, cause);
    }

    private Future<Void> call(CallbackGuard guard) {
      try {
        guard.enter();
        return Objects.requireNonNull(
            stateMachine.loadSnapshot(reader),
            "StateMachine.loadSnapshot returned null instead of a future");
      } catch (Throwable t) {
        return Future.failedFuture(t);
      }
    }

    /** Completes the load; only the first call has an effect. */
    private void end(Throwable cause) {
      if (over) {
        return;
      }
      over = true;
      timer.cancel();
      if (reader != null) {
        reader.close(
            new VertxException("the snapshot that ends at index " + index + " is closed", true));
      }
      if (snapshot != null) {
        snapshot.close();
      }
      if (cause == null) {
        result.complete(sessions);
      } else {
        result.fail(cause);
      }
    }
  }
}
