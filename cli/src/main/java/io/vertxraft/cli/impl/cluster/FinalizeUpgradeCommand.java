package io.vertxraft.cli.impl.cluster;

import io.vertx.core.json.JsonObject;
import picocli.CommandLine.Command;

/** Finalizes the upgrade of a group, or of all groups of a host's cluster. */
@Command(
    name = "finalize-upgrade",
    description = {
      "Switches to the newest format version, after which earlier releases cannot run.",
      "Every member must be upgraded and running. On a host's console it covers all groups, unless --group names one."
    },
    mixinStandardHelpOptions = true)
public final class FinalizeUpgradeCommand extends ActionCommand {
  FinalizeUpgradeCommand() {}

  @Override
  String action() {
    return "finalize-upgrade";
  }

  @Override
  JsonObject parameters() {
    return new JsonObject();
  }
}
