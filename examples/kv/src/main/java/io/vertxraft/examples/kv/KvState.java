package io.vertxraft.examples.kv;

import static io.vertxraft.impl.bytes.Digests.mix;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import java.util.zip.CRC32C;
import org.pcollections.TreePMap;

/**
 * The replicated map at one log index. It is a persistent data structure: a change copies only the
 * path to the changed entry, so a snapshot is just a reference.
 *
 * @param entries the map in key order
 * @param bytes the accounted size: keys, values and {@link KvStateMachine#ENTRY_OVERHEAD_BYTES} per
 *     entry
 * @param checksum the sum of the entries' hashes, so it does not depend on the order of the writes
 */
record KvState(TreePMap<KvKey, Entry> entries, long bytes, long checksum) {
  static final KvState EMPTY = new KvState(TreePMap.empty(), 0, 0);

  /**
   * A value, and the log index and term of the write that gave it. Never modified.
   *
   * <p>A long value is stored in chunks. G1 gives an array of half a region or more whole regions
   * of its own, so a single array could take twice its accounted size.
   *
   * @param head the first chunk
   * @param tail the other chunks
   * @param hash covers the key and the other components; kept so that a value is hashed only once
   */
  record Entry(byte[] head, byte[][] tail, long index, long term, long hash) {
    /** A small fraction of the smallest G1 region, so that little of each region stays unused. */
    static final int CHUNK_BYTES = 16 * 1024;

    private static final byte[][] NO_CHUNKS = {};

    /** The bytes of a value. */
    interface Source {
      /** Returns a copy of the bytes from {@code from} up to, but excluding, {@code to}. */
      byte[] copy(int from, int to);
    }

    /** Creates an entry with a copy of the value. */
    static Entry of(KvKey key, Buffer value, long index, long term) {
      return of(key, value::getBytes, value.length(), index, term);
    }

    /**
     * Creates an entry with a copy of the value. Members of different releases compare the hash, so
     * changing its definition requires a new application version.
     */
    static Entry of(KvKey key, Source value, int length, long index, long term) {
      CRC32C keyCrc = new CRC32C();
      keyCrc.update(key.utf8());
      CRC32C valueCrc = new CRC32C();
      byte[] head = chunk(value, length, 0, valueCrc);
      int more = Math.max(0, length - 1) / CHUNK_BYTES;
      byte[][] tail = more == 0 ? NO_CHUNKS : new byte[more][];
      for (int i = 0; i < more; i++) {
        tail[i] = chunk(value, length, i + 1, valueCrc);
      }
      long content = (keyCrc.getValue() << Integer.SIZE) | valueCrc.getValue();
      // Without mixing, two keys that swap values would keep the sum.
      return new Entry(head, tail, index, term, mix(mix(mix(content) + index) + term));
    }

    private static byte[] chunk(Source value, int length, int number, CRC32C crc) {
      int from = number * CHUNK_BYTES;
      byte[] chunk = value.copy(from, Math.min(length, from + CHUNK_BYTES));
      crc.update(chunk);
      return chunk;
    }

    /** Returns the length of the value. */
    int length() {
      return tail.length == 0
          ? head.length
          : tail.length * CHUNK_BYTES + tail[tail.length - 1].length;
    }

    /** Appends the value to a buffer, and returns that. */
    Buffer appendTo(Buffer buffer) {
      buffer.appendBytes(head);
      for (byte[] chunk : tail) {
        buffer.appendBytes(chunk);
      }
      return buffer;
    }

    /** Returns a read-only buffer of {@code prefix} and the value, which shares the chunks. */
    Buffer viewAfter(Buffer prefix) {
      ByteBuf[] parts = new ByteBuf[tail.length + 2];
      parts[0] = Unpooled.wrappedBuffer(prefix.getBytes());
      parts[1] = Unpooled.wrappedBuffer(head);
      for (int i = 0; i < tail.length; i++) {
        parts[i + 2] = Unpooled.wrappedBuffer(tail[i]);
      }
      return BufferInternal.buffer(Unpooled.wrappedBuffer(parts.length, parts).asReadOnly());
    }

    /** Returns a copy of the value. */
    Buffer value() {
      return appendTo(Buffer.buffer(length()));
    }
  }

  /** The entry of a key, or null. */
  Entry get(KvKey key) {
    return entries.get(key);
  }

  /**
   * Returns the state with a key's entry replaced.
   *
   * @param current the key's current entry, as returned by {@link #get}
   * @param next the new entry; null removes the key
   */
  KvState with(KvKey key, Entry current, Entry next) {
    return new KvState(
        next == null ? entries.minus(key) : entries.plus(key, next),
        bytes - size(key, current) + size(key, next),
        checksum - hash(current) + hash(next));
  }

  private static long hash(Entry entry) {
    return entry == null ? 0 : entry.hash();
  }

  static long size(KvKey key, Entry entry) {
    return entry == null
        ? 0
        : (long) key.bytes() + entry.length() + KvStateMachine.ENTRY_OVERHEAD_BYTES;
  }
}
