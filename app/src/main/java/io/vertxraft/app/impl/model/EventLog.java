package io.vertxraft.app.impl.model;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Change;
import io.vertxraft.Changes;
import io.vertxraft.CodecException;
import io.vertxraft.app.Event;
import io.vertxraft.app.EventCodecException;
import io.vertxraft.app.impl.model.Registered.Kind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * The newest events. Unlike a {@link io.vertxraft.ChangeBuffer} it is part of snapshots, so that a
 * reader can resume on a member that has just restarted.
 *
 * <p>Readers can fetch events only between batches of entries, and one batch may emit more than is
 * retained. A member therefore also serves <em>surplus</em> events, which precede the retained
 * ones: a batch stays whole until the retained events no longer include any of it, and a further
 * batch emits. The surplus differs between members, and is not part of snapshots.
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

  /** The surplus begins at {@link #firstServed}, and the retained entries at {@link #first}. */
  private final List<Entry> entries = new ArrayList<>();

  /** The positions of the first event of each batch. */
  private BitSet batchStarts = new BitSet();

  private boolean isBatchNew;
  private int firstServed;
  private int first;
  private long surplusBytes;
  private long surplusBytesMax;
  private long bytes;
  private Lost lost;
  private Lost gone;

  EventLog(long bytesMax, Lost lost) {
    this.bytesMax = bytesMax;
    this.lost = lost;
    this.gone = lost;
  }

  /**
   * Begins a batch, and sets how much heap the surplus may take unless it is of the newest entry.
   */
  void beginBatch(long newSurplusBytesMax) {
    isBatchNew = true;
    surplusBytesMax = newSurplusBytesMax;
  }

  void add(Entry entry) {
    if (isBatchNew) {
      isBatchNew = false;
      for (int keptFrom = batchStarts.previousSetBit(first); firstServed < keptFrom; ) {
        dropOldest();
      }
      batchStarts.set(entries.size());
    }
    entries.add(entry);
    bytes += entry.bytes();
    while (bytes > bytesMax && first < entries.size() - 1) {
      Entry surplus = entries.get(first++);
      bytes -= surplus.bytes();
      surplusBytes += surplus.bytes();
      lost = new Lost(surplus.revision(), surplus.index());
    }
    while (surplusBytes > surplusBytesMax && entries.get(firstServed).index() != entry.index()) {
      dropOldest();
    }
    if (firstServed > entries.size() / 2) {
      batchStarts = batchStarts.get(firstServed, entries.size());
      entries.subList(0, firstServed).clear();
      first -= firstServed;
      firstServed = 0;
    }
  }

  private void dropOldest() {
    Entry dropped = entries.set(firstServed++, null);
    surplusBytes -= dropped.bytes();
    gone = new Lost(dropped.revision(), dropped.index());
  }

  void dropAll(Lost upTo) {
    entries.clear();
    batchStarts.clear();
    firstServed = 0;
    first = 0;
    surplusBytes = 0;
    bytes = 0;
    lost = upTo;
    gone = upTo;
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

  /** Returns the newest event that is not retained, which is the same on all members. */
  Lost lost() {
    return lost;
  }

  /** Returns the newest event that this member cannot serve. */
  Lost gone() {
    return gone;
  }

  /**
   * Returns the matching events of whole log indexes, unless the query {@linkplain
   * EventQuery#inParts accepts parts}; see {@code StateMachine.changes}.
   */
  Changes changes(EventQuery query, long fromIndex, int pageBytesMax) {
    if (gone.revision() > query.afterRevision() && gone.index() >= fromIndex) {
      return Changes.GONE;
    }
    List<Change> page = new ArrayList<>();
    long pageBytes = 0;
    for (int i = start(query.afterRevision(), fromIndex); i < entries.size(); i++) {
      Entry entry = entries.get(i);
      if (!query.tags().contains(entry.tag())) {
        continue;
      }
      pageBytes += entry.bytes() + entry.tag().length();
      if (pageBytes > pageBytesMax
          && !page.isEmpty()
          && page.get(page.size() - 1).index() != entry.index()) {
        return Changes.partial(page);
      }
      // A part costs its reader a new watch, so only a large entry is split.
      if (pageBytes > 2L * pageBytesMax && !page.isEmpty() && query.acceptsParts()) {
        page.add(new Change(entry.index(), Buffer.buffer(0)));
        return Changes.partial(page);
      }
      Buffer frame = new Frame(0, entry.tag(), Buffer.buffer(entry.payload())).toBuffer();
      page.add(new Change(entry.index(), Replies.atRevision(entry.revision(), frame)));
    }
    return page.isEmpty() ? Changes.NONE : Changes.of(page);
  }

  /** Returns the position of the first entry after the revision and from the index on. */
  private int start(long afterRevision, long fromIndex) {
    int low = firstServed;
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
