package io.vertxraft.impl.backup;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.spi.SnapshotManifest;

/**
 * The form in which a snapshot is sent to a running cluster: the length of its encoded manifest as
 * four bytes, big-endian, then the manifest, and then the files in the manifest's order.
 */
public final class Upload {
  private Upload() {}

  /** Returns the bytes before the first file. */
  public static Buffer head(SnapshotManifest manifest) {
    Buffer encoded = manifest.encode();
    return Buffer.buffer().appendInt(encoded.length()).appendBuffer(encoded);
  }

  /**
   * Returns the length of the manifest.
   *
   * @throws IllegalArgumentException if the bytes do not begin an upload
   */
  public static int manifestBytes(Buffer start) {
    int length = start.length() < Integer.BYTES ? -1 : start.getInt(0);
    if (length <= 0 || length > SnapshotManifest.ENCODED_BYTES_MAX) {
      throw new IllegalArgumentException(
          "the content does not begin with a snapshot's manifest: send it with 'raftctl groups restore'");
    }
    return length;
  }
}
