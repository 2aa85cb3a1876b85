package io.vertxraft.peer.impl;

import io.vertxraft.peer.MessageCodec;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.ForwardReply;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.LogHistory;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.protocol.SnapshotReply;
import io.vertxraft.protocol.SnapshotRequest;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.protocol.VoteRequest;

/** Upper bounds of the sizes that {@link MessageCodec} encodes. */
public final class MessageSizes {
  /** Upper bound of everything in an envelope but ids, texts, commands, replies and entries. */
  public static final int ENVELOPE_OVERHEAD_BYTES = 176;

  /** Upper bound of everything in an AppendEntries but its entries. */
  static final int APPEND_OVERHEAD_BYTES = ENVELOPE_OVERHEAD_BYTES + 57;

  /** Upper bound of one number in a list. */
  private static final int NUMBER_BYTES_MAX = 10;

  /** Upper bound of the tag and length before each entry. */
  private static final int ENTRY_OVERHEAD_BYTES = 8;

  /** Upper bound of the overhead of a message with a single entry, including ids. */
  static final int ENTRY_ROOM_BYTES = 512;

  /** The maximum size of a char in UTF-8. */
  private static final long BYTES_PER_CHAR_MAX = 3;

  private MessageSizes() {}

  /**
   * Returns a cheap upper bound of the encoded size of a message. Queues and limits count this
   * size.
   */
  static long bytesMax(Message message) {
    if (message instanceof AppendEntries m) {
      return APPEND_OVERHEAD_BYTES
          + m.entryBytes()
          + (long) ENTRY_OVERHEAD_BYTES * m.entries().size();
    }
    if (message instanceof ForwardRequest m) {
      return ENVELOPE_OVERHEAD_BYTES + m.command().length;
    }
    if (message instanceof ForwardReply m) {
      return ENVELOPE_OVERHEAD_BYTES
          + 64
          + m.reply().length
          + BYTES_PER_CHAR_MAX * (m.reason().length() + m.message().length());
    }
    if (message instanceof StatusReply m) {
      return ENVELOPE_OVERHEAD_BYTES + m.json().length;
    }
    if (message instanceof SnapshotRequest m) {
      return ENVELOPE_OVERHEAD_BYTES + BYTES_PER_CHAR_MAX * m.file().length();
    }
    if (message instanceof SnapshotReply m) {
      return ENVELOPE_OVERHEAD_BYTES + m.data().length;
    }
    if (message instanceof InstallSnapshot m) {
      return ENVELOPE_OVERHEAD_BYTES
          + MembershipCodec.bytesMax(m.members())
          + (m.isForWitness() ? MembershipCodec.bytesMax(m.witnessBase()) : 0)
          + bytesMax(m.history());
    }
    if (message instanceof IntroductionRequest m) {
      return ENVELOPE_OVERHEAD_BYTES
          + MembershipCodec.bytesMax(m.claim())
          + bytesMax(m.history())
          + m.strays().stream()
              .mapToLong(id -> NUMBER_BYTES_MAX + BYTES_PER_CHAR_MAX * id.length())
              .sum();
    }
    if (message instanceof IntroductionReply m) {
      // It has more numbers than the overhead of an envelope allows for.
      return ENVELOPE_OVERHEAD_BYTES
          + 4 * NUMBER_BYTES_MAX
          + ENTRY_OVERHEAD_BYTES
          + BYTES_PER_CHAR_MAX * m.ancestry().from().length()
          + Long.BYTES * m.ancestry().epoch()
          + 2 * NUMBER_BYTES_MAX * m.terms().size()
          + MembershipCodec.bytesMax(m.members())
          + bytesMax(m.history());
    }
    if (message instanceof VoteRequest m) {
      return ENVELOPE_OVERHEAD_BYTES + m.lineage().encode().length;
    }
    if (message instanceof PreVoteRequest m) {
      return ENVELOPE_OVERHEAD_BYTES + m.lineage().encode().length;
    }
    return ENVELOPE_OVERHEAD_BYTES + (message instanceof Heartbeat ? NUMBER_BYTES_MAX : 0);
  }

  private static long bytesMax(LogHistory history) {
    return 4L * NUMBER_BYTES_MAX + history.lineage().encode().length;
  }

  /** Returns an upper bound of the encoded size of a message between hosts. */
  public static long bytesMax(byte[] hostPayload) {
    return (long) ENVELOPE_OVERHEAD_BYTES + hostPayload.length;
  }

  /** Returns an upper bound of the encoded size of an entry in a message. */
  static long bytesMax(LogEntry entry) {
    return entry.encodedBytes() + ENTRY_OVERHEAD_BYTES;
  }
}
