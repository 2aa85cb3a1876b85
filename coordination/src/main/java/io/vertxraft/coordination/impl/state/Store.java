package io.vertxraft.coordination.impl.state;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Limits;
import io.vertxraft.coordination.impl.codec.Out;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.format.Capability;
import io.vertxraft.impl.rows.RetainedRows;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.pcollections.TreePMap;

/**
 * The whole replicated state: a few numbers and one persistent sorted map of records. Every change
 * goes through {@link #put} and {@link #remove}, which maintain the size, the checksum and the
 * indexes by session and by due time.
 */
final class Store {
  /** What a record costs on the heap beyond its encoding. Part of the replicated behaviour. */
  static final int RECORD_OVERHEAD_BYTES = 256;

  /** Nodes, consumers, locks and jobs may always use an eighth of the limit. */
  private static final int RESERVE_DIVISOR = 8;

  /** An item with its share of the checksum and the size. */
  record Stored(Item item, long hash, int bytes) {}

  /** An immutable copy of the state. */
  record Image(
      long revision, long timeMs, Limits limits, Epoch epoch, TreePMap<Key, Stored> records) {}

  /**
   * The format version and the term of the last command, and whether a clock has raised the
   * revision in that term.
   */
  record Epoch(int formatVersion, long term, boolean raised) {
    static final Epoch OF_FORMAT_0 = new Epoch(0, 0, false);

    void write(Out out) {
      if (Capability.EPOCHS.isIn(formatVersion)) {
        out.number(term).flag(raised);
      }
    }
  }

  /** What a session owns. */
  static final class Session {
    final long id;
    final TreeMap<Long, Key> requests = new TreeMap<>();

    /** Its consumers, running jobs and ephemeral entries. */
    final TreeSet<Key> others = new TreeSet<>();

    Key node;

    private Session(long id) {
      this.id = id;
    }

    String cluster() {
      return node.cluster();
    }

    String nodeId() {
      return node.name();
    }
  }

  /** When a record expires. */
  record Due(long timeMs, long revision, Key key) {}

  long revision;
  long timeMs;
  Limits limits = Limits.DEFAULT;
  Epoch epoch = Epoch.OF_FORMAT_0;

  /** The keys of the cleared generations. */
  final TreeSet<Key> garbage = new TreeSet<>();

  private final Map<Long, Session> sessions = new HashMap<>();
  private final TreeSet<Due> timers =
      new TreeSet<>(Comparator.comparingLong(Due::timeMs).thenComparingLong(Due::revision));
  private TreePMap<Key, Stored> records = TreePMap.empty();

  /** Null until the state machine uses this store. */
  private RetainedRows<Image> retained;

  /** The last lookup. An operation usually reads a record and then replaces or removes it. */
  private Key foundKey;

  private Stored found;
  private long bytes;
  private long hashes;
  private long controlBytes;
  private final Map<String, Long> dataBytes = new HashMap<>();

  int formatVersion() {
    return epoch.formatVersion();
  }

  /** Returns the size of the maps and counters of a cluster. */
  long dataBytes(String cluster) {
    return dataBytes.getOrDefault(cluster, 0L);
  }

  /** Returns the value of a counter, quota or generation; 0 if there is no record. */
  long number(Key key) {
    Item.Counter found = get(key, Item.Counter.class);
    return found == null ? 0 : found.value();
  }

  long nextRevision() {
    return ++revision;
  }

  long bytes() {
    return bytes;
  }

  int size() {
    return records.size();
  }

  int sessionCount() {
    return sessions.size();
  }

  long checksum() {
    Out header = new Out().number(revision).number(timeMs);
    limits.write(header);
    epoch.write(header);
    return hashes + header.hash();
  }

  Image image() {
    return new Image(revision, timeMs, limits, epoch, records);
  }

  /** Reports the records that are replaced during a snapshot from now on. */
  void reportTo(RetainedRows<Image> limit) {
    retained = limit;
  }

  /** Returns a session that has sent its hello and has not ended, or null. */
  Session session(long id) {
    return sessions.get(id);
  }

  /** Returns the record that expires next, or null. */
  Due nextDue() {
    return timers.isEmpty() ? null : timers.first();
  }

  /** Returns the item with a key, or null. */
  <T extends Item> T get(Key key, Class<T> type) {
    Stored stored = find(key);
    return stored == null ? null : type.cast(stored.item);
  }

  /** Returns the first key that is not less than {@code key}, or null. */
  Key ceiling(Key key) {
    return records.ceilingKey(key);
  }

