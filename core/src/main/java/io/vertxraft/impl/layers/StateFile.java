package io.vertxraft.impl.layers;

import java.io.IOException;

/** An immutable file of {@link StateFiles}. Thread-safe. */
public interface StateFile {
  long bytes();

  /** Returns the SHA-256 of the content in lower-case hexadecimal digits, without reading it. */
  String sha256();

  /** Fills an array from a position on. Blocks, and does not verify the bytes. */
  void read(long position, byte[] target) throws IOException;

  /** Deletes the file, unless a snapshot shares it. Neither blocks nor fails. Idempotent. */
  void delete();
}
