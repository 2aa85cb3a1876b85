package io.vertxraft.impl.client;

import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;

/** Packs several commands or replies into one buffer, each prefixed with its length as u32. */
public final class JoinedBuffers {
  private JoinedBuffers() {}

  /**
   * Joins the parts.
   *
   * @throws IllegalArgumentException if the list is empty
   */
  public static Buffer of(List<Buffer> parts) {
    if (parts.isEmpty()) {
      throw new IllegalArgumentException("no commands: at least one is required");
    }
    int bytes = 0;
    for (Buffer part : parts) {
      bytes += Integer.BYTES + part.length();
    }
    Buffer joined = Buffer.buffer(bytes);
    for (Buffer part : parts) {
      joined.appendInt(part.length()).appendBuffer(part);
    }
    return joined;
  }

  /** Splits a buffer that {@link #of} has joined. */
  public static List<Buffer> split(Buffer joined) {
    List<Buffer> parts = new ArrayList<>();
    for (int at = 0; at < joined.length(); ) {
      int from = at + Integer.BYTES;
      int to = from + joined.getInt(at);
      parts.add(joined.slice(from, to));
      at = to;
    }
    return parts;
  }
}
