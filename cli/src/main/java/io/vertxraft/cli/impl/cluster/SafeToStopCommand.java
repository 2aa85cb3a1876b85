package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.http.ConsoleException;
import io.vertxraft.cli.impl.output.Progress;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks, for scripts, whether members can be stopped now. */
@Command(
    name = "safe-to-stop",
    description = {
      "Checks whether members can be stopped now without losing the quorum.",
      "On a host, it checks all groups of these nodes unless --group names one.",
      "Exit code: 0 if it is safe, 3 if it is not or the member cannot tell."
    },
    mixinStandardHelpOptions = true)
public final class SafeToStopCommand extends ConsoleCommand {
  private static final long POLL_MS = 500;

  @Parameters(
      arity = "0..*",
      split = "[,\\s]+",
      splitSynopsisLabel = ",",
      paramLabel = "ID",
      description = "The members to stop together (default: the member at the only --url).")
  private List<String> members = List.of();

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      defaultValue = "0",
      description = "Check again until it is safe, for at most this long (default: check once).")
  private long waitSeconds;

  SafeToStopCommand() {}

  @Override
  int execute(ConsoleClient console, PrintWriter out) {
    if (waitSeconds < 0) {
      throw usageError(format("--wait is %d: use 0 or more seconds", waitSeconds));
    }
    if (members.stream().anyMatch(String::isBlank)) {
      throw usageError(WhatIfCommand.EMPTY_ID);
    }
    if (members.isEmpty() && console.hasSeveralEndpoints()) {
      throw usageError("the member is missing: with several endpoints, name the member to stop");
    }
    JsonObject answer = await(console, members, waitSeconds, new Progress(err()));
    if (json()) {
      print(answer, out);
    } else {
      out.println(WhatIfCommand.text(answer));
    }
    return WhatIfCommand.isSafe(answer) ? ExitCodes.OK : ExitCodes.NO_LEADER;
  }

  /** Checks until the members are safe to stop or the time is up, and returns the last answer. */
  static JsonObject await(
      ConsoleClient console, List<String> members, long waitSeconds, Progress progress) {
    long beganNanos = System.nanoTime();
    while (true) {
      boolean isLast = ConsoleClient.secondsSince(beganNanos) >= waitSeconds;
      try {
        JsonObject answer = check(console, members);
        if (isLast || WhatIfCommand.isSafe(answer)) {
          return answer;
        }
        progress.update(() -> WhatIfCommand.text(answer));
      } catch (ConsoleException e) {
        if (isLast || !e.isRetriable()) {
          throw e;
        }
        progress.update(e::getMessage);
      }
      ConsoleClient.pause(POLL_MS);
      console.reselect(null);
    }
  }

  private static JsonObject check(ConsoleClient console, List<String> members) {
    String ids = String.join(",", members);
    try {
      return console.get("safe-to-stop", ids.isEmpty() ? Map.of() : Map.of("nodes", ids), "safe");
    } catch (ConsoleException e) {
      if (e.exitCode() != ExitCodes.REFUSED) {
        throw e;
      }
      // During a rolling upgrade, the console may be one that has only what-if.
      String down = ids.isEmpty() ? console.get("capabilities", Map.of()).getString("nodeId") : ids;
      return console.get("what-if", Map.of("down", String.valueOf(down)));
    }
  }
}
