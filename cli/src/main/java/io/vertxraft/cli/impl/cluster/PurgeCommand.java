package io.vertxraft.cli.impl.cluster;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import picocli.CommandLine.Command;

/** Removes deleted data from the directories of a group's members, or of a cluster's nodes. */
@Command(
    name = "purge",
    description = {
      "Removes the data that was deleted so far from every member's directory. This cannot be undone.",
      "It also discards the earlier snapshots, the retained events and the cached replies of sessions.",
      "On a host's console it covers all groups, unless --group names one.",
      "It exits with 1, and names the members, unless all have finished."
    },
    mixinStandardHelpOptions = true)
public final class PurgeCommand extends ActionCommand {
  PurgeCommand() {}

  @Override
  String action() {
    return "purge";
  }

  @Override
  JsonObject parameters() {
    return new JsonObject();
  }

  @Override
  int exitCodeDone(JsonObject answer) {
    return answer.getJsonObject("result").getJsonObject("unfinished").isEmpty()
        ? ExitCodes.OK
        : ExitCodes.UNHEALTHY;
  }
}
