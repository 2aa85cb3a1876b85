package io.vertxraft.peer;

import com.google.protobuf.UnsafeByteOperations;
import io.vertxraft.grpc.proto.Envelope;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.EntryCodec;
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
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.PeerRpc;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.protocol.RaftMessage;
import io.vertxraft.protocol.SnapshotReply;
import io.vertxraft.protocol.SnapshotRequest;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.protocol.VoteRequest;

/**
 * Encodes and decodes peer messages; see {@code vertxraft.proto}. Stateless.
 *
 * <p>Entries and snapshot chunks are already bytes, and encoding does not copy them.
 */
public final class MessageCodec {
  /** Upper bound of everything in an envelope but ids, texts, commands, replies and entries. */
  static final int ENVELOPE_OVERHEAD_BYTES = 176;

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

  private MessageCodec() {}

  /**
   * Encodes a message.
   *
   * @param groupId the group that it belongs to
   * @param message the message; its byte arrays are shared with the result, not copied
   */
  public static Envelope encode(String groupId, Message message) {
    return encode(groupId, Origin.NONE, message);
  }

  /**
   * Encodes a message with its origin.
   *
   * @param origin the sender's group identity and incarnation
   */
  public static Envelope encode(String groupId, Origin origin, Message message) {
    Envelope.Builder envelope =
        Envelope.newBuilder()
            .setGroupId(groupId)
            .setGroupIdentity(origin.groupId())
            .setIncarnation(origin.incarnation());
    if (message instanceof PeerRpc call) {
      CallCodec.encode(envelope, call);
    } else {
      ConsensusCodec.encode(envelope, (RaftMessage) message);
    }
    return envelope.build();
  }

  /** Encodes a queued message of a group or of the host. */
  public static Envelope encode(Outgoing item) {
    return item.hostPayload() == null
        ? encode(item.groupId(), item.origin(), item.message())
        : Envelope.newBuilder()
            .setHostPayload(UnsafeByteOperations.unsafeWrap(item.hostPayload()))
            .build();
  }

  /** Returns the sender's group identity and incarnation from an envelope. */
  public static Origin origin(Envelope envelope) {
    long group = envelope.getGroupIdentity();
    long incarnation = envelope.getIncarnation();
    return group == 0 && incarnation == 0 ? Origin.NONE : new Origin(group, incarnation);
  }

  /**
   * Decodes the message in an envelope.
   *
   * @param envelope the received envelope; the result shares no bytes with it
   * @param entries the codec of the envelope's group, which verifies each entry's checksum
   * @throws ProtocolException if the kind of message is unknown, a number is out of range, a name
   *     is invalid, or an entry is corrupt or out of sequence
   */
  public static Message decode(Envelope envelope, EntryCodec entries) {
    return switch (envelope.getMessageCase()) {
      case PRE_VOTE_REQUEST,
          PRE_VOTE_REPLY,
          VOTE_REQUEST,
          VOTE_REPLY,
          TIMEOUT_NOW,
          HEARTBEAT,
          HEARTBEAT_REPLY,
          APPEND_ENTRIES,
          APPEND_ENTRIES_REPLY,
          INSTALL_SNAPSHOT,
          INSTALL_SNAPSHOT_REPLY ->
          ConsensusCodec.decode(envelope, entries);
      case FORWARD_REQUEST,
          FORWARD_REPLY,
          READ_INDEX_REQUEST,
          READ_INDEX_REPLY,
          STATUS_REQUEST,
          STATUS_REPLY,
          SNAPSHOT_REQUEST,
          SNAPSHOT_REPLY,
          INTRODUCTION_REQUEST,
          INTRODUCTION_REPLY ->
          CallCodec.decode(envelope);
      case HOST_PAYLOAD, MESSAGE_NOT_SET ->
          throw new ProtocolException("envelope without a known message");
    };
  }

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
  static long bytesMax(byte[] hostPayload) {
    return (long) ENVELOPE_OVERHEAD_BYTES + hostPayload.length;
  }

  /** Returns an upper bound of the encoded size of an entry in a message. */
  static long bytesMax(LogEntry entry) {
    return entry.encodedBytes() + ENTRY_OVERHEAD_BYTES;
  }
}
