package io.vertxraft.cli.impl.cluster;

import io.vertx.core.json.JsonObject;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Transfers leadership. */
@Command(
    name = "transfer",
    description = {
      "Transfers leadership to another member.",
      "Any member forwards the request to the leader."
    },
    mixinStandardHelpOptions = true)
public final class TransferCommand extends ActionCommand {
  @Option(
      names = "--to",
      paramLabel = "ID",
      description = "Target node (default: highest priority, then most up-to-date log).")
  private String target;

  TransferCommand() {}

  @Override
  String action() {
    return target == null ? "step-down" : "transfer";
  }

  @Override
  JsonObject parameters() {
    return target == null ? new JsonObject() : new JsonObject().put("target", target);
  }
}
