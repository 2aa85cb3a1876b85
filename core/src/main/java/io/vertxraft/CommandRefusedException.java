package io.vertxraft;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import java.util.Objects;

/**
 * The application has refused a command. The state is unchanged, the member keeps running, and the
 * caller's future fails with this exception. The refusal is the state machine's reply, so it is the
 * same on every member and for every retry in a {@link RaftSession}.
 *
 * <p>A state machine created by {@link StateMachine#typed} or {@link StateMachine#of} throws it
 * before changing any state:
 *
 * <pre>{@code
 * if (order.amount() > left) {
 *   throw new CommandRefusedException("SOLD_OUT", left + " are left");
 * }
 * }</pre>
 *
 * <p>A state machine that applies whole batches returns {@link #toReply()} as the command's reply.
 * {@link RaftCommands#applyAll} and {@link CommandStream} deliver replies as bytes; use {@link #in}
 * to detect a refusal. A typed batch or flow fails with the subclass {@link BatchRefusedException},
 * because its other commands may have taken effect.
 *
 * <p>Like every reply, the kind, message and detail must be deterministic: do not include times,
 * host names or object identities. Clients and members of releases without this class see the bytes
 * as an ordinary reply. The caller receives this class even if the state machine throws a subclass.
 */
// Not sealed, because Kotlin cannot instantiate a sealed class.
public class CommandRefusedException extends VertxException {
  private static final long serialVersionUID = 1L;

  private static final long MARK_HIGH = 0xa65b_90e2_174d_f83cL;
  private static final long MARK_LOW = 0x2fc8_7b11_e9a4_063dL;
  private static final int HEAD_BYTES = 2 * Long.BYTES + 2 * Integer.BYTES;
  private static final int KIND_LENGTH_AT = 2 * Long.BYTES;
  private static final int MESSAGE_LENGTH_AT = KIND_LENGTH_AT + Integer.BYTES;
  private static final Buffer NO_BYTES = Buffer.buffer(0);

  private final String kind;
  private final transient Buffer detail;

  /**
   * Creates a refusal without detail.
   *
   * @param kind an application-defined error code
   * @param message a human-readable reason; if null, the kind is used
   */
  public CommandRefusedException(String kind, String message) {
    this(kind, message, NO_BYTES);
  }

  /**
   * Creates a refusal with additional data for the caller.
   *
   * @param kind an application-defined error code
   * @param message a human-readable reason; if null, the kind is used
   * @param detail application-defined bytes; must not be modified afterwards
   */
  public CommandRefusedException(String kind, String message, Buffer detail) {
    super(message == null ? kind : message, true);
    this.kind = Objects.requireNonNull(kind, "kind");
    this.detail = Objects.requireNonNull(detail, "detail");
  }

  /** Returns the application-defined error code. */
  public String kind() {
    return kind;
  }

  /** Returns the application-defined bytes; empty if there are none. */
  public Buffer detail() {
    return detail == null ? NO_BYTES : detail;
  }

  /** Encodes the refusal as a state machine reply. */
  public Buffer toReply() {
    byte[] kindBytes = kind.getBytes(UTF_8);
    byte[] messageBytes = getMessage().getBytes(UTF_8);
    return Buffer.buffer(HEAD_BYTES + kindBytes.length + messageBytes.length + detail().length())
        .appendLong(MARK_HIGH)
        .appendLong(MARK_LOW)
        .appendInt(kindBytes.length)
        .appendInt(messageBytes.length)
        .appendBytes(kindBytes)
        .appendBytes(messageBytes)
        .appendBuffer(detail());
  }

  /**
   * Decodes the refusal in a reply.
   *
   * @param reply a reply, or null
   * @return the refusal, or null for an ordinary reply
   */
  public static CommandRefusedException in(Buffer reply) {
    if (reply == null
        || reply.length() < HEAD_BYTES
        || reply.getLong(0) != MARK_HIGH
        || reply.getLong(Long.BYTES) != MARK_LOW) {
      return null;
    }
    long messageAt = HEAD_BYTES + (long) reply.getInt(KIND_LENGTH_AT);
    long detailAt = messageAt + reply.getInt(MESSAGE_LENGTH_AT);
    if (messageAt < HEAD_BYTES || detailAt < messageAt || detailAt > reply.length()) {
      return null;
    }
    return new CommandRefusedException(
        reply.getString(HEAD_BYTES, (int) messageAt),
        reply.getString((int) messageAt, (int) detailAt),
        reply.getBuffer((int) detailAt, reply.length()));
  }
}
