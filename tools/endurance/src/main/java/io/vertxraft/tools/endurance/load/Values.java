package io.vertxraft.tools.endurance.load;

import io.vertx.core.buffer.Buffer;
import java.util.Arrays;
import java.util.Random;

/**
 * Generates the value for each key and version. A value encodes both and is padded with
 * pseudo-random bytes, so that misplaced or corrupt data is detected.
 */
public final class Values {
  private static final int HEAD_BYTES = 2 * Integer.BYTES;

  private final Workload workload;
  private final byte[] noise = new byte[1 << 20];

  /** The values of a workload. */
  public Values(Workload workload) {
    this.workload = workload;
    new Random(1).nextBytes(noise);
  }

  /** The value that is written. */
  public Buffer of(int key, int version) {
    int rest = workload.valueBytes(key, version) - HEAD_BYTES;
    return Buffer.buffer(HEAD_BYTES + rest)
        .appendInt(key)
        .appendInt(version)
        .appendBytes(noise, offset(key, version, rest), rest);
  }

  /** Returns the version of a value, or {@link Reading#DAMAGED}. */
  int version(int key, Buffer value) {
    if (value.length() < HEAD_BYTES || value.getInt(0) != key) {
      return Reading.DAMAGED;
    }
    int version = value.getInt(Integer.BYTES);
    int rest = value.length() - HEAD_BYTES;
    if (version <= 0 || value.length() != workload.valueBytes(key, version)) {
      return Reading.DAMAGED;
    }
    int from = offset(key, version, rest);
    byte[] bytes = value.getBytes();
    boolean whole = Arrays.equals(bytes, HEAD_BYTES, bytes.length, noise, from, from + rest);
    return whole ? version : Reading.DAMAGED;
  }

  private int offset(int key, int version, int length) {
    return Math.floorMod(key * 7_919 + version * 104_729, noise.length - length);
  }
}
