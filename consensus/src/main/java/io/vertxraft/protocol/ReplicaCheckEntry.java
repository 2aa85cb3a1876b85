package io.vertxraft.protocol;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The log position at which all members take the checksums that they compare. It is the payload of
 * a {@link EntryType#NO_OP} entry, so releases that do not know it ignore it.
 *
 * <p>Format: the byte {@code 'C'}; for a repair, the two node ids follow in UTF-8, separated by a
 * line feed. The first byte is no {@link Envelope#VERSION}, so a member forwards the payload as an
 * envelope.
 *
 * @param source the member that is to take a snapshot for a repair, or null
 * @param target the member that will be repaired from that snapshot, or null
 */
public record ReplicaCheckEntry(String source, String target) {
  /** A check that is no part of a repair. */
  public static final ReplicaCheckEntry PLAIN = new ReplicaCheckEntry(null, null);

  private static final byte TAG = 'C';

  /** Returns whether a payload is a replica check. */
  public static boolean isPayload(byte[] payload) {
    return payload.length > 0 && payload[0] == TAG;
  }

  /** Returns whether an entry is a replica check. */
  public static boolean is(LogEntry entry) {
    return entry.type() == EntryType.NO_OP
        && entry.payloadBytes() > 0
        && entry.encoded()[entry.payloadOffset()] == TAG;
  }

  /** Reads a payload for which {@link #isPayload} holds. */
  public static ReplicaCheckEntry of(ByteBuffer payload) {
    payload.get();
    String ids = StandardCharsets.UTF_8.decode(payload).toString();
    int separator = ids.indexOf('\n');
    return separator < 0
        ? PLAIN
        : new ReplicaCheckEntry(ids.substring(0, separator), ids.substring(separator + 1));
  }

  /** Returns the unsealed entry. */
  public byte[] toEntry() {
    byte[] ids = (source == null ? "" : source + '\n' + target).getBytes(StandardCharsets.UTF_8);
    byte[] entry = EntryCodec.allocate(1 + ids.length, EntryType.NO_OP);
    ByteBuffer.wrap(entry, EntryCodec.HEADER_BYTES, 1 + ids.length).put(TAG).put(ids);
    return entry;
  }
}
