package io.vertxraft.testkit.impl;

import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.LogEntry;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * 64-bit hashes of entries, and of whole logs as a chain: {@code chain(i) = link(chain(i - 1),
 * entry(i))}. Two logs whose chains agree at an index agree on everything up to it, so that log
 * prefixes are compared in constant time.
 *
 * <p>Not cryptographic: it guards against mistakes, not against an adversary. The values are the
 * same on every JVM.
 */
public final class ChainHash {
  /** Chain of the empty log. */
  public static final long EMPTY = 0x6c6f_672d_7374_6172L;

  private static final long MULTIPLIER_1 = 0xbf58_476d_1ce4_e5b9L;
  private static final long MULTIPLIER_2 = 0x94d0_49bb_1331_11ebL;
  private static final long INCREMENT = 0x9e37_79b9_7f4a_7c15L;
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private ChainHash() {}

  /** Mixes the bits of {@code value}. The function is a bijection. */
  public static long mix(long value) {
    long z = (value ^ (value >>> 30)) * MULTIPLIER_1;
    z = (z ^ (z >>> 27)) * MULTIPLIER_2;
    return z ^ (z >>> 31);
  }

  /** Appends {@code value} to a chain; the order of the values matters. */
  public static long link(long chain, long value) {
    return mix(Long.rotateLeft(chain, 17) + INCREMENT ^ mix(value + INCREMENT));
  }

  /**
   * Returns the hash input for an entry's type. An unknown type hashes as a command, because a
   * newer version reads the same entry as one.
   */
  public static long type(LogEntry entry) {
    return (entry.type() == EntryType.UNKNOWN ? EntryType.COMMAND : entry.type()).code();
  }

  /** Returns the hash of an entry: position, type and payload. */
  public static long entry(LogEntry entry) {
    long hash = link(link(entry.index(), entry.term()), type(entry));
    return link(hash, payload(entry));
  }

  /**
   * Returns the hash of an entry's command: its payload, or the content of its envelope. For
   * several commands, returns a chain that starts with the hash of the first.
   */
  public static long command(LogEntry entry) {
    if (entry.type() != EntryType.ENVELOPE) {
      return payload(entry);
    }
    Envelope envelope = Envelope.of(entry);
    if (!envelope.several()) {
      return bytes(envelope.bytes(), envelope.bodyAt(), envelope.bodyBytes());
    }
    ByteBuffer body = ByteBuffer.wrap(envelope.bytes(), envelope.bodyAt(), envelope.bodyBytes());
    long hash = nextCommand(body);
    while (body.hasRemaining()) {
      hash = link(hash, nextCommand(body));
    }
    return hash;
  }

  private static long nextCommand(ByteBuffer body) {
    int length = body.getInt();
    long hash = bytes(body.array(), body.position(), length);
    body.position(body.position() + length);
    return hash;
  }

  /** Returns the hash of an entry's payload alone; equals {@link #bytes} of the payload. */
  public static long payload(LogEntry entry) {
    return bytes(entry.encoded(), entry.payloadOffset(), entry.payloadBytes());
  }

  /** Returns the hash of {@code length} bytes from {@code offset}. */
  public static long bytes(byte[] bytes, int offset, int length) {
    long hash = INCREMENT ^ length;
    int at = offset;
    int end = offset + length;
    for (; at + Long.BYTES <= end; at += Long.BYTES) {
      hash = link(hash, (long) LONGS.get(bytes, at));
    }
    long rest = 1;
    for (; at < end; at++) {
      rest = rest << 8 | (bytes[at] & 0xff);
    }
    return link(hash, rest);
  }

  /** Returns the hash of a whole array. */
  public static long bytes(byte[] bytes) {
    return bytes(bytes, 0, bytes.length);
  }

  /** Returns the hash of a string, which may be null. */
  public static long text(String text) {
    if (text == null) {
      return EMPTY;
    }
    long hash = text.length();
    for (int i = 0; i < text.length(); i++) {
      hash = link(hash, text.charAt(i));
    }
    return hash;
  }
}
