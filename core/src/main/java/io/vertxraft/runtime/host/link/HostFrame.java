package io.vertxraft.runtime.host.link;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** The kinds of messages between hosts, by their first byte. Unknown kinds are ignored. */
public final class HostFrame {
  public static final byte PING = 1;
  static final byte CALL = 2;
  static final byte BYTES = 3;

  private HostFrame() {}

  static byte[] of(byte kind, byte[] body) {
    return ByteBuffer.allocate(1 + body.length).put(kind).put(body).array();
  }

  static byte[] body(byte[] frame) {
    return Arrays.copyOfRange(frame, 1, frame.length);
  }
}
