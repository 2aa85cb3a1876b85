package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.SnapshotFile;

/**
 * Validates the fields of a received message. Each method returns its value, or throws a {@link
 * ProtocolException} that names the field.
 */
public final class Checked {
  private Checked() {}

  /** Checks an index, term or size, which is unsigned on the wire. */
  public static long number(String field, long value) {
    if (value < 0) {
      throw new ProtocolException(
          format("%s %s is out of range", field, Long.toUnsignedString(value)));
    }
    return value;
  }

  /** Checks that an unsigned count lies within a range. */
  public static int within(String field, int value, int min, int max) {
    if (value < min || value > max) {
      throw new ProtocolException(
          format("%s %s is not within %d..%d", field, Integer.toUnsignedString(value), min, max));
    }
    return value;
  }

  /** Checks that an unsigned number does not exceed a limit. */
  public static long atMost(String field, long value, long max) {
    if (value < 0 || value > max) {
      throw new ProtocolException(
          format("%s %s is not within 0..%d", field, Long.toUnsignedString(value), max));
    }
    return value;
  }

  /** Checks the length of a text, in characters. */
  public static String text(String field, String text, int charsMax) {
    if (text.length() > charsMax) {
      // The value is omitted, because it is long and untrusted.
      throw new ProtocolException(
          format("%s has %d characters, at most %d are allowed", field, text.length(), charsMax));
    }
    return text;
  }

  /** Checks a node id. */
  public static String id(String field, String id) {
    try {
      return GroupIdentity.requireId(field, id);
    } catch (IllegalArgumentException e) {
      throw new ProtocolException(field + " is not an id", e);
    }
  }

  /** Checks the name of a snapshot file. The empty name stands for the manifest. */
  public static String snapshotFile(String name) {
    try {
      return name.isEmpty() ? name : SnapshotFile.requireName(name);
    } catch (IllegalArgumentException e) {
      // The value is omitted, because it is untrusted and may be long.
      throw new ProtocolException("file is not a valid snapshot file name", e);
    }
  }
}
