package io.vertxraft.runtime.feed;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Change;
import io.vertxraft.Command;
import io.vertxraft.StateUpdate;
import java.util.List;

/**
 * The source of a change feed: the log of a local member, or a remote group. Methods may be called
 * on any thread, and their futures complete on any thread.
 */
public interface FeedSource {
  /** The position at which a feed needs the state; no entry has this index. */
  long STATE = 0;

  /** The size limit of a page: small enough not to delay other calls on a connection for long. */
  int PAGE_BYTES_MAX = 1024 * 1024;

  /**
   * One page of a feed.
   *
   * @param items the items in log order, possibly none
   * @param nextIndex the index at which the next page starts
   */
  record Page<T>(List<T> items, long nextIndex) {}

  /**
   * Reads the commands from an index on, waiting until there are some.
   *
   * @return the page, or null when the source is closed; fails with {@link
   *     io.vertxraft.LogCompactedException} if the commands have been compacted
   */
  Future<Page<Command>> read(long fromIndex);

  /** Returns a query's result and the index that it reflects, or null when the source is closed. */
  Future<StateUpdate> state(Buffer query);

  /** Like {@link #state}, but from a linearizable read, so that a watch never goes back in time. */
  Future<StateUpdate> latestState(Buffer query);

  /**
   * Reads the events that match a query from an index on, waiting a limited time for some.
   *
   * @return the page, or null when the source is closed. Its next index is {@link #STATE} if events
   *     are no longer available
   */
  Future<Page<Change>> changes(Buffer query, long fromIndex);
}
