package io.vertxraft.testkit.impl.sim;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.testkit.impl.ChainHash;
import java.nio.ByteBuffer;

/**
 * A command of {@link SimStateMachine}: an operation on one of its keys.
 *
 * @param operation what to do; one that the key's {@link KeyModel} takes
 * @param client the sender
 * @param sequence unique per client
 * @param key which key
 * @param value operand; without meaning for a read
 * @param expected what a compare-and-set must find; without meaning for others
 * @param padding further bytes, to make commands large
 */
public record SimCommand(
    Operation operation,
    int client,
    long sequence,
    int key,
    long value,
    long expected,
    int padding) {
  private static final int SEQUENCE_AT = 5;
  private static final int KEY_AT = 13;
  private static final int VALUE_AT = 17;
  private static final int EXPECTED_AT = 25;
  private static final int FIXED_BYTES = 33;
  private static final byte UNREADABLE = Byte.MAX_VALUE;
  private static final byte NEWER = Byte.MAX_VALUE - 1;
  private static final int NEWER_KEY = (3 << 28) + 3;
  private static final Operation[] OPERATIONS = Operation.values();

  /** The operation of a command on its key. */
  public enum Operation {
    /** Sets a register; the reply has the value before. */
    PUT,
    /** Reads a key through the log; the reply has its value, or a list's elements. */
    GET,
    /** Sets a register if it has the expected value; the reply has the value before. */
    CAS,
    /** Appends to a list; the reply has its size after. */
    APPEND,
    /** Adds to a counter and returns the new value, which exposes duplicate application. */
    ADD
  }

  /** Returns the command's bytes. */
  public Buffer encode() {
    return Buffer.buffer(bytes());
  }

  private byte[] bytes() {
    byte[] bytes = new byte[FIXED_BYTES + padding];
    ByteBuffer.wrap(bytes)
        .put(0, (byte) operation.ordinal())
        .putInt(1, client)
        .putLong(SEQUENCE_AT, sequence)
        .putInt(KEY_AT, key)
        .putLong(VALUE_AT, value)
        .putLong(EXPECTED_AT, expected);
    return bytes;
  }

  /** A command that no {@link SimStateMachine} can apply, on any member, at any time. */
  public static final class UnreadableException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private UnreadableException(int operation) {
      super("there is no operation " + operation);
    }
  }

  /** Returns a unique {@linkplain UnreadableException unreadable} command. */
  public static Buffer unreadable(int client, long sequence) {
    return new SimCommand(Operation.PUT, client, sequence, 0, 0, 0, 0)
        .encode()
        .setByte(0, UNREADABLE);
  }

  /**
   * Returns a unique command that only a {@link NewerVersion} can append: a put to an otherwise
   * unused register.
   */
  static Buffer newer(int client, long sequence) {
    return new SimCommand(Operation.PUT, client, sequence, NEWER_KEY, sequence, 0, 0)
        .encode()
        .setByte(0, NEWER);
  }

  /** Returns whether the command that starts at {@code from} needs the newer version. */
  static boolean isNewer(byte[] bytes, int from) {
    return bytes.length > from && bytes[from] == NEWER;
  }

  /**
   * Reads a command's bytes.
   *
   * @throws UnreadableException if it is none
   */
  public static SimCommand decode(Buffer bytes) {
    byte operation = bytes.getByte(0);
    if (operation >= OPERATIONS.length && operation != NEWER) {
      throw new UnreadableException(operation);
    }
    return new SimCommand(
        operation == NEWER ? Operation.PUT : OPERATIONS[operation],
        bytes.getInt(1),
        bytes.getLong(SEQUENCE_AT),
        bytes.getInt(KEY_AT),
        bytes.getLong(VALUE_AT),
        bytes.getLong(EXPECTED_AT),
        bytes.length() - FIXED_BYTES);
  }

  /**
   * Returns the hash of the command's bytes, as {@link ChainHash#payload} gives it for its log
   * entry.
   */
  public long payloadHash() {
    return ChainHash.bytes(bytes());
  }
}
