package io.vertxraft.leveldb.impl.log;

import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.leveldb.impl.engine.Engine;
import io.vertxraft.protocol.CorruptEntryException;
import io.vertxraft.protocol.LogEntry;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An ordered, atomic list of record changes. The {@link Journal} stores it big-endian as follows:
 *
 * <pre>
 *   u8 1, key (13 bytes), u32 length, value     put
 *   u8 2, key (13 bytes)                        delete
 *   u8 3, key (13 bytes), u32 length, value     put, stored inline in the database
 *                                               even if it is a long run
 * </pre>
 */
public final class ChangeBatch {
  private static final byte PUT = 1;
  private static final byte DELETE = 2;
  private static final byte PUT_INSIDE = 3;
  private static final int DELETE_BYTES = 1 + Keys.BYTES;
  private static final int PUT_BYTES = DELETE_BYTES + Integer.BYTES;

  /** One record that is put or deleted. */
  private static final class Change {
    final byte kind;
    final byte[] key;
    final int length;

    /** Null for a deletion, and for a run that is given by its entries. */
    final byte[] value;

    final List<LogEntry> entries;

    /** The checksum of the run of these entries, set when it is encoded. */
    int checksum;

    Change(byte kind, byte[] key, int length, byte[] value, List<LogEntry> entries) {
      this.kind = kind;
      this.key = key;
      this.length = length;
      this.value = value;
      this.entries = entries;
    }

    int headBytes() {
      return kind == DELETE ? DELETE_BYTES : PUT_BYTES;
    }

    RunPointer place(long segment, long at) {
      int sum = entries == null ? Digests.crc32c(value, 0, length) : checksum;
      return new RunPointer(segment, Math.toIntExact(at), length, sum);
    }
  }

  private final List<Change> changes = new ArrayList<>();

  /** The pointers that this batch replaces or deletes. A map, because a key can be met twice. */
  private final Map<byte[], byte[]> gone = new TreeMap<>(Arrays::compareUnsigned);

  private long encodedBytes;

  public void put(byte[] key, byte[] value) {
    add(new Change(PUT, key, value.length, value, null));
  }

  /** Puts a run. Its entries are encoded only when they are written. */
  public void putRun(byte[] key, List<LogEntry> entries) {
    add(new Change(PUT, key, RunCodec.encodedBytes(entries), null, entries));
  }

  /** Puts a record that is stored inline in the database, whatever its size. */
  void putInside(byte[] key, byte[] value) {
    add(new Change(PUT_INSIDE, key, value.length, value, null));
  }

  private void add(Change change) {
    changes.add(change);
    encodedBytes += change.headBytes() + change.length;
  }

  /** Notes the previous value of a record that this batch overwrites or deletes. */
  public void noteRemoved(byte[] key, byte[] record) {
    if (RunPointer.is(key, record)) {
      gone.put(key, record);
    }
  }

  public void delete(byte[] key) {
    add(new Change(DELETE, key, 0, null, null));
  }

  /** Returns the number of changes, each of which takes one LevelDB sequence number. */
  public int count() {
    return changes.size();
  }

  /** Returns the size of the batch in the journal. */
  public long encodedBytes() {
    return encodedBytes;
  }

  void addTo(Engine.Batch batch) {
    for (Change change : changes) {
      if (change.kind == DELETE) {
        batch.delete(change.key);
      } else {
        batch.put(
            change.key, change.entries == null ? change.value : RunCodec.encode(change.entries));
      }
    }
  }

  /**
   * Returns these journaled changes for the database, with each long run replaced by a pointer.
   *
   * @param segment the journal segment that holds the changes
   * @param at their offset in that segment
   * @param longRunBytes the size from which a run is long
   */
  ChangeBatch withPointers(long segment, long at, int longRunBytes) {
    ChangeBatch placed = new ChangeBatch();
    long next = at;
    for (Change change : changes) {
      next += change.headBytes();
      if (change.kind == PUT
          && Keys.isType(change.key, Keys.RUN)
          && change.length >= longRunBytes) {
        placed.put(change.key, change.place(segment, next).encode());
      } else {
        placed.add(change);
      }
      next += change.length;
    }
    placed.gone.putAll(gone);
    return placed;
  }

  /** Updates the segment usage with the pointers that this batch adds and removes. */
  void noteIn(SegmentUsage uses) {
    gone.forEach((key, record) -> uses.drop(key, RunPointer.decode(record)));
    // A key may be rewritten several times, and only its last value counts.
    Map<byte[], byte[]> last = new TreeMap<>(Arrays::compareUnsigned);
    for (Change change : changes) {
      last.put(change.key, change.value);
    }
    last.forEach(
        (key, value) -> {
          if (value != null && RunPointer.is(key, value)) {
            uses.note(key, RunPointer.decode(value));
          }
        });
  }

  /** Writes the changes into a buffer that wraps a whole array. */
  void encode(ByteBuffer out) {
    for (Change change : changes) {
      out.put(change.kind).put(change.key);
      if (change.entries != null) {
        int from = out.putInt(change.length).position();
        RunCodec.encode(change.entries, out);
        change.checksum = Digests.crc32c(out.array(), from, change.length);
      } else if (change.value != null) {
        out.putInt(change.length).put(change.value);
      }
    }
  }

  /**
   * Decodes a batch.
   *
   * @param count the number of changes
   * @throws CorruptEntryException if the bytes are malformed
   */
  static ChangeBatch decode(ByteBuffer bytes, int count) {
    ChangeBatch changes = new ChangeBatch();
    try {
      for (int i = 0; i < count; i++) {
        byte kind = bytes.get();
        byte[] key = new byte[Keys.BYTES];
        bytes.get(key);
        if (kind == DELETE) {
          changes.delete(key);
        } else {
          byte[] value = value(kind, bytes);
          if (kind == PUT_INSIDE) {
            changes.putInside(key, value);
          } else {
            changes.put(key, value);
          }
        }
      }
    } catch (BufferUnderflowException e) {
      throw new CorruptEntryException("journal record ends within a change");
    }
    if (bytes.hasRemaining()) {
      throw new CorruptEntryException("journal record has trailing bytes");
    }
    return changes;
  }

  private static byte[] value(byte kind, ByteBuffer bytes) {
    int length = kind == PUT || kind == PUT_INSIDE ? bytes.getInt() : -1;
    if (length < 0 || length > bytes.remaining()) {
      throw new CorruptEntryException("journal record has a malformed change");
    }
    byte[] value = new byte[length];
    bytes.get(value);
    return value;
  }
}
