package io.vertxraft.coordination.impl.client;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.WatchUpdate;
import io.vertxraft.coordination.impl.codec.Event;
import io.vertxraft.coordination.impl.codec.In;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.spi.RaftScheduler;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The one feed of a session. It resumes at its position when its filter changes or it fails. */
final class EventFeed implements ClientListener {
  private static final long RETRY_MS = 200;
  private static final int PREFIX_BYTES_MAX = 256;

  private final RaftScheduler scheduler;
  private final ClientSettings settings;
  private final SessionKeeper keeper;
  private final Listeners listeners;

  /** How many watches need each prefix. */
  private final Map<Query.Feed.Prefix, Integer> prefixes = new LinkedHashMap<>();

  private boolean jobs;
  private Query.Feed filter;
  private ReadStream<WatchUpdate> stream;
  private boolean refreshScheduled;

  /** The log index up to which all events have been delivered, or -1 before the first resync. */
  private long position = -1;

  /** A position before the last revision seen, which every history with that revision contains. */
  private long provenPosition;

  /** The revision of the last event or resync. */
  private long revision;

  EventFeed(
      RaftScheduler scheduler, ClientSettings settings, SessionKeeper keeper, Listeners listeners) {
    this.scheduler = scheduler;
    this.settings = settings;
    this.keeper = keeper;
    this.listeners = listeners;
  }

  /** Returns whether the feed has a position, so that it delivers everything committed from now. */
  boolean isPositioned() {
    return position >= 0;
  }

  void add(Query.Feed.Prefix prefix) {
    if (prefixes.merge(shortened(prefix), 1, Integer::sum) == 1) {
      refresh();
    }
  }

  void remove(Query.Feed.Prefix prefix) {
    if (prefixes.merge(shortened(prefix), -1, (count, one) -> count == 1 ? null : count - 1)
        == null) {
      refresh();
    }
  }

  /** Keeps the filter small, because each poll sends it. Watchers check their whole prefix. */
  private static Query.Feed.Prefix shortened(Query.Feed.Prefix prefix) {
    return new Query.Feed.Prefix(prefix.map(), prefix.prefix().head(PREFIX_BYTES_MAX));
  }

  void addJobs() {
    if (!jobs) {
      jobs = true;
      refresh();
    }
  }

  /** Stops at once, so that the position cannot pass an event that only the new filter selects. */
  private void refresh() {
    if (stream != null && currentFilter().equals(filter)) {
      return;
    }
    stop();
    if (!refreshScheduled) {
      refreshScheduled = true;
      scheduler.execute(
          () -> {
            refreshScheduled = false;
            open();
          });
    }
  }

  private Query.Feed currentFilter() {
    return new Query.Feed(
        settings.cluster(),
        keeper.session().id(),
        settings.clustered(),
        jobs,
        prefixes.size() > Query.Feed.PREFIXES_MAX
            ? List.of(Query.Feed.Prefix.ALL)
            : List.copyOf(prefixes.keySet()));
  }

  private void open() {
    if (stream != null || keeper.session() == null) {
      return;
    }
    filter = currentFilter();
    Buffer query = filter.encode(null);
    ReadStream<WatchUpdate> opened =
        isPositioned() ? keeper.client().watch(query, position + 1) : keeper.client().watch(query);
    stream = opened;
    opened.exceptionHandler(cause -> failed(opened));
    opened.handler(update -> received(opened, update));
  }

  private void failed(ReadStream<WatchUpdate> from) {
    if (from == stream) {
      stop();
      scheduler.schedule(MILLISECONDS.toNanos(RETRY_MS), this::open);
    }
  }

  private void received(ReadStream<WatchUpdate> from, WatchUpdate update) {
    if (from != stream) {
      return;
    }
    position = Math.max(position, update.currentIndex());
    if (update.isState()) {
      long start = Page.decode(filter, update.data()).revision();
      revision = start;
      listeners.notify(listener -> listener.resync(start));
    } else if (update.isEvent()) {
      Event event = Event.read(new In(update.data()));
      // A feed that resumes within a log entry repeats the first events of that entry.
      if (event.revision() > revision) {
        revision = event.revision();
        provenPosition = update.index() - 1;
        listeners.notify(listener -> listener.event(event));
      }
    }
  }

  private void stop() {
    if (stream != null) {
      ReadStream<WatchUpdate> old = stream;
      stream = null;
      old.handler(null);
    }
  }

  @Override
  public void reconnected() {
    if (position > provenPosition) {
      position = provenPosition;
      stop();
      refresh();
    }
  }

  @Override
  public void sessionStarted() {
    // The id is the index of an entry before the hello.
    provenPosition = keeper.session().id();
    open();
  }

  @Override
  public void sessionLost() {
    stop();
    position = -1;
  }
}
