package io.vertxraft.app.impl.client;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.WatchUpdate;
import io.vertxraft.app.Event;
import io.vertxraft.app.EventsLostException;
import io.vertxraft.app.impl.model.EventQuery;
import io.vertxraft.impl.logging.Logs;
import java.lang.System.Logger;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Turns a watch into typed events. It has no buffer: demand goes to the watch. Thread-safe.
 *
 * @param <E> the type of the events
 */
final class EventStream<E> implements ReadStream<Event<E>> {
  private static final Logger LOG = Logs.of(EventStream.class);

  private final Executor later;
  private final Future<Long> start;
  private final LongFunction<ReadStream<WatchUpdate>> watches;
  private final Function<Buffer, Event<E>> decoder;

  private volatile Handler<Event<E>> handler;
  private Handler<Throwable> exceptionHandler;
  private volatile Handler<Void> endHandler;
  private volatile boolean over;

  /** The revision of the last event delivered; confined to the watch's handlers once it runs. */
  private long revision;

  /** A failure that came before its handler, which a caller on another thread may set late. */
  private Throwable unreported;

  private boolean started;
  private ReadStream<WatchUpdate> watch;

  /** The events that the reader has requested and not received. */
  private long demand = Long.MAX_VALUE;

  /**
   * Creates a stream.
   *
   * @param later runs a task on the context of the handlers
   * @param start the revision after which it starts
   * @param watches opens a watch of the events after a revision
   */
  EventStream(
      Executor later,
      Future<Long> start,
      LongFunction<ReadStream<WatchUpdate>> watches,
      Function<Buffer, Event<E>> decoder) {
    this.later = later;
    this.start = start;
    this.watches = watches;
    this.decoder = decoder;
  }

  /** Returns {@code afterRevision} if events can follow it without a gap, and throws otherwise. */
  static long requireRetained(long afterRevision, EventQuery.Position position) {
    if (afterRevision > position.revision()) {
      throw new IllegalArgumentException(
          format(
              "afterRevision is %d, but the group is only at revision %d: if it was recreated or"
                  + " restored from a backup, reload the state with readWithRevision",
              afterRevision, position.revision()));
    }
    if (afterRevision < position.lostRevision()) {
      throw new EventsLostException(afterRevision, position.lostRevision());
    }
    return afterRevision;
  }

  @Override
  public ReadStream<Event<E>> handler(Handler<Event<E>> newHandler) {
    handler = newHandler;
    if (newHandler == null) {
      stop();
    } else if (isFirstStart()) {
      // Not inline: the caller may be about to set the exception handler.
      start.onComplete(
          after -> later.execute(() -> open(after)), cause -> later.execute(() -> fail(cause)));
    }
    return this;
  }

  private synchronized boolean isFirstStart() {
    boolean first = !started;
    started = true;
    return first;
  }

  private synchronized void open(long afterRevision) {
    if (over) {
      return;
    }
    revision = afterRevision;
    watch = watches.apply(afterRevision);
    watch.pause().exceptionHandler(this::fail).endHandler(this::end).handler(this::receive);
    if (demand == Long.MAX_VALUE) {
      watch.resume();
    } else if (demand > 0) {
      watch.fetch(demand);
    }
  }

  private void receive(WatchUpdate update) {
    Handler<Event<E>> current = handler;
    if (over || current == null) {
      return;
    }
    if (update.isState()) {
      fail(
          new EventsLostException(
              revision, EventQuery.Position.parse(update.data()).lostRevision()));
    } else if (update.isEvent() && update.data().length() == 0) {
      continueEntry();
    } else if (update.isEvent()) {
      Event<E> event;
      try {
        event = decoder.apply(update.data());
      } catch (RuntimeException e) {
        fail(e);
        return;
      }
      revision = event.revision();
      consumeDemand();
      current.handle(event);
    } else {
      restoreDemand();
    }
  }

  /** Asks for the rest of a log entry's events; see {@link EventQuery#inParts}. */
  private synchronized void continueEntry() {
    watch.endHandler(null).handler(null);
    open(revision);
  }

  private synchronized void consumeDemand() {
    if (demand > 0 && demand != Long.MAX_VALUE) {
      demand--;
    }
  }

  /** Replaces the demand that an update without an event has taken from the watch. */
  private synchronized void restoreDemand() {
    if (demand > 0) {
      watch.fetch(1);
    }
  }

  /** Returns whether the stream was still running. */
  private synchronized boolean stop() {
    if (over || !started) {
      return false;
    }
    over = true;
    if (watch != null) {
      watch.handler(null);
    }
    return true;
  }

  private void fail(Throwable cause) {
    Handler<Throwable> current;
    synchronized (this) {
      if (!stop()) {
        return;
      }
      current = exceptionHandler;
      unreported = current == null ? cause : null;
    }
    if (current == null) {
      LOG.log(Logger.Level.WARNING, "an event stream without an exception handler failed", cause);
    } else {
      current.handle(cause);
    }
  }

  private void end(Void nothing) {
    Handler<Void> current = endHandler;
    if (stop() && current != null) {
      current.handle(null);
    }
  }

  @Override
  public synchronized ReadStream<Event<E>> pause() {
    demand = 0;
    if (watch != null) {
      watch.pause();
    }
    return this;
  }

  @Override
  public ReadStream<Event<E>> resume() {
    return fetch(Long.MAX_VALUE);
  }

  @Override
  public synchronized ReadStream<Event<E>> fetch(long amount) {
    if (amount < 0) {
      throw new IllegalArgumentException(format("amount is %d; expected at least 0", amount));
    }
    demand = demand + amount < 0 ? Long.MAX_VALUE : demand + amount;
    if (watch != null) {
      watch.fetch(amount);
    }
    return this;
  }

  @Override
  public synchronized ReadStream<Event<E>> exceptionHandler(Handler<Throwable> newHandler) {
    exceptionHandler = newHandler;
    Throwable cause = unreported;
    if (cause != null && newHandler != null) {
      unreported = null;
      later.execute(() -> newHandler.handle(cause));
    }
    return this;
  }

  @Override
  public ReadStream<Event<E>> endHandler(Handler<Void> newHandler) {
    endHandler = newHandler;
    return this;
  }
}
