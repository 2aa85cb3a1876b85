package io.vertxraft.cli.impl.storage;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.output.FailureText;
import io.vertxraft.impl.backup.HostDirectory;
import io.vertxraft.leveldb.SnapshotInspector;
import io.vertxraft.leveldb.SnapshotInspector.Snapshot;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Writes a snapshot into one file. */
@Command(
    name = "export",
    description = {
      "Exports the newest snapshot, or the one at --index, as a zip file.",
      "Fails if the log has commands after the newest snapshot, unless --index is set.",
      "Verifies both the snapshot and the written file. Never overwrites a file.",
      "The file contains the group's state: protect it like the storage directory."
    },
    mixinStandardHelpOptions = true)
public final class SnapshotExportCommand extends SnapshotDirectoryCommand {
  @Parameters(index = "1", paramLabel = "FILE", description = "The zip file to write.")
  private Path archive;

  SnapshotExportCommand() {}

  @Override
  boolean standsForState() {
    return true;
  }

  @Override
  int print(SnapshotInspector storage, List<Snapshot> all, PrintWriter out) throws IOException {
    // A registry is never restored, but built from the restored groups.
    List<Snapshot> chosen =
        all.stream().filter(each -> !HostDirectory.isRegistry(each.groupId())).toList();
    List<String> groups = chosen.stream().map(Snapshot::groupId).distinct().toList();
    if (groups.size() > 1) {
      throw usageError("--group is missing: use one of " + groups);
    }
    if (chosen.isEmpty()) {
      throw usageError(
          format(
              "there are no snapshots in '%s'%s",
              storage.directory(),
              all.isEmpty() ? "" : " to export: the registry is never restored"));
    }
    Snapshot newest = chosen.get(0);
    if (newest.manifest() != null && !newest.manifest().hasState()) {
      throw usageError(
          format(
              "'%s' belongs to a witness, and has no state: export from a data member",
              storage.directory()));
    }
    export(storage, newest);
    out.println(
        json()
            ? json(newest)
                .put("archive", archive.toString())
                .put("archiveBytes", Files.size(archive))
                .encodePrettily()
            : format(
                "exported %s%n  to '%s', %d bytes", words(newest), archive, Files.size(archive)));
    return ExitCodes.OK;
  }

  private void export(SnapshotInspector storage, Snapshot snapshot) throws IOException {
    try {
      storage.export(snapshot, archive);
    } catch (IOException e) {
      throw new IOException(
          format("nothing was exported to '%s': %s", archive, FailureText.of(e)), e);
    }
  }
}
