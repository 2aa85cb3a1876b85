package io.vertxraft.cli.impl.cluster;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.cli.impl.output.StatusText;
import io.vertxraft.cli.impl.output.Timestamps;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

/** Prints the report of the latest outage. */
@Command(
    name = "why",
    description = {
      "Prints the report of the last outage: time, cause and new leader.",
      "Exit code: 3 if the outage is ongoing, otherwise 0."
    },
    mixinStandardHelpOptions = true)
public final class WhyCommand extends ConsoleCommand {
  WhyCommand() {}

  @Override
  int execute(ConsoleClient console, PrintWriter out) {
    JsonObject answer = console.get("outages", Map.of("limit", "1"));
    List<JsonObject> outages = StatusText.objects(answer.getJsonArray("outages"));
    if (json()) {
      print(answer, out);
    } else if (outages.isEmpty()) {
      out.println("No outage is known.");
    } else {
      JsonObject last = outages.get(0);
      out.println(
          Timestamps.moment(last.getLong("fromMs", 0L))
              + ": "
              + PlainText.text(last.getString("text", last.getString("headline"))));
    }
    return OutagesCommand.exitCode(outages);
  }
}
