package io.vertxraft.app.impl.model;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.vertx.core.buffer.Buffer;

/**
 * A tagged value in the log or on the network: the format (1 byte), the version that it needs (2),
 * the length of the tag (1), the tag and the payload.
 *
 * <p>The version is outside the payload so that a member which does not know the tag can still tell
 * the caller that it needs an upgrade.
 */
public record Frame(int since, String tag, Buffer payload) {
  private static final byte FORMAT = 1;
  private static final int HEAD_BYTES = 4;

  /** Returns the frame of a value. */
  public static Frame of(Registered<?> registered, Object value) {
    return new Frame(registered.since(), registered.tag(), registered.encode(value));
  }

  /**
   * Parses a frame, whose payload shares the bytes.
   *
   * @throws IllegalArgumentException if the bytes are no frame
   */
  public static Frame parse(Buffer bytes) {
    if (bytes.length() < HEAD_BYTES
        || bytes.getByte(0) != FORMAT
        || bytes.length() < HEAD_BYTES + bytes.getUnsignedByte(3)) {
      throw new IllegalArgumentException(
          "the bytes are not a write or query of a RaftModel: send them through RaftApp or"
              + " RaftApp.connect");
    }
    int payloadAt = HEAD_BYTES + bytes.getUnsignedByte(3);
    return new Frame(
        bytes.getUnsignedShort(1),
        new String(bytes.getBytes(HEAD_BYTES, payloadAt), US_ASCII),
        bytes.slice(payloadAt, bytes.length()));
  }

  /** Returns the encoded frame. */
  public Buffer toBuffer() {
    return Buffer.buffer(HEAD_BYTES + tag.length() + payload.length())
        .appendByte(FORMAT)
        .appendUnsignedShort(since)
        .appendByte((byte) tag.length())
        .appendBytes(tag.getBytes(US_ASCII))
        .appendBuffer(payload);
  }
}
