package io.vertxraft.cli.impl.cluster;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.cli.impl.output.StatusText;
import io.vertxraft.cli.impl.output.Table;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Checks the quorum without some members. */
@Command(
    name = "what-if",
    description = {
      "Checks whether the group would keep its quorum without some members.",
      "Members that are down now count as down. Exit code: 0 if it would, otherwise 3."
    },
    mixinStandardHelpOptions = true)
public final class WhatIfCommand extends ConsoleCommand {
  /** An unset variable in a script must not yield "safe" for another member, or for none. */
  static final String EMPTY_ID = "a member id is empty: name the members to stop";

  @Option(
      names = "--down",
      split = "[,\\s]+",
      splitSynopsisLabel = ",",
      paramLabel = "ID",
      description = "Members assumed down; comma-separated or repeated (default: none).")
  private List<String> down = List.of();

  WhatIfCommand() {}

  @Override
  int execute(ConsoleClient console, PrintWriter out) {
    if (down.stream().anyMatch(String::isBlank)) {
      throw usageError(EMPTY_ID);
    }
    JsonObject answer =
        console.get("what-if", down.isEmpty() ? Map.of() : Map.of("down", String.join(",", down)));
    if (json()) {
      print(answer, out);
    } else {
      out.println(text(answer));
      Table table = new Table("CONFIGURATION", "VOTERS", "UP", ">REQUIRED", "QUORUM", ">TOLERATES");
      for (JsonObject half : StatusText.objects(answer.getJsonArray("configurations"))) {
        long tolerance = half.getLong("faultTolerance", -1L);
        table.row(
            half.getString("name"),
            ids(half.getJsonArray("voters")),
            ids(half.getJsonArray("up")),
            half.getLong("majority"),
            half.getBoolean("hasMajority", false) ? "yes" : "no",
            tolerance < 0 ? null : tolerance);
      }
      if (!table.isEmpty()) {
        out.println();
        table.lines().forEach(out::println);
      }
    }
    return isSafe(answer) ? ExitCodes.OK : ExitCodes.NO_LEADER;
  }

  static boolean isSafe(JsonObject answer) {
    return answer.getBoolean("safe", false);
  }

  static String text(JsonObject answer) {
    return PlainText.text(answer.getString("text"));
  }

  private static String ids(JsonArray ids) {
    return ids == null ? "-" : String.join(",", ids.stream().map(String::valueOf).toList());
  }
}