  /** Returns the first key that is greater than {@code key}, or null. */
  Key higher(Key key) {
    return records.higherKey(key);
  }

  /** Returns the first key {@linkplain Key#isBelow below} a prefix, or null. */
  Key firstBelow(Key prefix) {
    Key first = ceiling(prefix);
    return first != null && first.isBelow(prefix) ? first : null;
  }

  /** Returns the first key of a cluster's table, or null. */
  Key first(String cluster, Key.Table table) {
    Key first = ceiling(Key.of(cluster, table, ""));
    return first != null && first.table() == table && first.cluster().equals(cluster)
        ? first
        : null;
  }

  /**
   * Refuses a node's info, a consumer, a lock or a job for which the reserve has no room either.
   */
  void requireCapacity(long growthBytes) {
    if (!Capability.CONTROL_RESERVE.isIn(formatVersion())
        || controlBytes + growthBytes > limits.stateBytesMax() / RESERVE_DIVISOR) {
      requireBelowLimit(growthBytes);
    }
  }

  /** Refuses an operation that would grow the state beyond its limit. */
  void requireBelowLimit(long growthBytes) {
    if (growthBytes > 0 && bytes + growthBytes > limits.stateBytesMax()) {
      throw new CoordinationException(
          Reason.STATE_FULL,
          format(
              "the group holds stateBytesMax = %d bytes: remove entries, or raise it",
              limits.stateBytesMax()));
    }
  }

  /** Returns about how much a new record with this key adds to the size, without its value. */
  static long cost(Key key) {
    return key.write(new Out()).length() + (long) RECORD_OVERHEAD_BYTES;
  }

  static Out encode(Key key, Item item) {
    Out out = key.write(new Out());
    item.write(out);
    return out;
  }

  void put(Key key, Item item) {
    Stored old = find(key);
    if (old != null) {
      unindex(key, old);
    }
    Out encoded = encode(key, item);
    Stored stored = new Stored(item, encoded.hash(), encoded.length() + RECORD_OVERHEAD_BYTES);
    records = records.plus(key, stored);
    found = stored;
    hashes += stored.hash;
    count(key, stored.bytes);
    if (item.dueMs() != Item.NEVER) {
      timers.add(new Due(item.dueMs(), item.revision(), key));
    }
    if (item instanceof Item.Node) {
      sessions.computeIfAbsent(item.sessionId(), Session::new).node = key;
    } else if (item.sessionId() != 0) {
      Session session = sessions.get(item.sessionId());
      if (item instanceof Item.Request request) {
        session.requests.put(request.request(), key);
      } else {
        session.others.add(key);
      }
    }
  }

  /** Removes a record, and returns whether it existed. A node goes after all that it owns. */
  boolean remove(Key key) {
    Stored old = find(key);
    if (old == null) {
      return false;
    }
    unindex(key, old);
    records = records.minus(key);
    found = null;
    if (old.item instanceof Item.Node) {
      sessions.remove(old.item.sessionId());
    }
    return true;
  }

  private Stored find(Key key) {
    if (key != foundKey) {
      foundKey = key;
      found = records.get(key);
    }
    return found;
  }

  @SuppressWarnings("ReferenceEquality") // whether the versions share the record
  private void unindex(Key key, Stored old) {
    if (retained != null && retained.hasReaders()) {
      retained.replaced(old.bytes, saving -> saving.records().get(key) == old);
    }
    hashes -= old.hash;
    count(key, -old.bytes);
    Item item = old.item;
    if (item.dueMs() != Item.NEVER) {
      timers.remove(new Due(item.dueMs(), item.revision(), key));
    }
    if (item.sessionId() != 0) {
      Session session = sessions.get(item.sessionId());
      if (item instanceof Item.Request request) {
        session.requests.remove(request.request());
      } else {
        session.others.remove(key);
      }
    }
  }

  private void count(Key key, long more) {
    bytes += more;
    if (key.table() == Key.Table.GARBAGE && more > 0) {
      garbage.add(key);
    } else if (key.table() == Key.Table.GARBAGE) {
      garbage.remove(key);
    }
    if (key.table().isData() && !isOfHaInfo(key)) {
      dataBytes.merge(key.cluster(), more, (sum, added) -> sum + added == 0 ? null : sum + added);
    } else {
      controlBytes += more;
    }
  }

  private static boolean isOfHaInfo(Key key) {
    return switch (key.table()) {
      case MAP -> key.name().equals(Protocol.HA_INFO);
      case ENTRY, LATER_ENTRY -> Generations.mapOf(key).equals(Protocol.HA_INFO);
      default -> false;
    };
  }
}
