package io.vertxraft.examples.demo;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.spi.DelegatingGroupStorage;
import io.vertxraft.spi.EventStore;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.StorageWrite;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * A storage wrapper that simulates a slow disk by delaying the completion of each write. The delay
 * can be set from any thread and applies to the next write.
 */
final class SlowDisk implements RaftStorage {
  private final Vertx vertx;
  private final RaftStorage delegate;
  private volatile long delayMs;
  private volatile boolean isKilled;

  SlowDisk(Vertx vertx, RaftStorage delegate) {
    this.vertx = vertx;
    this.delegate = delegate;
  }

  /** Delays each write from now on; 0 delays none. */
  void delay(long newDelayMs) {
    delayMs = newDelayMs;
  }

  /** Discards all further events: a killed process does not record that it was closed. */
  void kill() {
    isKilled = true;
  }

  boolean isSlow() {
    return delayMs > 0;
  }

  @Override
  public Future<GroupStorage> open(GroupIdentity identity, Executor context) {
    return delegate.open(identity, context).map(group -> new SlowGroup(group, context));
  }

  @Override
  public Future<Void> close() {
    return delegate.close();
  }

  /** The wrapper for one group. Confined to the group's context. */
  private final class SlowGroup extends DelegatingGroupStorage {
    private final Executor context;

    /** The last delayed write. Later writes must complete after it. */
    private Future<Void> last = Future.succeededFuture();

    SlowGroup(GroupStorage group, Executor context) {
      super(group);
      this.context = context;
    }

    @Override
    public EventStore events() {
      EventStore stored = super.events();
      return new EventStore() {
        @Override
        public void append(byte[] event) {
          (isKilled ? NONE : stored).append(event);
        }

        @Override
        public void mark(byte[] record) {
          (isKilled ? NONE : stored).mark(record);
        }

        @Override
        public Future<List<byte[]>> read() {
          return stored.read();
        }
      };
    }

    @Override
    public Future<Void> write(StorageWrite write) {
      Future<Void> written = super.write(write);
      if (delayMs == 0 && last.isComplete()) {
        return written;
      }
      Future<Void> later =
          delayMs == 0 ? Future.succeededFuture() : vertx.timer(delayMs).mapEmpty();
      Promise<Void> told = Promise.promise();
      Future.join(written, last, later)
          .onComplete(done -> context.execute(() -> told.complete(null, written.cause())));
      last = told.future();
      return last;
    }
  }
}
