package io.vertxraft.cli.impl.storage;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.leveldb.SnapshotArchive;
import io.vertxraft.spi.GroupIdentity;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;

/** Imports a backup, and requires a new cluster id. */
@Command(
    name = "restore",
    description = {
      "Initializes an empty directory from a backup, as a member of a new group.",
      "Run it for each member with the same FILE, cluster, group and members. Then start them with"
          + " --bootstrap never. The cluster id must differ from the backup's, so that the old group,"
          + " which may keep running, cannot interfere."
    })
public final class RestoreCommand extends SnapshotImportCommand {
  RestoreCommand() {}

  @Override
  void check(Path file, GroupIdentity owner) throws IOException {
    if (SnapshotArchive.verify(file).clusterId().equals(owner.clusterId())) {
      throw new IllegalArgumentException(
          format(
              "--cluster-id '%s' is that of the backup, so members of the old group could connect: choose a new one",
              owner.clusterId()));
    }
  }
}
