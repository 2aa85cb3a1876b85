package io.vertxraft.coordination.impl.client;

import io.vertx.core.Future;
import io.vertxraft.Consistency;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Event;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Views;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps a reader's view of the entries with a prefix up to date: first the existing entries, then
 * each change.
 *
 * <p>After a gap in the feed, or when the reader has fallen behind, it reads the entries again in
 * pages and reports the differences. It therefore holds only the keys and versions that the reader
 * knows. Each page is a linearizable read, and events up to its revision are dropped for its keys.
 */
public final class MapWatcher implements ClientListener, Activity {
  private static final long RETRY_MS = 500;
  private static final long EARLY_BYTES_MAX = 1024 * 1024;
  private static final int EVENT_OVERHEAD_BYTES = 128;

  /** The reader of a watch. Called on the client's context. */
  public interface Sink {
    /** Takes a change; {@code value} is null if the entry is gone. */
    void changed(Bytes key, Bytes value, long version);

    /** Returns whether the reader is behind. It must call {@link MapWatcher#drained()} later. */
    boolean isFull();

    /** Reports that the changes so far add up to exactly the entries at a revision. */
    default void consistentAt(long revision) {}

    /** Reports that the watch is closed. */
    default void ended() {}
  }

  private final CoordinationClient client;
  private final Query.Feed.Prefix prefix;
  private final Sink sink;

  /** The version of each entry that the reader has been given. */
  private final TreeMap<Bytes, Long> known = new TreeMap<>();

  /** The revisions of the pages that the feed may not have passed yet, by their last key. */
  private final TreeMap<Bytes, Long> pages = new TreeMap<>();

  /** The events that arrived while a page was being read; the page may be older than they are. */
  private final List<Event> early = new ArrayList<>();

  private long earlyBytes;

  /** The revision of the last page, which covers all remaining keys; -1 until it has been read. */
  private long lastPageRevision = -1;

  private Bytes cursor;
  private boolean reading;

  /**
   * Whether events were dropped. The current pass over the pages is finished before the next one
   * starts, so that frequent changes to the first keys cannot starve the others.
   */
  private boolean dirty;

  private boolean closed;

  MapWatcher(CoordinationClient client, Query.Feed.Prefix prefix, Sink sink) {
    this.client = client;
    this.prefix = prefix;
    this.sink = sink;
  }

  /** Continues after the sink has been full. */
  public void drained() {
    read();
  }

  private void invalidate() {
    dirty = true;
    early.clear();
    earlyBytes = 0;
    read();
  }

  private void read() {
    boolean isComplete = lastPageRevision >= 0;
    if (closed || reading || (isComplete && !dirty)) {
      return;
    }
    if (!client.feed().isPositioned() || sink.isFull()) {
      return;
    }
    if (isComplete || cursor == null) {
      dirty = false;
      cursor = null;
      lastPageRevision = -1;
      pages.clear();
    }
    reading = true;
    Query.Entries query =
        new Query.Entries(client.settings().cluster(), prefix.map(), prefix.prefix(), false);
    client
        .read(Consistency.LINEARIZABLE, query, cursor)
        .onComplete(
            (page, cause) -> {
              if (!closed && cause == null) {
                reading = false;
                received(page);
              } else if (!closed) {
                client.after(RETRY_MS, this::retry);
              }
            });
  }

  private void retry() {
    reading = false;
    invalidate();
  }

  private void received(Page<Views.Entry> page) {
    boolean isFirst = cursor == null;
    NavigableMap<Bytes, Long> range = isFirst ? known : known.tailMap(pages.lastKey(), false);
    if (page.next() == null) {
      lastPageRevision = page.revision();
    } else {
      Bytes last = page.items().get(page.items().size() - 1).key();
      range = range.headMap(last, true);
      pages.put(last, page.revision());
      cursor = page.next();
    }
    TreeSet<Bytes> gone = new TreeSet<>(range.keySet());
    page.items().forEach(entry -> gone.remove(entry.key()));
    gone.forEach(key -> report(key, null, page.revision()));
    page.items().forEach(entry -> report(entry.key(), entry.value(), entry.version()));
    if (isFirst && page.next() == null) {
      sink.consistentAt(page.revision());
    }
    List<Event> arrived = List.copyOf(early);
    early.clear();
    earlyBytes = 0;
    arrived.forEach(this::apply);
    read();
  }

  @Override
  public void event(Event event) {
    long bytes = EVENT_OVERHEAD_BYTES;
    if (event instanceof Event.EntryChanged changed
        && changed.map().equals(prefix.map())
        && changed.key().startsWith(prefix.prefix())) {
      bytes += changed.key().length() + (changed.value() == null ? 0L : changed.value().length());
    } else if (!(event instanceof Event.MapCleared cleared && cleared.map().equals(prefix.map()))) {
      return;
    }
    if (dirty) {
      return;
    }
    if (reading) {
      early.add(event);
      earlyBytes += bytes;
      if (earlyBytes > EARLY_BYTES_MAX + Protocol.VALUE_BYTES_MAX) {
        invalidate();
      }
    } else if (!sink.isFull()) {
      apply(event);
    } else if (isRelevant(event)) {
      invalidate();
    }
  }

  /** Returns whether an event may be missing from the pages that the reader has been given. */
  private boolean isRelevant(Event event) {
    return !(event instanceof Event.EntryChanged changed)
        || isNews(changed.key(), changed.revision());
  }

  private boolean isNews(Bytes key, long revision) {
    Map.Entry<Bytes, Long> page = pages.ceilingEntry(key);
    if (page != null) {
      return revision > page.getValue();
    }
    // A key beyond the pages read so far is covered by a read that has yet to start.
    return lastPageRevision >= 0 && revision > lastPageRevision;
  }

  private void apply(Event event) {
    if (event instanceof Event.EntryChanged changed) {
      if (isNews(changed.key(), changed.revision())) {
        report(changed.key(), changed.value(), changed.revision());
      }
    } else {
      for (Bytes key : List.copyOf(known.keySet())) {
        if (isNews(key, event.revision())) {
          report(key, null, event.revision());
        }
      }
    }
    if (lastPageRevision >= 0 && event.revision() >= lastPageRevision) {
      pages.clear();
      sink.consistentAt(event.revision());
    }
  }

  private void report(Bytes key, Bytes value, long version) {
    Long before = value == null ? known.remove(key) : known.put(key, version);
    if (value == null ? before != null : before == null || before != version) {
      sink.changed(key, value, version);
    }
  }

  @Override
  public void resync(long revision) {
    invalidate();
  }

  @Override
  public void groupReplaced() {
    // Versions may repeat with other values.
    known.replaceAll((key, version) -> 0L);
  }

  @Override
  public Future<Void> close() {
    if (!closed) {
      closed = true;
      known.clear();
      early.clear();
      client.feed().remove(prefix);
      client.remove(this);
      sink.ended();
    }
    return Future.succeededFuture();
  }
}
