package io.vertxraft.consensus;

import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.LogEntry;
import java.util.function.LongSupplier;

/**
 * The space that a hosted member may use while its disk is low, so that its group can still elect a
 * leader, change its members and be destroyed. It decides only whether entries are stored, so no
 * safety property depends on it.
 *
 * @param bytes supplies the remaining size, which all groups of the host share
 * @param takesCommands whether the group may use it for all entries, because freeing space needs
 *     that group
 */
public record DiskReserve(LongSupplier bytes, boolean takesCommands) {
  /** The reserve of a member without a host. */
  public static final DiskReserve NONE = new DiskReserve(() -> 0, false);

  /**
   * One append takes at most this fraction, which leaves space for writes in flight and for
   * deletions.
   */
  private static final int SHARES = 64;

  private static final int SMALL_ENTRY_BYTES = 1024;

  /** Returns the size limit of one append. */
  long appendBytesMax() {
    return bytes.getAsLong() / SHARES;
  }

  boolean isUsable() {
    return appendBytesMax() >= SMALL_ENTRY_BYTES;
  }

  /** Returns whether an entry opens a term, changes the members or ends the group. */
  static boolean isFor(LogEntry entry) {
    return entry.type() == EntryType.CONFIGURATION
        || (entry.type() == EntryType.NO_OP && entry.payloadBytes() == 0)
        || Envelope.destroys(entry);
  }
}
