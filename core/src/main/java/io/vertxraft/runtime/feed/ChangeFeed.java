package io.vertxraft.runtime.feed;

import static io.vertxraft.impl.text.Text.format;
import static io.vertxraft.runtime.feed.FeedSource.STATE;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.Command;
import io.vertxraft.LogCompactedException;
import io.vertxraft.StateUpdate;
import io.vertxraft.WatchUpdate;
import io.vertxraft.runtime.calls.ReadStreamHandlers;
import io.vertxraft.runtime.calls.SerialLoop;
import io.vertxraft.runtime.feed.FeedSource.Page;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;

/**
 * One subscriber's stream of applied commands or events. It buffers one page, and fetches the next
 * when that is consumed and there is demand. Items are delivered on the subscriber's context.
 */
public final class ChangeFeed<T> {
  private final LongFunction<Future<Page<T>>> source;
  private final SerialLoop loop;
  private final ReadStreamHandlers<T> handlers;

  /** The completed fetch that the loop has not yet consumed, or null. */
  private volatile Future<Page<T>> fetched;

  private List<T> batch = List.of();
  private int position;
  private long nextIndex;
  private boolean fetching;
  private boolean over;

  private ChangeFeed(long fromIndex, Executor context, LongFunction<Future<Page<T>>> source) {
    this.nextIndex = fromIndex;
    this.source = source;
    this.loop = new SerialLoop(context, this::step);
    this.handlers = new ReadStreamHandlers<>(loop::request);
  }

  /**
   * Creates a stream of the applied commands.
   *
   * @param fromIndex the first log index to deliver
   * @param context the subscriber's context
   */
  public static ReadStream<Command> committed(FeedSource source, Executor context, long fromIndex) {
    return new ChangeFeed<Command>(validIndex(fromIndex), context, source::read).handlers;
  }

  private static long validIndex(long fromIndex) {
    if (fromIndex < 1) {
      throw new IllegalArgumentException(
          format("fromIndex is %d: the first entry of a log has index 1", fromIndex));
    }
    return fromIndex;
  }

  /**
   * Creates a stream that delivers the state and then the commands after it. It delivers the state
   * again whenever unread commands have been compacted.
   *
   * @param context the subscriber's context
   * @param query the query that the state machine answers with its state
   */
  public static ReadStream<StateUpdate> follow(FeedSource source, Executor context, Buffer query) {
    Objects.requireNonNull(query, "query");
    return new ChangeFeed<StateUpdate>(
            STATE, context, index -> index == STATE ? state(source, query) : after(source, index))
        .handlers;
  }

  private static Future<Page<StateUpdate>> state(FeedSource source, Buffer query) {
    return source
        .state(query)
        .map(state -> state == null ? null : new Page<>(List.of(state), state.index() + 1));
  }

  private static Future<Page<StateUpdate>> after(FeedSource source, long index) {
    return source
        .read(index)
        .map(
            page ->
                page == null
                    ? null
                    : new Page<>(
                        page.items().stream().map(StateUpdate::of).toList(), page.nextIndex()))
        .recover(
            cause ->
                cause instanceof LogCompactedException
                    ? Future.succeededFuture(new Page<>(List.of(), STATE))
                    : Future.failedFuture(cause));
  }

  /** Creates a stream that delivers the state and then the events that match a query. */
  public static ReadStream<WatchUpdate> watch(FeedSource source, Executor context, Buffer query) {
    return new ChangeFeed<>(STATE, context, new WatchPages(source, query)).handlers;
  }

  /** Creates a stream that delivers the events from an index on, and the state after a gap. */
  public static ReadStream<WatchUpdate> watch(
      FeedSource source, Executor context, Buffer query, long fromIndex) {
    return new ChangeFeed<>(validIndex(fromIndex), context, new WatchPages(source, query)).handlers;
  }

  private void step() {
    handlers.tell();
    Future<Page<T>> arrived = fetched;
    if (arrived != null) {
      fetched = null;
      fetching = false;
      take(arrived);
    }
    while (position < batch.size()) {
      Handler<T> taker = handlers.taker();
      if (taker == null) {
        return;
      }
      taker.handle(batch.get(position++));
    }
    if (!over && !fetching) {
      batch = List.of();
      position = 0;
      if (handlers.isOpen()) {
        fetching = true;
        Future<Page<T>> asked = source.apply(nextIndex);
        asked.onComplete(
            done -> {
              fetched = asked;
              loop.request();
            });
      }
    }
  }

  private void take(Future<Page<T>> arrived) {
    Page<T> page = arrived.result();
    if (page != null) {
      batch = page.items();
      position = 0;
      nextIndex = page.nextIndex();
      return;
    }
    over = true;
    if (arrived.failed()) {
      handlers.fail(arrived.cause());
    } else {
      handlers.end();
    }
  }
}
