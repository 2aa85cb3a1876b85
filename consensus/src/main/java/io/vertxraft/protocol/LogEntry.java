package io.vertxraft.protocol;

import java.nio.ByteBuffer;

/**
 * One entry of the replicated log, together with its encoded form.
 *
 * <p>The leader encodes an entry once ({@link EntryCodec#encode}), and the same bytes, including
 * the checksum, go to its log and to every peer. The accessors read from those bytes. Instances are
 * immutable by contract: callers must not modify {@link #encoded()}.
 */
public final class LogEntry {
  private final byte[] encoded;
  private final long index;
  private final long term;

  LogEntry(byte[] encoded, long index, long term) {
    this.encoded = encoded;
    this.index = index;
    this.term = term;
  }

  /** Returns the position in the log; the first entry of a group has index 1. */
  public long index() {
    return index;
  }

  /** Returns the term of the leader that created the entry. */
  public long term() {
    return term;
  }

  /** Returns the {@linkplain Lineage id} of the term that this entry begins; 0 if it has none. */
  public long termId() {
    return EntryCodec.termId(encoded);
  }

  /** Returns the entry's type. */
  public EntryType type() {
    return EntryCodec.verifiedType(encoded);
  }

  /** Returns whether the leader has validated the entry's commands. */
  public boolean isValidated() {
    return EntryCodec.isValidated(encoded);
  }

  /**
   * Returns the entry in its disk and wire format. The array is shared and must not be modified.
   */
  public byte[] encoded() {
    return encoded;
  }

  /** Returns the length of the encoded entry, which all byte limits are measured in. */
  public int encodedBytes() {
    return encoded.length;
  }

  /** Returns the offset of the payload within {@link #encoded()}. */
  public int payloadOffset() {
    return EntryCodec.headerLength(encoded, 0);
  }

  /** Returns the length of the payload in bytes. */
  public int payloadBytes() {
    return encoded.length - payloadOffset();
  }

  /** Returns a read-only view of the payload. */
  public ByteBuffer payload() {
    return ByteBuffer.wrap(encoded, payloadOffset(), payloadBytes()).slice().asReadOnlyBuffer();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof LogEntry that && java.util.Arrays.equals(encoded, that.encoded);
  }

  @Override
  public int hashCode() {
    return java.util.Arrays.hashCode(encoded);
  }

  /** Returns the position, type and size, but never the payload, which may be secret. */
  @Override
  public String toString() {
    return term + "/" + index + " " + type() + " " + payloadBytes() + "B";
  }
}
