package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.output.PlainText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Switches the read-only mode of a group, or of all groups of a host's cluster. */
@Command(
    name = "read-only",
    description = {
      "Turns the group's read-only mode on or off.",
      "On a host's console it switches all groups, unless --group names one.",
      "In read-only mode all members reject writes. The mode survives restarts; 'raftctl status' shows it."
    },
    mixinStandardHelpOptions = true)
public final class ReadOnlyCommand extends ActionCommand {
  @Parameters(paramLabel = "on|off", description = "The new mode.")
  private String mode;

  ReadOnlyCommand() {}

  @Override
  String action() {
    return "read-only";
  }

  @Override
  JsonObject parameters() {
    if (!mode.equals("on") && !mode.equals("off")) {
      throw usageError(format("the mode is '%s': use on or off", PlainText.text(mode)));
    }
    return new JsonObject().put("enabled", mode.equals("on"));
  }
}
