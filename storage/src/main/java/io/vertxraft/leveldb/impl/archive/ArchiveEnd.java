package io.vertxraft.leveldb.impl.archive;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * Remembers the last bytes of a zip stream. {@code ZipInputStream} stops at the central directory,
 * so it does not notice that an archive is truncated there.
 */
final class ArchiveEnd extends InputStream {
  /** The length of the end of central directory record, without a comment. */
  private static final int RECORD_BYTES = 22;

  private static final int SIGNATURE = 0x504b0506;

  private final InputStream in;
  private final byte[] last = new byte[RECORD_BYTES];

  ArchiveEnd(InputStream in) {
    this.in = in;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    int count = in.read(into, offset, length);
    int fresh = Math.min(Math.max(count, 0), RECORD_BYTES);
    System.arraycopy(last, fresh, last, 0, RECORD_BYTES - fresh);
    System.arraycopy(into, offset + Math.max(count, 0) - fresh, last, RECORD_BYTES - fresh, fresh);
    return count;
  }

  /** Reads the rest of the stream, and returns whether it ends with the end record. */
  boolean isComplete() throws IOException {
    transferTo(OutputStream.nullOutputStream());
    return ByteBuffer.wrap(last).getInt() == SIGNATURE;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
