package io.vertxraft.runtime.host.routing;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * Encodes the client requests that hosts relay to each other, and their replies. A message is a
 * version (u8), a type (u8), a call id (u64) and the other components of the call or answer.
 * Numbers are big-endian, texts are UTF-8 after their length (u16), and the body takes the
 * remaining bytes.
 */
final class RelayCodec {
  private static final byte VERSION = 1;
  private static final byte CALL = 1;
  private static final byte ANSWER = 2;

  /** Longer texts, which can only be error messages, are truncated. */
  private static final int TEXT_CHARS_MAX = 4_096;

  /** A decoded message. */
  sealed interface Relayed {}

  /** A request for the receiver's replica of a group, between the processes with these epochs. */
  record Call(long id, long senderEpoch, long receiverEpoch, String groupId, ClientRequest request)
      implements Relayed {}

  /** The reply to the call with this id. */
  record Answer(long id, ClientReply reply) implements Relayed {}

  private RelayCodec() {}

  static byte[] encode(Call call) {
    ClientRequest request = call.request();
    Buffer head = Buffer.buffer().appendByte(VERSION).appendByte(CALL).appendLong(call.id());
    head.appendLong(call.senderEpoch()).appendLong(call.receiverEpoch());
    put(head, call.groupId(), request.kind().name(), request.consistency());
    head.appendLong(request.sessionId())
        .appendLong(request.sequence())
        .appendLong(request.acknowledged())
        .appendLong(request.timeoutMs())
        .appendLong(request.after())
        .appendLong(request.term())
        .appendLong(request.group());
    return join(head, request.body());
  }

  static byte[] encode(Answer answer) {
    ClientReply reply = answer.reply();
    Buffer head = Buffer.buffer().appendByte(VERSION).appendByte(ANSWER).appendLong(answer.id());
    String leaderId = Objects.requireNonNullElse(reply.leaderId(), "");
    put(head, reply.outcome().name(), reply.reason(), reply.message(), leaderId);
    head.appendLong(reply.term()).appendLong(reply.index()).appendLong(reply.group());
    return join(head, reply.body());
  }

  private static void put(Buffer out, String... texts) {
    for (String text : texts) {
      byte[] bytes =
          text.substring(0, Math.min(text.length(), TEXT_CHARS_MAX))
              .getBytes(StandardCharsets.UTF_8);
      out.appendUnsignedShort(bytes.length).appendBytes(bytes);
    }
  }

  private static byte[] join(Buffer head, Buffer body) {
    byte[] message = new byte[head.length() + body.length()];
    head.getBytes(message, 0);
    body.getBytes(message, head.length());
    return message;
  }

  /** Returns the message, or null if it is malformed or of a version or kind that is not known. */
  static Relayed decode(byte[] message) {
    ByteBuffer in = ByteBuffer.wrap(message);
    try {
      if (in.get() != VERSION) {
        return null;
      }
      return switch (in.get()) {
        case CALL -> new Call(in.getLong(), in.getLong(), in.getLong(), text(in), request(in));
        case ANSWER -> new Answer(in.getLong(), reply(in));
        default -> null;
      };
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      return null;
    }
  }

  private static ClientRequest request(ByteBuffer in) {
    ClientRequest.Kind kind = ClientRequest.Kind.valueOf(text(in));
    String consistency = text(in);
    long sessionId = in.getLong();
    long sequence = in.getLong();
    long acknowledged = in.getLong();
    long timeoutMs = in.getLong();
    long after = in.getLong();
    long term = in.getLong();
    long group = in.getLong();
    return new ClientRequest(
        kind,
        sessionId,
        sequence,
        acknowledged,
        consistency,
        timeoutMs,
        body(in),
        after,
        term,
        group);
  }

  private static ClientReply reply(ByteBuffer in) {
    ClientReply.Outcome outcome = ClientReply.Outcome.valueOf(text(in));
    String reason = text(in);
    String message = text(in);
    String leaderId = text(in);
    long term = in.getLong();
    long index = in.getLong();
    long group = in.getLong();
    return new ClientReply(
        outcome,
        reason,
        message,
        leaderId.isEmpty() ? null : leaderId,
        term,
        index,
        body(in),
        group);
  }

  private static String text(ByteBuffer in) {
    byte[] bytes = new byte[Short.toUnsignedInt(in.getShort())];
    in.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private static Buffer body(ByteBuffer in) {
    return Buffer.buffer(in.remaining()).appendBytes(in.array(), in.position(), in.remaining());
  }
}
