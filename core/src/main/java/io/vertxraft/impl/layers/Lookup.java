package io.vertxraft.impl.layers;

import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.bytes.Varints;
import java.nio.ByteBuffer;

/** The part of a key by which the entries of a tree are searched, and which filters hold. */
public enum Lookup {
  /** The whole key of a row. */
  KEY,
  /** The term with which an index entry begins. The entry's value is its length, as a varint. */
  TERM;

  long hash(byte[] key, byte[] value) {
    return hash(key, this == KEY ? key.length : (int) Varints.read(ByteBuffer.wrap(value)::get));
  }

  /** Filters on disk depend on this function. */
  static long hash(byte[] bytes, int length) {
    long hash = length;
    for (int i = 0; i < length; i++) {
      hash = (hash ^ (bytes[i] & 0xff)) * 0x100000001b3L;
    }
    return Digests.mix(hash);
  }
}
