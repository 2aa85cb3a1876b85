package io.vertxraft.cli.impl.cluster;

import io.vertx.core.json.JsonObject;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lets a new or changed expiry remove rows, in a group or in all groups of a cluster. */
@Command(
    name = "confirm-expiry",
    description = {
      "Lets a new or changed expiry remove the overdue rows. This cannot be undone; --dry-run counts them.",
      "Every member must run that release. On a host's console it covers all groups, unless --group names one."
    },
    mixinStandardHelpOptions = true)
public final class ConfirmExpiryCommand extends ActionCommand {
  @Option(
      names = "--force",
      description = "Also if a member is down, and so cannot report its release.")
  private boolean force;

  ConfirmExpiryCommand() {}

  @Override
  String action() {
    return "confirm-expiry";
  }

  @Override
  JsonObject parameters() {
    return JsonObject.of("force", force);
  }
}
