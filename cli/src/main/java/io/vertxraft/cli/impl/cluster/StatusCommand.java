package io.vertxraft.cli.impl.cluster;

import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.http.ConsoleException;
import io.vertxraft.cli.impl.output.StatusText;
import java.io.PrintWriter;
import java.util.Map;
import picocli.CommandLine.Command;

/** Shows the status of a group, or of a host's cluster. */
@Command(
    name = "status",
    description = {
      "Shows a running group's members, leader, replication lag and problems.",
      "On a host's console it shows the cluster's nodes and worst groups, unless --group names one.",
      "Exit code: 0 healthy, 1 degraded, 3 no leader."
    },
    mixinStandardHelpOptions = true)
public final class StatusCommand extends ConsoleCommand {
  StatusCommand() {}

  @Override
  int execute(ConsoleClient console, PrintWriter out) {
    try {
      return show(new StatusText(console.get("state", Map.of())), out);
    } catch (ConsoleException e) {
      if (!e.isGroupRouteOfHost()) {
        throw e;
      }
      return show(ClusterStatus.read(console, !json()), out);
    }
  }
}
