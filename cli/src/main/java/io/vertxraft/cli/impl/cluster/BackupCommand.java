package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConnectionOptions;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.http.ConsoleException;
import io.vertxraft.cli.impl.http.HttpExchange;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.cli.impl.output.Progress;
import io.vertxraft.cli.impl.storage.BackupFile;
import io.vertxraft.cli.impl.storage.BackupVerifyCommand;
import io.vertxraft.leveldb.SnapshotArchive;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Downloads a backup from a running member. */
@Command(
    name = "backup",
    description = {
      "Downloads a verified backup from a running member.",
      "It contains every write that was acknowledged before the command started. FILE appears only"
          + " when it is complete, and is never overwritten. Protect it like the storage directory."
    },
    subcommands = BackupVerifyCommand.class,
    mixinStandardHelpOptions = true)
public final class BackupCommand extends ConsoleCommand {
  private static final int PREPARE_SECONDS = 3_600;
  private static final int SILENCE_SECONDS = 60;

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "The zip file to write, or - for standard output.")
  private Path file;

  @Option(
      names = "--local",
      description =
          "Back up what the member has applied. Needs no quorum, but may miss acknowledged writes.")
  private boolean local;

  BackupCommand() {}

  @Override
  ConsoleClient open(ConnectionOptions to) {
    return to.open(PREPARE_SECONDS);
  }

  @Override
  int execute(ConsoleClient console, PrintWriter out) throws IOException {
    if (file == null) {
      throw usageError("FILE is missing: name the file to write, or - for standard output");
    }
    boolean toOutput = file.toString().equals("-");
    if (toOutput && streams().isInteractive()) {
      throw usageError("standard output is a terminal: redirect it, or name a file");
    }
    SnapshotManifest manifest;
    try {
      manifest = toOutput ? download(console, streams().out()) : downloadToFile(console);
    } catch (StorageException e) {
      if (e.kind() != StorageException.Kind.CORRUPT) {
        throw e;
      }
      throw new ConsoleException(ExitCodes.UNHEALTHY, "the backup failed: " + e.getMessage(), e);
    }
    PrintWriter report = toOutput ? err() : out;
    if (json()) {
      print(BackupFile.json(manifest).put("archive", file.toString()), report);
    } else {
      report.println(
          format(
              "wrote and verified %s: %s",
              toOutput ? "the backup" : "'" + file + "'", BackupFile.describe(manifest)));
    }
    return ExitCodes.OK;
  }

  private SnapshotManifest downloadToFile(ConsoleClient console) throws IOException {
    try (BackupFile target = new BackupFile(file)) {
      SnapshotManifest manifest = download(console, target.out());
      target.publish();
      return manifest;
    }
  }

  /** Copies the archive while verifying it. */
  private SnapshotManifest download(ConsoleClient console, OutputStream out) throws IOException {
    try (HttpExchange response =
        console.backup(new JsonObject().put("local", local), SILENCE_SECONDS)) {
      return SnapshotArchive.verify(
          new Copying(console, response.body(), out), console.address() + "api/v1/backup");
    }
  }

  /** Writes what is read from it. Tells a failed download from a corrupt archive. */
  private final class Copying extends InputStream {
    private static final long PROGRESS_FROM_BYTES = 16 * 1024 * 1024;

    private final Progress progress = new Progress(err());
    private final ConsoleClient console;
    private final InputStream in;
    private final OutputStream out;
    private long bytes;

    Copying(ConsoleClient console, InputStream in, OutputStream out) {
      this.console = console;
      this.in = in;
      this.out = out;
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
                console.address(), PlainText.bytes(bytes), PlainText.text(e.getMessage())),
            e);
      }
      if (count > 0) {
        write(into, offset, count);
      }
      return count;
    }

    private void write(byte[] from, int offset, int count) throws IOException {
      try {
        out.write(from, offset, count);
      } catch (IOException e) {
        throw new IOException(
            format("the backup cannot be written to '%s': %s", file, e.getMessage()), e);
      }
      bytes += count;
      if (bytes >= PROGRESS_FROM_BYTES) {
        progress.update(() -> "received " + PlainText.bytes(bytes));
      }
    }
  }
}
