package io.vertxraft.cli;

import io.vertxraft.cli.impl.certs.CertsCommand;
import io.vertxraft.cli.impl.cluster.BackupCommand;
import io.vertxraft.cli.impl.cluster.BootstrapCommand;
import io.vertxraft.cli.impl.cluster.BundleCommand;
import io.vertxraft.cli.impl.cluster.ConfirmExpiryCommand;
import io.vertxraft.cli.impl.cluster.CoordinationCommand;
import io.vertxraft.cli.impl.cluster.DeleteDiscardedCommand;
import io.vertxraft.cli.impl.cluster.ElectionCommand;
import io.vertxraft.cli.impl.cluster.EntriesCommand;
import io.vertxraft.cli.impl.cluster.ExplainCommand;
import io.vertxraft.cli.impl.cluster.FinalizeUpgradeCommand;
import io.vertxraft.cli.impl.cluster.GroupsCommand;
import io.vertxraft.cli.impl.cluster.KeysCommand;
import io.vertxraft.cli.impl.cluster.MembersCommand;
import io.vertxraft.cli.impl.cluster.NodesCommand;
import io.vertxraft.cli.impl.cluster.OutagesCommand;
import io.vertxraft.cli.impl.cluster.PurgeCommand;
import io.vertxraft.cli.impl.cluster.ReadOnlyCommand;
import io.vertxraft.cli.impl.cluster.ReplicasCommand;
import io.vertxraft.cli.impl.cluster.SafeToStopCommand;
import io.vertxraft.cli.impl.cluster.SettingsCommand;
import io.vertxraft.cli.impl.cluster.StateRowsCommand;
import io.vertxraft.cli.impl.cluster.StatusCommand;
import io.vertxraft.cli.impl.cluster.TableCommand;
import io.vertxraft.cli.impl.cluster.TransferCommand;
import io.vertxraft.cli.impl.cluster.WatchCommand;
import io.vertxraft.cli.impl.cluster.WhatIfCommand;
import io.vertxraft.cli.impl.cluster.WhyCommand;
import io.vertxraft.cli.impl.storage.RestoreCommand;
import io.vertxraft.cli.impl.storage.StorageCommand;
import java.util.List;
import picocli.CommandLine;

/** The subcommands of {@code raftctl}. The class of each is loaded only when it is asked for. */
final class Commands {
  /** The names, in the order of the help text. */
  static final List<String> NAMES =
      List.of(
          "status",
          "watch",
          "explain",
          "why",
          "outages",
          "groups",
          "nodes",
          "table",
          "rows",
          "coordination",
          "log",
          "what-if",
          "safe-to-stop",
          "bootstrap",
          "members",
          "transfer",
          "election",
          "read-only",
          "settings",
          "finalize-upgrade",
          "delete-discarded",
          "confirm-expiry",
          "remove-keys",
          "erase-replies",
          "purge",
          "backup",
          "restore",
          "snapshot",
          "replicas",
          "bundle",
          "storage",
          "certs",
          "completion",
          "help");

  private Commands() {}

  /** Returns whether this is the name of a command that does not need to know the others. */
  static boolean isSelfContained(String name) {
    return NAMES.contains(name) && !name.equals("completion") && !name.equals("help");
  }

  static Class<?> type(String name) {
    return switch (name) {
      case "status" -> StatusCommand.class;
      case "watch" -> WatchCommand.class;
      case "explain" -> ExplainCommand.class;
      case "why" -> WhyCommand.class;
      case "outages" -> OutagesCommand.class;
      case "groups" -> GroupsCommand.class;
      case "nodes" -> NodesCommand.class;
      case "table" -> TableCommand.class;
      case "rows" -> StateRowsCommand.class;
      case "coordination" -> CoordinationCommand.class;
      case "log" -> EntriesCommand.class;
      case "what-if" -> WhatIfCommand.class;
      case "safe-to-stop" -> SafeToStopCommand.class;
      case "bootstrap" -> BootstrapCommand.class;
      case "members" -> MembersCommand.class;
      case "transfer" -> TransferCommand.class;
      case "election" -> ElectionCommand.class;
      case "read-only" -> ReadOnlyCommand.class;
      case "settings" -> SettingsCommand.class;
      case "finalize-upgrade" -> FinalizeUpgradeCommand.class;
      case "delete-discarded" -> DeleteDiscardedCommand.class;
      case "confirm-expiry" -> ConfirmExpiryCommand.class;
      case "remove-keys" -> KeysCommand.Remove.class;
      case "erase-replies" -> KeysCommand.Erase.class;
      case "purge" -> PurgeCommand.class;
      case "backup" -> BackupCommand.class;
      case "restore" -> RestoreCommand.class;
      case "snapshot" -> SnapshotCommand.class;
      case "replicas" -> ReplicasCommand.class;
      case "bundle" -> BundleCommand.class;
      case "storage" -> StorageCommand.class;
      case "certs" -> CertsCommand.class;
      case "completion" -> CompletionCommand.class;
      case "help" -> CommandLine.HelpCommand.class;
      default -> throw new IllegalArgumentException("there is no command " + name);
    };
  }
}
