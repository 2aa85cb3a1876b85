package io.vertxraft.runtime.calls;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Handler;
import io.vertx.core.streams.ReadStream;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Holds a read stream's handlers and demand, which may be set on any thread. Items are delivered on
 * the stream's context, which calls {@link #taker()} before each.
 *
 * <p>As in Vert.x's own streams, the end requires demand too: a paused reader may still be
 * processing the last item, and is notified when it resumes. A failure is reported immediately,
 * except that an exception handler set while the stream is paused waits for the first demand,
 * because RxJava sets its handlers before it signals the subscription. The end or failure is
 * reported once to every handler that is set, so that a late subscriber does not wait forever.
 */
public final class ReadStreamHandlers<T> implements ReadStream<T> {
  /** One registration of a handler, so that setting the same handler again notifies it again. */
  private static final class Listener<E> {
    final Handler<E> handler;
    volatile boolean silenced;

    /** Confined to the stream's context. */
    boolean told;

    Listener(Handler<E> handler, boolean silenced) {
      this.handler = handler;
      this.silenced = silenced;
    }
  }

  private final Runnable changed;
  private final AtomicLong demand = new AtomicLong(Long.MAX_VALUE);
  private volatile Handler<T> handler;
  private volatile Listener<Throwable> onFailure;
  private volatile Listener<Void> onEnd;

  /** Whether an item handler has ever been set. */
  private volatile boolean wasRead;

  private volatile boolean left;

  /** The failure to report. This field and the next are confined to the stream's context. */
  private Throwable failure;

  private boolean ended;

  /**
   * Creates an instance with unlimited demand and no handlers.
   *
   * @param changed called on any thread when there may be new demand or a handler to {@linkplain
   *     #tell notify}
   */
  public ReadStreamHandlers(Runnable changed) {
    this.changed = changed;
  }

  @Override
  public ReadStreamHandlers<T> handler(Handler<T> newHandler) {
    handler = newHandler;
    if (newHandler != null) {
      wasRead = true;
      left = false;
    }
    changed.run();
    return this;
  }

  @Override
  public ReadStreamHandlers<T> exceptionHandler(Handler<Throwable> newHandler) {
    onFailure = newHandler == null ? null : new Listener<>(newHandler, demand.get() == 0);
    changed.run();
    return this;
  }

  @Override
  public ReadStreamHandlers<T> endHandler(Handler<Void> newHandler) {
    onEnd = newHandler == null ? null : new Listener<>(newHandler, false);
    changed.run();
    return this;
  }

  @Override
  public ReadStreamHandlers<T> pause() {
    demand.set(0);
    return this;
  }

  @Override
  public ReadStreamHandlers<T> resume() {
    left = wasRead && handler == null;
    return fetch(Long.MAX_VALUE);
  }

  @Override
  public ReadStreamHandlers<T> fetch(long amount) {
    if (amount < 0) {
      throw new IllegalArgumentException(
          format("fetch(%d): the amount must not be negative", amount));
    }
    demand.updateAndGet(d -> d + amount < 0 ? Long.MAX_VALUE : d + amount);
    Listener<Throwable> listener = onFailure;
    if (amount > 0 && listener != null && listener.silenced) {
      listener.silenced = false;
    }
    changed.run();
    return this;
  }

  /** Returns whether an item handler is set, even if the stream is paused. */
  public boolean isRead() {
    return handler != null;
  }

  /** Returns whether the item handler has been removed. */
  public boolean isUnread() {
    return wasRead && handler == null;
  }

  /**
   * Returns whether the reader has removed its handler and resumed the stream, so that items are to
   * be discarded. A pipe does that when its destination fails, and a flow when it is cancelled.
   */
  public boolean hasLeft() {
    return left;
  }

  /** Returns whether there is both a handler and demand. */
  public boolean isOpen() {
    return handler != null && demand.get() > 0;
  }

  /**
   * Consumes one unit of demand and returns the handler, to which the caller must then pass an
   * item. Returns null if there is no handler or no demand.
   */
  public Handler<T> taker() {
    Handler<T> taker = handler;
    boolean wanted =
        taker != null && demand.getAndUpdate(d -> d == 0 || d == Long.MAX_VALUE ? d : d - 1) > 0;
    return wanted ? taker : null;
  }

  /** Returns whether a failure would reach the reader. */
  public boolean hasExceptionHandler() {
    return onFailure != null;
  }

  /** Ends the stream with a failure. */
  public void fail(Throwable cause) {
    failure = cause;
    tell();
  }

  /** Ends the stream normally. */
  public void end() {
    ended = true;
    tell();
  }

  /** Reports the failure or the end to a handler that has not been notified yet. */
  public void tell() {
    if (failure != null) {
      tell(onFailure, failure);
    } else if (ended && demand.get() > 0) {
      tell(onEnd, null);
    }
  }

  private static <E> void tell(Listener<E> listener, E what) {
    if (listener != null && !listener.told && !listener.silenced) {
      listener.told = true;
      listener.handler.handle(what);
    }
  }

  /** Reports an error that does not end the stream; returns false if there is no handler. */
  public boolean report(Throwable trouble) {
    Listener<Throwable> listener = onFailure;
    if (listener == null) {
      return false;
    }
    listener.handler.handle(trouble);
    return true;
  }
}
