package io.vertxraft.coordination.impl.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.buffer.Buffer;
import java.util.Arrays;
import java.util.HexFormat;

/** An immutable byte string, ordered as unsigned bytes. */
public final class Bytes implements Comparable<Bytes> {
  public static final Bytes EMPTY = new Bytes(new byte[0]);

  private static final int SHOWN_BYTES_MAX = 64;

  final byte[] array;

  Bytes(byte[] array) {
    this.array = array;
  }

  /** Copies a buffer. */
  public static Bytes of(Buffer buffer) {
    return new Bytes(buffer.getBytes());
  }

  /** Encodes text as UTF-8. */
  public static Bytes of(String text) {
    return new Bytes(text.getBytes(UTF_8));
  }

  public int length() {
    return array.length;
  }

  public boolean startsWith(Bytes prefix) {
    int length = prefix.array.length;
    return length <= array.length && Arrays.equals(array, 0, length, prefix.array, 0, length);
  }

  /** Returns at most the first {@code length} bytes. */
  public Bytes head(int length) {
    return length >= array.length ? this : new Bytes(Arrays.copyOf(array, length));
  }

  /** Returns a copy. */
  public Buffer toBuffer() {
    return Buffer.buffer(array);
  }

  /** Decodes the bytes as UTF-8. */
  public String text() {
    return new String(array, UTF_8);
  }

  @Override
  public int compareTo(Bytes other) {
    return Arrays.compareUnsigned(array, other.array);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Bytes that && Arrays.equals(array, that.array);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(array);
  }

  /** Returns the first bytes for a message, with escapes for everything but printable ASCII. */
  @Override
  public String toString() {
    StringBuilder shown = new StringBuilder();
    for (int i = 0; i < Math.min(array.length, SHOWN_BYTES_MAX); i++) {
      if (array[i] >= ' ' && array[i] <= '~') {
        shown.append((char) array[i]);
      } else {
        shown.append("\\x").append(HexFormat.of().toHexDigits(array[i]));
      }
    }
    return array.length > SHOWN_BYTES_MAX ? shown + "..." : shown.toString();
  }
}
