package io.vertxraft.cli.impl.cluster;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Creates a group, or a cluster of hosts. */
@Command(
    name = "bootstrap",
    description = {
      "Creates a new group, or a new cluster of hosts, like a file named bootstrap in --data.",
      "All initial members must be running and empty. If the group exists, nothing changes.",
      "Run it once, and not at every start: it cannot tell a first start from the loss of all disks."
    },
    mixinStandardHelpOptions = true)
public final class BootstrapCommand extends ActionCommand {
  @Option(
      names = "--without",
      paramLabel = "ID",
      split = ",",
      description = "For a cluster of hosts: empty nodes that are down, and join when they start.")
  private List<String> without = new ArrayList<>();

  BootstrapCommand() {}

  @Override
  String action() {
    return "bootstrap";
  }

  @Override
  JsonObject parameters() {
    return without.isEmpty()
        ? new JsonObject()
        : JsonObject.of("without", String.join(",", without));
  }
}
