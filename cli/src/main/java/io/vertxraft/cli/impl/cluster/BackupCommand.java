package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConnectionOptions;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.http.ConsoleException;
import io.vertxraft.cli.impl.http.HttpExchange;
import io.vertxraft.cli.impl.output.Progress;
import io.vertxraft.cli.impl.storage.BackupFile;
import io.vertxraft.cli.impl.storage.BackupReport;
import io.vertxraft.cli.impl.storage.BackupVerifyCommand;
import io.vertxraft.impl.bytes.Tee;
import io.vertxraft.impl.text.Words;
import io.vertxraft.leveldb.SnapshotArchive;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Downloads a backup of a running group or cluster of hosts. */
@Command(
    name = "backup",
    description = {
      "Downloads a verified backup from a running member.",
      "It contains every write that was acknowledged before the command started. FILE appears only"
          + " when it is complete, and is never overwritten. Protect it like the storage directory.",
      "From hosts it takes all groups or fails, through any one console. Each group"
          + " is consistent in itself, but the groups are saved at different moments."
    },
    subcommands = BackupVerifyCommand.class,
    mixinStandardHelpOptions = true)
public final class BackupCommand extends ConsoleCommand {
  private static final int PREPARE_SECONDS = 3_600;
  private static final long PROGRESS_FROM_BYTES = 16 * 1024 * 1024;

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

  @Option(
      names = "--skip-unavailable",
      description =
          "For hosts: leave out the groups that cannot be read. The backup names them and is marked as partial, and the exit code is 1.")
  private boolean skipUnavailable;

  private long received;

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
    Progress progress = new Progress(err());
    BackupReport backup;
    try {
      backup =
          toOutput
              ? download(console, streams().out(), progress)
              : downloadToFile(console, progress);
    } catch (StorageException e) {
      if (e.kind() != StorageException.Kind.CORRUPT) {
        throw e;
      }
      throw new ConsoleException(ExitCodes.UNHEALTHY, "the backup failed: " + e.getMessage(), e);
    }
    PrintWriter report = toOutput ? err() : out;
    if (json()) {
      print(backup.json().put("archive", file.toString()), report);
    } else {
      report.println(
          format(
              "wrote and verified %s: %s",
              toOutput ? "the backup" : "'" + file + "'", backup.text()));
    }
    return backup.isPartial() ? ExitCodes.UNHEALTHY : ExitCodes.OK;
  }

  private BackupReport downloadToFile(ConsoleClient console, Progress progress) throws IOException {
    try (BackupFile target = new BackupFile(file)) {
      BackupReport backup = download(console, target.out(), progress);
      target.publish(progress);
      return backup;
    }
  }

  /** Copies the archive while verifying it. */
  private BackupReport download(ConsoleClient console, OutputStream out, Progress progress)
      throws IOException {

    try {
      return isHost(console)
          ? BackupReport.of(
              new ClusterDownload(console, local, skipUnavailable, progress).writeTo(out))
          : BackupReport.of(downloadGroup(console, out, progress));
    } catch (IOException e) {
      throw new IOException(
          format("the backup cannot be written to '%s': %s", file, e.getMessage()), e);
    }
  }

  private static boolean isHost(ConsoleClient console) {
    try {
      return console.get("capabilities", Map.of()).getBoolean("host", false);
    } catch (ConsoleException e) {
      // A proxy may forward only the backup's route. A host refuses the request that follows.
      return false;
    }
  }

  private SnapshotManifest downloadGroup(ConsoleClient console, OutputStream out, Progress progress)
      throws IOException {
    received = 0;
    Tee.Listener copy =
        (chunk, offset, count) -> {
          out.write(chunk, offset, count);
          received += count;
          if (received >= PROGRESS_FROM_BYTES) {
            progress.update(() -> "received " + Words.bytes(received));
          }
        };
    try (HttpExchange response =
        console.backup(new JsonObject().put("local", local), Download.SILENCE_SECONDS)) {
      SnapshotManifest manifest =
          SnapshotArchive.verify(
              new Download(console, response.body(), copy), console.address() + "api/v1/backup");
      if (console.address().toString().endsWith("/groups/" + manifest.groupId() + "/")) {
        err()
            .println(
                "raftctl: warning: this is only one group, for 'raftctl groups restore': to back up the whole cluster, omit --group");
      }
      return manifest;
    }
  }
}
