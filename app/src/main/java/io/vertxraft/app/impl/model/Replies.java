package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CodecException;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.Revised;
import io.vertxraft.app.TemporaryRefusalException;
import io.vertxraft.app.impl.json.JsonFormat;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.impl.json.JsonMapping;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.process.OutOfMemory;
import java.lang.System.Logger;

/**
 * The format of replies: a status byte and a payload, or a refusal as core encodes it. The reply to
 * a query is preceded by the revision of the state.
 */
public final class Replies {
  private static final Logger LOG = Logs.of(Replies.class);

  private static final byte VALUE = 1;
  private static final byte NULL = 2;
  private static final byte NOT_ENCODED = 3;
  private static final byte QUERY_FAILED = 4;

  /** These precede the reply to a caller that has asked for an {@link Idempotent.Outcome}. */
  private static final byte FIRST = 5;

  private static final byte REPEATED = 6;

  private Replies() {}

  static Buffer encode(Registered<?> request, Object reply, int formatVersion) {
    if (reply == null) {
      return Buffer.buffer(1).appendByte(NULL);
    }
    try {
      Buffer payload = request.reply().at(formatVersion).encode(reply);
      return Buffer.buffer(1 + payload.length()).appendByte(VALUE).appendBuffer(payload);
    } catch (Exception e) {
      OutOfMemory.rethrowFrom(e);
      LOG.log(Logger.Level.WARNING, format("the reply of %s cannot be encoded", request), e);
      // Replies must be equal on all members, which only the path of a round-trip check is.
      boolean isPath = JsonMapping.isReplicated(e);
      return Buffer.buffer()
          .appendByte(NOT_ENCODED)
          .appendString(isPath ? e.getMessage() : "see the member's log for the cause");
    }
  }

  static Buffer queryFailed(String message) {
    return Buffer.buffer().appendByte(QUERY_FAILED).appendString(message);
  }

  static Buffer asOutcome(Buffer reply, boolean isRepeated) {
    return Buffer.buffer(1 + reply.length())
        .appendByte(isRepeated ? REPEATED : FIRST)
        .appendBuffer(reply);
  }

  /** Returns whether a reply states that it is repeated. */
  public static boolean isRepeated(Buffer reply) {
    return reply.length() > 0 && reply.getByte(0) == REPEATED;
  }

  /** Returns a reply without the statement whether it is repeated. */
  public static Buffer withoutOutcome(Buffer reply) {
    boolean hasOutcome = isRepeated(reply) || (reply.length() > 0 && reply.getByte(0) == FIRST);
    return hasOutcome ? reply.getBuffer(1, reply.length()) : reply;
  }

  static Buffer atRevision(long revision, Buffer reply) {
    return Buffer.buffer(Long.BYTES + reply.length()).appendLong(revision).appendBuffer(reply);
  }

  /** Decodes the reply to a query, or throws its failure. */
  public static <R> Revised<R> decodeRevised(Registered<?> query, Buffer reply) {
    return new Revised<>(reply.getLong(0), decode(query, reply.slice(Long.BYTES, reply.length())));
  }

  /** Decodes the reply to a write, or throws its failure. */
  // The codec was derived from the type argument of the request.
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
  public static <R> R decode(Registered<?> request, Buffer reply) {
    byte status = reply.length() == 0 ? 0 : reply.getByte(0);
    return switch (status) {
      case VALUE -> (R) value(request, reply.slice(1, reply.length()));
      case NULL -> null;
      case FIRST, REPEATED -> (R) outcome(request, withoutOutcome(reply), status == REPEATED);
      case NOT_ENCODED ->
          throw failure(request, "encoded: " + reply.getString(1, reply.length()), null);
      case QUERY_FAILED -> throw new VertxException(reply.getString(1, reply.length()), true);
      default -> {
        CommandRefusedException refusal = CommandRefusedException.in(reply);
        throw refusal != null
            ? forCaller(refusal)
            : failure(request, "decoded: the group does not run a RaftModel", null);
      }
    };
  }

  /**
   * Returns what the caller of a refused write receives. A full state is logged like a refusal, so
   * that the write keeps its place in its session, but it is the leader's rejection.
   */
  public static RuntimeException forCaller(CommandRefusedException refusal) {
    if (TemporaryRefusals.includes(refusal)) {
      return new TemporaryRefusalException(refusal.kind(), refusal.getMessage());
    }
    return StateSize.isFull(refusal)
        ? new Rejected(Rejected.Reason.STATE_FULL, refusal.getMessage(), null)
        : refusal;
  }

  private static Object outcome(Registered<?> request, Buffer reply, boolean isRepeated) {
    CommandRefusedException refusal = CommandRefusedException.in(reply);
    if (refusal != null && isRepeated) {
      throw new Idempotent.RepeatedRefusalException(refusal);
    }
    return new Idempotent.Outcome<Object>(decode(request, reply), isRepeated);
  }

  private static Object value(Registered<?> request, Buffer payload) {
    try {
      return request.reply().codec().decode(payload);
    } catch (Exception e) {
      throw failure(request, "decoded: " + JsonFormat.reason(e), e);
    }
  }

  private static CodecException failure(Registered<?> request, String why, Exception cause) {
    boolean applied = request.kind() == Kind.WRITE;
    return new CodecException(
        format(
            "%s (%s) was %s, but its reply cannot be %s",
            request, request.type().getName(), applied ? "applied" : "answered", why),
        applied,
        cause);
  }
}
