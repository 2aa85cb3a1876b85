package io.vertxraft.app.impl.model;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.format.CallMarks;
import io.vertxraft.impl.rows.KeyBytes;
import java.util.List;

/**
 * A tagged value in the log or on the network: the format (1 byte), the version that it needs (2),
 * the length of the tag (1), the tag and the payload.
 *
 * <p>The version is outside the payload so that a member which does not know the tag can still tell
 * the caller that it needs an upgrade.
 *
 * @param ignored null, or the components whose values a managed model would lose; see {@link
 *     CallMarks#BEFORE_IGNORED}
 */
public record Frame(int since, String tag, Buffer payload, String ignored) {
  private static final byte FORMAT = 1;
  private static final int HEAD_BYTES = 4;
  private static final int LABEL_BYTES_MAX = 255;

  /** Creates a frame that every release decodes alike. */
  public Frame(int since, String tag, Buffer payload) {
    this(since, tag, payload, null);
  }

  /** Returns the frame of a caller's write or query. */
  public static Frame of(Registered<?> registered, Object value) {
    return of(registered, value, Integer.MAX_VALUE);
  }

  /**
   * Like {@link #of(Registered, Object)}, with a limit on the JSON of a write.
   *
   * @throws io.vertxraft.app.impl.json.WriteLimits.TooLarge as soon as it is exceeded
   */
  public static Frame of(Registered<?> registered, Object value, int bytesMax) {
    if (value instanceof Write<?> keyed && KeyedWrite.hasKey(keyed)) {
      return KeyedWrite.frameOf(keyed, of(registered, KeyedWrite.withoutKey(keyed), bytesMax));
    }
    Buffer payload = registered.encodeCall(value, bytesMax);
    Encoding encoding = registered.encoding();
    String ignored =
        encoding.stored() == null
            ? null
            : encoding.stored().lostInOrdinaryFormat(encoding.codec(), payload);
    return new Frame(registered.since(), registered.tag(), payload, ignored);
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
    String label = new String(bytes.getBytes(HEAD_BYTES, payloadAt), US_ASCII);
    int end = label.indexOf(CallMarks.BEFORE_IGNORED);
    return new Frame(
        bytes.getUnsignedShort(1),
        end < 0 ? label : label.substring(0, end),
        bytes.slice(payloadAt, bytes.length()),
        end < 0 ? null : label.substring(end + CallMarks.BEFORE_IGNORED.length()));
  }

  /**
   * Returns a frame whose payload is the length of a head (2 bytes), that head and another frame.
   *
   * @param inner may be null
   */
  static Frame around(int since, String tag, KeyBytes head, Frame inner) {
    byte[] bytes = head.toArray();
    Buffer payload = Buffer.buffer().appendUnsignedShort(bytes.length).appendBytes(bytes);
    return new Frame(since, tag, inner == null ? payload : payload.appendBuffer(inner.toBuffer()));
  }

  /** Returns the head of a frame from {@link #around}. */
  List<Object> head() {
    return KeyBytes.parts(payload.getBytes(Short.BYTES, innerAt()));
  }

  /** Returns the frame within one from {@link #around}, or null. */
  Frame inner() {
    return innerAt() == payload.length() ? null : parse(payload.slice(innerAt(), payload.length()));
  }

  private int innerAt() {
    return Short.BYTES + payload.getUnsignedShort(0);
  }

  /** Returns the encoded frame. */
  public Buffer toBuffer() {
    byte[] label =
        (ignored == null ? tag : tag + CallMarks.BEFORE_IGNORED + ignored).getBytes(US_ASCII);
    int length = Math.min(label.length, LABEL_BYTES_MAX);
    return Buffer.buffer(HEAD_BYTES + length + payload.length())
        .appendByte(FORMAT)
        .appendUnsignedShort(since)
        .appendByte((byte) length)
        .appendBytes(label, 0, length)
        .appendBuffer(payload);
  }
}
