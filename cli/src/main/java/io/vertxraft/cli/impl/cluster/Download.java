package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.http.ConsoleException;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.impl.bytes.Tee;
import io.vertxraft.impl.text.Words;
import java.io.IOException;
import java.io.InputStream;

/** The body of a backup response. Distinguishes a failed download from a corrupt archive. */
final class Download extends Tee {
  static final int SILENCE_SECONDS = 60;

  private final ConsoleClient console;

  Download(ConsoleClient console, InputStream in, Listener listener) {
    super(in, listener);
    this.console = console;
  }

  @Override
  protected void failed(IOException e, long bytes) {
    throw new ConsoleException(
        ExitCodes.UNREACHABLE,
        format(
            "the backup from %s failed after %s (%s): retry; the member's audit log may name the cause",
            console.address(), Words.bytes(bytes), PlainText.text(e.getMessage())),
        e);
  }
}
