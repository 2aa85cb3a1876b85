package io.vertxraft.cli.impl.cluster;

import io.vertx.core.json.JsonObject;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Triggers an election. */
@Command(
    name = "election",
    description = {
      "Makes a member start an election now.",
      "To move a working leader, prefer 'raftctl transfer'."
    },
    mixinStandardHelpOptions = true)
public final class ElectionCommand extends ActionCommand {
  @Parameters(paramLabel = "ID", description = "The candidate.")
  private String member;

  ElectionCommand() {}

  @Override
  String action() {
    return "election";
  }

  @Override
  JsonObject parameters() {
    return new JsonObject().put("member", member);
  }

  @Override
  String preferredMember() {
    return member;
  }
}
