package io.vertxraft.peer;

import com.google.protobuf.UnsafeByteOperations;
import io.vertxraft.grpc.proto.Envelope;
import io.vertxraft.peer.impl.CallCodec;
import io.vertxraft.peer.impl.ConsensusCodec;
import io.vertxraft.peer.impl.ProtocolException;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.PeerRpc;
import io.vertxraft.protocol.RaftMessage;

/**
 * Encodes and decodes peer messages; see {@code vertxraft.proto}. Stateless.
 *
 * <p>Entries and snapshot chunks are already bytes, and encoding does not copy them.
 */
public final class MessageCodec {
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
}
