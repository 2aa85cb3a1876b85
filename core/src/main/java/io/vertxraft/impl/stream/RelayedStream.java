package io.vertxraft.impl.stream;

import io.vertx.core.Handler;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.runtime.context.ReadStreamHandlers;
import io.vertxraft.runtime.context.SerialLoop;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/**
 * Runs the handlers of a stream on other threads, one at a time and in order. While the reader has
 * demand, it fetches a few items ahead. Thread-safe.
 *
 * @param <T> the type of the items
 */
public final class RelayedStream<T> implements ReadStream<T> {
  private static final int AHEAD_MAX = 32;

  private final ReadStream<T> source;
  private final SerialLoop loop;
  private final ReadStreamHandlers<T> handlers;
  private final Queue<T> queue = new ConcurrentLinkedQueue<>();

  /** Reports the failure or the end, after the items in the queue; null until there is one. */
  private volatile Runnable last;

  /** The items that are fetched but not delivered. Confined to the loop. */
  private int ahead;

  /** Takes over a stream that has no handlers yet, and that is thread-safe too. */
  public RelayedStream(ReadStream<T> source, Executor threads) {
    this.source = source.pause();
    this.loop = new SerialLoop(threads, this::deliver);
    this.handlers = new ReadStreamHandlers<>(loop::request);
    source.endHandler(end -> finish(handlers::end));
  }

  private void finish(Runnable report) {
    last = report;
    loop.request();
  }

  private void receive(T item) {
    queue.add(item);
    loop.request();
  }

  private void deliver() {
    Runnable report = last;
    for (Handler<T> taker; ; ) {
      if (ahead <= AHEAD_MAX / 2 && handlers.isOpen()) {
        source.fetch(AHEAD_MAX - ahead);
        ahead = AHEAD_MAX;
      }
      if (queue.isEmpty() || (taker = handlers.taker()) == null) {
        break;
      }
      ahead--;
      taker.handle(queue.remove());
    }
    if (report != null && queue.isEmpty()) {
      report.run();
    }
  }

  @Override
  public ReadStream<T> handler(Handler<T> handler) {
    handlers.handler(handler);
    source.handler(handler == null ? null : this::receive);
    return this;
  }

  /** The source logs a failure for which there is no handler. */
  @Override
  public ReadStream<T> exceptionHandler(Handler<Throwable> handler) {
    handlers.exceptionHandler(handler);
    source.exceptionHandler(handler == null ? null : cause -> finish(() -> handlers.fail(cause)));
    return this;
  }

  @Override
  public ReadStream<T> endHandler(Handler<Void> handler) {
    handlers.endHandler(handler);
    return this;
  }

  @Override
  public ReadStream<T> pause() {
    handlers.pause();
    return this;
  }

  @Override
  public ReadStream<T> resume() {
    handlers.resume();
    return this;
  }

  @Override
  public ReadStream<T> fetch(long amount) {
    handlers.fetch(amount);
    return this;
  }
}
