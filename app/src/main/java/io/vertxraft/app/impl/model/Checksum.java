package io.vertxraft.app.impl.model;

import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** A 64-bit checksum of everything that is written to it. */
public final class Checksum extends OutputStream {
  private final CRC32 high = new CRC32();
  private final CRC32C low = new CRC32C();
  private final ByteBuffer number = ByteBuffer.allocate(Long.BYTES);

  @Override
  public void write(int value) {
    high.update(value);
    low.update(value);
  }

  @Override
  public void write(byte[] data, int offset, int length) {
    high.update(data, offset, length);
    low.update(data, offset, length);
  }

  /** Adds a number. */
  public void add(long value) {
    write(number.putLong(0, value).array(), 0, Long.BYTES);
  }

  /** Returns the checksum. */
  public long value() {
    return (high.getValue() << Integer.SIZE) | low.getValue();
  }
}
