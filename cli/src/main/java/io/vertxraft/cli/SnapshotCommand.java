package io.vertxraft.cli;

import io.vertxraft.cli.impl.cluster.SnapshotTakeCommand;
import io.vertxraft.cli.impl.storage.SnapshotExportCommand;
import io.vertxraft.cli.impl.storage.SnapshotImportCommand;
import io.vertxraft.cli.impl.storage.SnapshotListCommand;
import io.vertxraft.cli.impl.storage.SnapshotRowsCommand;
import io.vertxraft.cli.impl.storage.SnapshotVerifyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The snapshot commands. */
@Command(
    name = "snapshot",
    description = {
      "Takes, lists, verifies, prints, exports and imports snapshots.",
      "'take' contacts a running member through its console. The other commands work on the",
      "storage directory of a stopped member. A running member locks its directory: stop it",
      "first, or work on a copy."
    },
    subcommands = {
      SnapshotTakeCommand.class,
      SnapshotListCommand.class,
      SnapshotVerifyCommand.class,
      SnapshotRowsCommand.class,
      SnapshotExportCommand.class,
      SnapshotImportCommand.class
    },
    mixinStandardHelpOptions = true)
final class SnapshotCommand implements Runnable {
  @Spec private CommandSpec spec;

  SnapshotCommand() {}

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "a subcommand is missing: use take, list, verify, rows, export or import");
  }
}
