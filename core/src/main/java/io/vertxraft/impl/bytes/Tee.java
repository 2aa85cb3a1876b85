package io.vertxraft.impl.bytes;

import java.io.IOException;
import java.io.InputStream;

/** Passes a copy of everything that is read or skipped to a listener. Does not close its source. */
public class Tee extends InputStream {
  /** Receives the copy. */
  public interface Listener {
    void received(byte[] chunk, int offset, int count) throws IOException;
  }

  private final InputStream in;
  private final Listener listener;
  private long bytes;

  public Tee(InputStream in, Listener listener) {
    this.in = in;
    this.listener = listener;
  }

  /** Called if the source fails; may throw a more specific exception. */
  protected void failed(IOException cause, long bytesRead) {}

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    int count;
    try {
      count = in.read(into, offset, length);
    } catch (IOException e) {
      failed(e, bytes);
      throw e;
    }
    if (count > 0) {
      bytes += count;
      listener.received(into, offset, count);
    }
    return count;
  }
}
