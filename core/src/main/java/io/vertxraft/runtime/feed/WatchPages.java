package io.vertxraft.runtime.feed;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Change;
import io.vertxraft.StateUpdate;
import io.vertxraft.WatchUpdate;
import io.vertxraft.WatchUpdate.Kind;
import io.vertxraft.runtime.feed.FeedSource.Page;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;

/** Fetches the items of a watch at a position: the state, events, or progress. */
record WatchPages(FeedSource source, Buffer query)
    implements LongFunction<Future<Page<WatchUpdate>>> {
  WatchPages {
    Objects.requireNonNull(query, "query");
  }

  @Override
  public Future<Page<WatchUpdate>> apply(long index) {
    return index == FeedSource.STATE
        ? source.latestState(query).map(state -> state == null ? null : ofState(state))
        : source.changes(query, index).map(page -> page == null ? null : ofEvents(index, page));
  }

  private static Page<WatchUpdate> ofState(StateUpdate state) {
    long index = state.index();
    return new Page<>(List.of(new WatchUpdate(Kind.STATE, index, state.state(), index)), index + 1);
  }

  private static Page<WatchUpdate> ofEvents(long fromIndex, Page<Change> page) {
    List<Change> events = page.items();
    List<WatchUpdate> items = new ArrayList<>(events.size());
    for (int i = 0; i < events.size(); i++) {
      long following = i + 1 < events.size() ? events.get(i + 1).index() : page.nextIndex();
      Change event = events.get(i);
      items.add(new WatchUpdate(Kind.EVENT, event.index(), event.data(), following - 1));
    }
    if (items.isEmpty() && page.nextIndex() > fromIndex) {
      long reached = page.nextIndex() - 1;
      items.add(new WatchUpdate(Kind.PROGRESS, reached, null, reached));
    }
    return new Page<>(items, page.nextIndex());
  }
}
