package io.vertxraft.app.impl.client;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Handler;
import io.vertx.core.streams.ReadStream;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs the handlers of an {@link EventStream} on an executor that keeps the order. While the reader
 * has demand, it fetches a few items ahead. Thread-safe.
 *
 * @param <T> the type of the items
 */
final class RelayedStream<T> implements ReadStream<T> {
  private static final int AHEAD_MAX = 32;

  private final ReadStream<T> source;
  private final Executor inOrder;
  private final Queue<T> queue = new ConcurrentLinkedQueue<>();
  private final AtomicLong demand = new AtomicLong(Long.MAX_VALUE);
  private final AtomicBoolean isRequested = new AtomicBoolean();
  private volatile Handler<T> handler;

  /** Reports the failure or the end, once the queue is empty; otherwise null. */
  private volatile Runnable last;

  /** The items that are fetched but not delivered. Confined to the executor. */
  private int ahead;

  RelayedStream(ReadStream<T> source, Executor inOrder) {
    this.source = source.pause();
    this.inOrder = inOrder;
  }

  private void request() {
    if (!isRequested.getAndSet(true)) {
      inOrder.execute(this::deliver);
    }
  }

  private void deliver() {
    isRequested.set(false);
    for (Handler<T> current; (current = handler) != null && demand.get() > 0; ) {
      if (ahead <= AHEAD_MAX / 2) {
        source.fetch(AHEAD_MAX - ahead);
        ahead = AHEAD_MAX;
      }
      T item = queue.poll();
      if (item == null) {
        break;
      }
      ahead--;
      demand.updateAndGet(left -> left == 0 || left == Long.MAX_VALUE ? left : left - 1);
      // The next task continues if the handler throws.
      request();
      current.handle(item);
    }
    Runnable report = last;
    if (report != null && queue.isEmpty()) {
      last = null;
      report.run();
    }
  }

  private void receive(T item) {
    queue.add(item);
    request();
  }

  private <E> Handler<E> afterItems(Handler<E> target) {
    if (target == null) {
      return null;
    }
    return outcome -> {
      last = () -> target.handle(outcome);
      request();
    };
  }

  @Override
  public ReadStream<T> handler(Handler<T> newHandler) {
    handler = newHandler;
    source.handler(newHandler == null ? null : this::receive);
    request();
    return this;
  }

  @Override
  public ReadStream<T> exceptionHandler(Handler<Throwable> newHandler) {
    source.exceptionHandler(afterItems(newHandler));
    return this;
  }

  @Override
  public ReadStream<T> endHandler(Handler<Void> newHandler) {
    source.endHandler(afterItems(newHandler));
    return this;
  }

  @Override
  public ReadStream<T> pause() {
    demand.set(0);
    return this;
  }

  @Override
  public ReadStream<T> resume() {
    return fetch(Long.MAX_VALUE);
  }

  @Override
  public ReadStream<T> fetch(long amount) {
    if (amount < 0) {
      throw new IllegalArgumentException(format("amount is %d; expected at least 0", amount));
    }
    demand.updateAndGet(left -> left + amount < 0 ? Long.MAX_VALUE : left + amount);
    request();
    return this;
  }
}
