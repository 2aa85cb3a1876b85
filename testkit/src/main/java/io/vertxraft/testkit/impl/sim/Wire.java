package io.vertxraft.testkit.impl.sim;

import static io.vertxraft.impl.text.Text.format;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import io.vertxraft.grpc.proto.Envelope;
import io.vertxraft.peer.MessageCodec;
import io.vertxraft.peer.impl.ProtocolException;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.testkit.impl.ChainHash;
import java.io.IOException;

/**
 * Turns messages into the bytes that the gRPC transport sends, and back. A message that is sent to
 * several members in one turn is encoded once.
 */
final class Wire {
  private Message lastMessage;
  private String lastGroup;
  private Origin lastOrigin;
  private long lastTurn = -1;
  private byte[] lastBytes;

  /**
   * Returns the bytes of a message, not to be modified.
   *
   * @param turn number of the event in which it is sent: bytes are reused within it only, so that a
   *     later change to a message's arrays shows
   */
  byte[] encode(String groupId, Origin origin, Message message, long turn) {
    if (message != lastMessage
        || turn != lastTurn
        || origin != lastOrigin
        || !groupId.equals(lastGroup)) {
      lastBytes = MessageCodec.encode(groupId, origin, message).toByteArray();
      lastOrigin = origin;
      lastMessage = message;
      lastGroup = groupId;
      lastTurn = turn;
    }
    return lastBytes;
  }

  /** Returns the hash of encoded bytes, the same on every JVM. */
  static long hash(byte[] bytes) {
    return ChainHash.bytes(bytes);
  }

  /**
   * Returns the envelope in {@code bytes}.
   *
   * @throws ProtocolException if it is not one
   */
  static Envelope parse(byte[] bytes) {
    try {
      // Aliasing saves a copy: the codec copies whatever becomes part of the message.
      CodedInputStream in = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
      in.enableAliasing(true);
      return Envelope.parseFrom(in);
    } catch (IOException e) {
      throw new ProtocolException(format("%d bytes are not an envelope", bytes.length), e);
    }
  }
}
