package io.vertxraft.app.impl.model;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Change;
import io.vertxraft.Changes;
import io.vertxraft.CodecException;
import io.vertxraft.app.Event;
import io.vertxraft.app.EventCodecException;
import io.vertxraft.app.impl.model.Registered.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * The newest events. Unlike a {@link io.vertxraft.ChangeBuffer} it is part of snapshots, so that a
 * reader can resume on a member that has just restarted.
 */
public final class EventLog {
  /** The approximate memory of an event beyond its payload. */
  private static final int OVERHEAD_BYTES = 64;

  /** An emitted event. Its components are part of the snapshot format. */
  record Entry(long revision, long index, String tag, byte[] payload) {
    int bytes() {
      return OVERHEAD_BYTES + payload.length;
    }
  }

  /** The position of the newest event that was dropped. Part of the snapshot format. */
  record Lost(long revision, long index) {}

  private final long bytesMax;

  /** The entries from {@link #first} on are retained. */
  private final List<Entry> entries = new ArrayList<>();

  private int first;
  private long bytes;
  private Lost lost;

  EventLog(long bytesMax, Lost lost) {
    this.bytesMax = bytesMax;
    this.lost = lost;
  }

  void add(Entry entry) {
    entries.add(entry);
    bytes += entry.bytes();
    while (bytes > bytesMax && first < entries.size() - 1) {
      Entry dropped = entries.set(first++, null);
      bytes -= dropped.bytes();
      lost = new Lost(dropped.revision(), dropped.index());
    }
    if (first > entries.size() / 2) {
      entries.subList(0, first).clear();
      first = 0;
    }
  }

  void dropAll(Lost upTo) {
    entries.clear();
    first = 0;
    bytes = 0;
    lost = upTo;
  }

  List<Entry> retained() {
    return entries.subList(first, entries.size());
  }

  /** Returns the log index of the newest event, even if that was dropped. */
  long lastIndex() {
    return entries.isEmpty() ? lost.index() : entries.get(entries.size() - 1).index();
  }

  /** Returns the approximate memory of the retained events. */
  long bytes() {
    return bytes;
  }

  Lost lost() {
    return lost;
  }

  /** Returns the matching events of whole log indexes; see {@code StateMachine.changes}. */
  Changes changes(EventQuery query, long fromIndex, int pageBytesMax) {
    if (lost.revision() > query.afterRevision() && lost.index() >= fromIndex) {
      return Changes.GONE;
    }
    List<Change> page = new ArrayList<>();
    long pageBytes = 0;
    for (int i = start(query.afterRevision(), fromIndex); i < entries.size(); i++) {
      Entry entry = entries.get(i);
      if (!query.tags().contains(entry.tag())) {
        continue;
      }
      pageBytes += entry.bytes();
      if (pageBytes > pageBytesMax
          && !page.isEmpty()
          && page.get(page.size() - 1).index() != entry.index()) {
        return Changes.partial(page);
      }
      Buffer frame = new Frame(0, entry.tag(), Buffer.buffer(entry.payload())).toBuffer();
      page.add(new Change(entry.index(), Replies.atRevision(entry.revision(), frame)));
    }
    return page.isEmpty() ? Changes.NONE : Changes.of(page);
  }

  /** Returns the position of the first entry after the revision and from the index on. */
  private int start(long afterRevision, long fromIndex) {
    int low = first;
    int high = entries.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      Entry entry = entries.get(middle);
      if (entry.revision() > afterRevision && entry.index() >= fromIndex) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  /** Returns the tag and the payload in the data of a change. */
  public static Frame frameOf(Buffer data) {
    return Frame.parse(data.slice(Long.BYTES, data.length()));
  }

  /**
   * Decodes the data of a change.
   *
   * @throws EventCodecException if the model cannot decode the event
   */
  public static <E> Event<E> decode(Model<?> model, Class<E> type, Buffer data) {
    Frame frame = frameOf(data);
    long revision = data.getLong(0);
    try {
      Object value = model.tagged(Kind.EVENT, frame.tag()).decode(frame.payload());
      return new Event<>(revision, type.cast(value));
    } catch (CodecException e) {
      throw new EventCodecException(revision, e);
    }
  }
}
