package io.vertxraft.cli.impl.cluster;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConsoleClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Deletes the values that an application discards, in a group or in all groups of a cluster. */
@Command(
    name = "delete-discarded",
    description = {
      "Deletes the stored values that the application's release discards. This cannot be undone.",
      "Every member must run that release. On a host's console it covers all groups, unless --group names one.",
      "Repeating the command continues an interrupted deletion. It exits with 1 if it has kept values."
    },
    mixinStandardHelpOptions = true)
public final class DeleteDiscardedCommand extends ActionCommand {
  @Option(
      names = "--force",
      description = "Also if a member is down, and so cannot report its release.")
  private boolean force;

  DeleteDiscardedCommand() {}

  @Override
  String action() {
    return "delete-discarded";
  }

  @Override
  JsonObject parameters() {
    return JsonObject.of("force", force);
  }

  @Override
  int exitCodeDone(JsonObject answer) {
    return answer.getJsonObject("result", new JsonObject()).getLong("kept", 0L) == 0
        ? ExitCodes.OK
        : ExitCodes.UNHEALTHY;
  }

  /** The leader reports its progress as a notice. */
  @Override
  String progress(ConsoleClient console) {
    return console.peek("state").getJsonArray("warnings", new JsonArray()).stream()
        .map(warning -> ((JsonObject) warning).getString("text"))
        .filter(text -> text.endsWith("% of the rows are done"))
        .findFirst()
        .orElse(null);
  }
}
