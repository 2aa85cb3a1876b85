package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.http.ConsoleException;
import io.vertxraft.cli.impl.output.OperationText;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.cli.impl.output.Progress;
import io.vertxraft.cli.impl.output.StatusText;
import io.vertxraft.cli.impl.output.Table;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Option;

/** Base class of the commands that start a drain, a decommission or a rebalance and follow it. */
abstract class NodeOperationCommand extends HostActionCommand {
  private static final long POLL_MS = 250;

  /**
   * How long consoles may be unavailable, or know nothing of the operation, as during a restart.
   */
  private static final long GRACE_SECONDS = 30;

  /** A group whose leadership has just moved cannot be judged until its followers have answered. */
  private static final long SETTLE_SECONDS = 2;

  @Option(
      names = "--no-wait",
      description = "Return once the operation has started; 'raftctl nodes' shows its progress.")
  private boolean noWait;

  @Override
  final JsonObject follow(ConsoleClient console, JsonObject answer, Progress progress) {
    JsonObject report = answer.getJsonObject("result");
    if (noWait) {
      return answer;
    }
    if (!report.getBoolean("finished")) {
      progress.begin(answer.getString("text"));
    }
    long seenNanos = System.nanoTime();
    while (!report.getBoolean("finished")) {
      if (console.isOutOfTime()) {
        throw new ConsoleException(
            ExitCodes.UNREACHABLE,
            format(
                "%s has not finished within %d s and continues: follow it with 'raftctl nodes', or raise --timeout",
                PlainText.text(OperationText.subject(report)), console.timeoutSeconds()));
      }
      ConsoleClient.pause(POLL_MS);
      JsonObject newer = poll(console, report);
      if (newer != null) {
        report = newer;
        seenNanos = System.nanoTime();
        progress.update(() -> OperationText.state(newer));
      } else if (ConsoleClient.secondsSince(seenNanos) >= GRACE_SECONDS) {
        throw new ConsoleException(
            ExitCodes.UNREACHABLE,
            format(
                "no node has reported on %s for %d s: it was cancelled, or the node that runs it is down. Check 'raftctl nodes'",
                PlainText.text(OperationText.subject(report)), GRACE_SECONDS));
      }
    }
    String stopWarning =
        "DRAIN".equals(report.getString("kind"))
            ? stopWarning(console, report.getString("nodeId"))
            : null;
    String end =
        isIncomplete(report)
            ? format(" is incomplete: %s still leads the groups below", report.getString("nodeId"))
            : " has finished";
    return answer
        .put("result", report.put("stopWarning", stopWarning))
        .put(
            "text",
            OperationText.subject(report) + end + (stopWarning == null ? "" : ". " + stopWarning));
  }

  /** Returns why the drained node must not be stopped now, or null. */
  private static String stopWarning(ConsoleClient console, String nodeId) {
    try {
      JsonObject check =
          SafeToStopCommand.await(
              console,
              List.of(nodeId),
              SETTLE_SECONDS,
              new Progress(new PrintWriter(Writer.nullWriter())));
      return WhatIfCommand.isSafe(check) ? null : check.getString("text");
    } catch (ConsoleException e) {
      return "Whether it is safe to stop could not be checked: " + e.getMessage();
    }
  }

  /** Returns the operation's current report, or null. An unfinished one takes precedence. */
  private static JsonObject poll(ConsoleClient console, JsonObject started) {
    try {
      return StatusText.objects(console.get("nodes", Map.of()).getJsonArray("operations")).stream()
          .filter(one -> one.getString("kind").equals(started.getString("kind")))
          .filter(one -> one.getString("nodeId").equals(started.getString("nodeId")))
          .min(Comparator.comparing(one -> one.getBoolean("finished")))
          .orElse(null);
    } catch (ConsoleException e) {
      if (e.isRetriable()) {
        return null;
      }
      throw e;
    }
  }

  @Override
  final void printEffect(JsonObject effect, PrintWriter out) {
    int shown = printSteps(effect, out);
    if (effect.getInteger("remaining", 0) > shown) {
      out.println(format("... and %d more", effect.getInteger("remaining") - shown));
    }
  }

  /** A finished drain lists the groups that no other node can lead. */
  @Override
  final void printDone(JsonObject answer, PrintWriter out) {
    super.printDone(answer, out);
    if (isIncomplete(answer.getJsonObject("result"))) {
      printSteps(answer.getJsonObject("result"), out);
    }
  }

  @Override
  final int exitCodeDone(JsonObject answer) {
    return isIncomplete(answer.getJsonObject("result")) ? ExitCodes.UNHEALTHY : ExitCodes.OK;
  }

  private static boolean isIncomplete(JsonObject report) {
    return report.getBoolean("finished") && !report.getJsonArray("steps").isEmpty();
  }

  private static int printSteps(JsonObject report, PrintWriter out) {
    List<JsonObject> steps = StatusText.objects(report.getJsonArray("steps"));
    Table table = new Table("GROUP", "FROM", "TO", "PROBLEM");
    steps.forEach(
        step ->
            table.row(
                step.getString("groupId"),
                Objects.toString(step.getString("from"), "(new)"),
                step.getString("to"),
                step.getString("problem")));
    if (!table.isEmpty()) {
      table.lines().forEach(out::println);
    }
    return steps.size();
  }
}
