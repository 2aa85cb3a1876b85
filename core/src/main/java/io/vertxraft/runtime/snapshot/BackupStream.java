package io.vertxraft.runtime.snapshot;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Backup;
import io.vertxraft.runtime.calls.ReadStreamHandlers;
import io.vertxraft.runtime.calls.SerialLoop;
import io.vertxraft.spi.RaftScheduler;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Streams one backup. The archive is read on the node's context and delivered on the reader's, with
 * at most one chunk between them.
 */
public final class BackupStream implements Backup {
  private static final long IDLE_MINUTES = 5;

  /** Supplies the archive. Confined to the node's context. */
  public interface Source {
    long lastIndex();

    long bytes();

    /** Returns the next bytes, which may be none. */
    Future<Buffer> next();

    /** Returns whether the last call of {@link #next} has returned the end. */
    boolean isComplete();

    void release();
  }

  /** The outcome of one read. */
  private record Chunk(Buffer bytes, boolean isLast) {}

  private final RaftScheduler scheduler;
  private final long lastIndex;
  private final long bytes;
  private final Consumer<BackupStream> released;
  private final SerialLoop loop;
  private final ReadStreamHandlers<Buffer> handlers;

  // Passed from the node's context to the reader's.
  private volatile Chunk arrived;
  private volatile Throwable failure;

  // Confined to the node's context. The writer is null once it is released.
  private Source writer;
  private RaftScheduler.Timer idleTimer;
  private long readAt;

  // Confined to the reader's context.
  private boolean fetching;
  private boolean over;

  /**
   * Creates a stream, on the node's context.
   *
   * @param reader the context on which the handlers run
   * @param released is called on the node's context when the snapshot is no longer needed
   */
  public BackupStream(
      RaftScheduler scheduler, Source source, Executor reader, Consumer<BackupStream> released) {
    this.scheduler = scheduler;
    this.lastIndex = source.lastIndex();
    this.bytes = source.bytes();
    this.released = released;
    this.writer = source;
    this.loop = new SerialLoop(reader, this::deliver);
    this.handlers = new ReadStreamHandlers<>(loop::request);
    this.readAt = scheduler.nanoTime();
    abortIfIdle();
  }

  // --- on the node's context --------------------------------------------------------------------

  private void abortIfIdle() {
    long left = readAt + TimeUnit.MINUTES.toNanos(IDLE_MINUTES) - scheduler.nanoTime();
    if (left > 0) {
      idleTimer = scheduler.schedule(left, this::abortIfIdle);
    } else {
      abort(
          new VertxException(
              "the backup was not read for " + IDLE_MINUTES + " minutes: start another", true));
    }
  }

  private void read() {
    if (writer == null) {
      return;
    }
    readAt = scheduler.nanoTime();
    Future<Buffer> next = writer.next();
    next.onFailure(this::abort);
    next.onSuccess(
        data -> {
          if (writer != null) {
            boolean isLast = writer.isComplete();
            if (isLast) {
              release();
            }
            arrived = new Chunk(data, isLast);
            loop.request();
          }
        });
  }

  /** Fails the stream, unless the whole archive has been read. */
  void abort(Throwable cause) {
    if (writer != null) {
      release();
      failure = cause;
      loop.request();
    }
  }

  private void release() {
    idleTimer.cancel();
    writer.release();
    writer = null;
    released.accept(this);
  }

  // --- on the reader's context ------------------------------------------------------------------

  private void deliver() {
    handlers.tell();
    if (over) {
      return;
    }
    if (failure != null) {
      over = true;
      handlers.fail(failure);
      return;
    }
    Chunk chunk = arrived;
    if (chunk != null) {
      Handler<Buffer> taker = chunk.bytes().length() == 0 ? skipped -> {} : handlers.taker();
      if (taker != null) {
        arrived = null;
        fetching = false;
        over = chunk.isLast();
        taker.handle(chunk.bytes());
      }
    }
    if (over) {
      handlers.end();
    } else if (handlers.hasLeft()) {
      close();
    } else if (!fetching && handlers.isOpen()) {
      fetching = true;
      scheduler.execute(this::read);
    }
  }

  // --- on any thread ----------------------------------------------------------------------------

  @Override
  public long lastIndex() {
    return lastIndex;
  }

  @Override
  public long bytes() {
    return bytes;
  }

  @Override
  public void close() {
    scheduler.execute(
        () -> abort(new VertxException("the backup was closed before its end", true)));
  }

  @Override
  public Backup handler(Handler<Buffer> handler) {
    handlers.handler(handler);
    return this;
  }

  @Override
  public Backup exceptionHandler(Handler<Throwable> handler) {
    handlers.exceptionHandler(handler);
    return this;
  }

  @Override
  public Backup endHandler(Handler<Void> handler) {
    handlers.endHandler(handler);
    return this;
  }

  @Override
  public Backup pause() {
    handlers.pause();
    return this;
  }

  @Override
  public Backup resume() {
    handlers.resume();
    return this;
  }

  @Override
  public Backup fetch(long amount) {
    handlers.fetch(amount);
    return this;
  }
}
