package io.vertxraft.app.impl.model;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Change;
import io.vertxraft.Changes;
import io.vertxraft.CodecException;
import io.vertxraft.app.Event;
import io.vertxraft.app.EventCodecException;
import io.vertxraft.app.impl.model.Registered.Kind;
import java.lang.ref.SoftReference;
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
 * batch emits. The surplus differs between members, and is not part of snapshots. It is a cache
 * that the state's limit does not count, so it is softly reachable: the collector frees it once it
 * is unused for long, and before the heap is exhausted.
 */
public final class EventLog {
  /** The approximate memory of an event beyond its payload. */
  private static final int OVERHEAD_BYTES = 64;

  /** An emitted event. Its components are part of the snapshot format. */
  record Entry(long revision, long index, String tag, byte[] payload) {
    int bytes() {
      return OVERHEAD_BYTES + payload.length;
    }

    private Lost position() {
      return new Lost(revision, index);
    }
  }

  /** The position of the newest event that was dropped. Part of the snapshot format. */
  record Lost(long revision, long index) {}

  /** The events that precede the retained ones, and can still be served. */
  private static final class Surplus {
    final List<Entry> entries = new ArrayList<>();

    /** The newest event before these. */
    Lost gone;

    /** The position of the newest event that begins a batch, or 0. */
    int lastBatchStart;

    Surplus(Lost gone) {
      this.gone = gone;
    }

    void dropFirst(int count) {
      if (count > 0) {
        gone = entries.get(count - 1).position();
        entries.subList(0, count).clear();
      }
      lastBatchStart = 0;
    }
  }

  private final long bytesMax;

  /** The retained entries begin at {@link #first}. */
  private final List<Entry> entries = new ArrayList<>();

  /** The positions of the first event of each batch. */
  private BitSet batchStarts = new BitSet();

  private SoftReference<Surplus> surplus = new SoftReference<>(null);
  private boolean isBatchNew;
  private int first;
  private long bytes;
  private Lost lost;

  EventLog(long bytesMax, Lost lost) {
    this.bytesMax = bytesMax;
    this.lost = lost;
  }

  void beginBatch() {
    isBatchNew = true;
  }

  /** Returns the surplus, which begins empty again if the collector has freed it. */
  private Surplus surplus() {
    Surplus current = surplus.get();
    return current == null ? new Surplus(lost) : current;
  }

  private Surplus keptSurplus() {
    Surplus older = surplus();
    if (!surplus.refersTo(older)) {
      surplus = new SoftReference<>(older);
    }
    return older;
  }

  void add(Entry entry) {
    Surplus older = keptSurplus();
    if (isBatchNew) {
      isBatchNew = false;
      older.dropFirst(batchStarts.get(first) ? older.entries.size() : older.lastBatchStart);
      batchStarts.set(entries.size());
    }
    entries.add(entry);
    bytes += entry.bytes();
    shrink(older, bytesMax, 1);
  }

  /** Turns all retained events into surplus, so that no snapshot holds them. */
  void release() {
    shrink(keptSurplus(), 0, 0);
  }

  private void shrink(Surplus older, long keptBytesMax, int keptMin) {
    for (; bytes > keptBytesMax && first < entries.size() - keptMin; first++) {
      Entry oldest = entries.set(first, null);
      older.lastBatchStart = batchStarts.get(first) ? older.entries.size() : older.lastBatchStart;
      older.entries.add(oldest);
      bytes -= oldest.bytes();
      lost = oldest.position();
    }
    if (first > entries.size() / 2) {
      batchStarts = batchStarts.get(first, entries.size());
      entries.subList(0, first).clear();
      first = 0;
    }
  }

  void dropAll(Lost upTo) {
    entries.clear();
    batchStarts.clear();
    surplus.clear();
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

  /** Returns the newest event that is not retained, which is the same on all members. */
  Lost lost() {
    return lost;
  }

  /** Returns the newest event that this member cannot serve. */
  Lost gone() {
    return surplus().gone;
  }

  /**
   * Returns the matching events of whole log indexes, unless the query {@linkplain
   * EventQuery#inParts accepts parts}; see {@code StateMachine.changes}.
   */
  Changes changes(EventQuery query, long fromIndex, int pageBytesMax) {
    Surplus older = surplus();
    if (older.gone.revision() > query.afterRevision() && older.gone.index() >= fromIndex) {
      return Changes.GONE;
    }
    int size = older.entries.size() + entries.size() - first;
    List<Change> page = new ArrayList<>();
    long pageBytes = 0;
    for (int i = start(older, size, query.afterRevision(), fromIndex); i < size; i++) {
      Entry entry = served(older, i);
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

  private Entry served(Surplus older, int position) {
    int count = older.entries.size();
    return position < count ? older.entries.get(position) : entries.get(first + position - count);
  }

  /** Returns the position of the first entry after the revision and from the index on. */
  private int start(Surplus older, int size, long afterRevision, long fromIndex) {
    int low = 0;
    int high = size;
    while (low < high) {
      int middle = (low + high) >>> 1;
      Entry entry = served(older, middle);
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
