package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.http.ConsoleException;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.impl.text.Words;
import java.io.IOException;
import java.io.InputStream;

/** The body of a backup response. Distinguishes a failed download from a corrupt archive. */
final class Download extends InputStream {
  /** Receives what is read. */
  interface Listener {
    void received(byte[] chunk, int offset, int count) throws IOException;
  }

  static final int SILENCE_SECONDS = 60;

  private final ConsoleClient console;
  private final InputStream in;
  private final Listener listener;
  private long bytes;

  Download(ConsoleClient console, InputStream in, Listener listener) {
    this.console = console;
    this.in = in;
    this.listener = listener;
  }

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
      throw new ConsoleException(
          ExitCodes.UNREACHABLE,
          format(
              "the backup from %s failed after %s (%s): retry; the member's audit log may name the cause",
              console.address(), Words.bytes(bytes), PlainText.text(e.getMessage())),
          e);
    }
    if (count > 0) {
      bytes += count;
      listener.received(into, offset, count);
    }
    return count;
  }
}
