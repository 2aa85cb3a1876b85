package io.vertxraft.impl.bytes;

import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Recognizes content again whose SHA-256 hash has been checked, in a fraction of the time. It
 * combines two CRCs to 64 bits, and is never stored.
 */
public final class QuickChecksum {
  private final CRC32C high = new CRC32C();
  private final CRC32 low = new CRC32();

  /** Adds the first bytes of an array. */
  public void update(byte[] bytes, int length) {
    high.update(bytes, 0, length);
    low.update(bytes, 0, length);
  }

  /** Returns the checksum of the bytes so far. */
  public long value() {
    return (high.getValue() << Integer.SIZE) | low.getValue();
  }

  /** Implemented by an open snapshot that has verified its files against the manifest. */
  public interface Source {
    /** Returns the checksum of the content that has matched a file's hash, once it is read. */
    long quickChecksum(String file);
  }
}
