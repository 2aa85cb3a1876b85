package io.vertxraft.cli.impl.output;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;

/** Formats the report of a drain, decommission, rebalance or repair. */
public final class OperationText {
  private OperationText() {}

  /** Returns the name of the operation in a report, such as {@code the drain of n2}. */
  public static String subject(JsonObject report) {
    String kind = PlainText.name(report.getString("kind"));
    if ("*".equals(report.getString("nodeId"))) {
      return "the addition of missing replicas";
    }
    return kind.equals("rebalance")
        ? "the rebalance"
        : format("the %s of %s", kind, report.getString("nodeId"));
  }

  /** Returns a report's progress, and why it is paused or else its first problem. */
  public static String state(JsonObject report) {
    int done = report.getInteger("done");
    String figures =
        format(
            "%d of %d %s done",
            done,
            done + report.getInteger("remaining"),
            report.getString("kind").equals("DRAIN") ? "transfers" : "moves");
    if (report.getString("pauseReason") != null) {
      return format("paused with %s: %s", figures, report.getString("pauseReason"));
    }
    if (report.getBoolean("finished") && report.getString("shortfall") != null) {
      return "incomplete; " + report.getString("shortfall");
    }
    return StatusText.objects(report.getJsonArray("steps")).stream()
        .filter(step -> step.getString("problem") != null)
        .findFirst()
        .map(
            step ->
                format("%s; %s: %s", figures, step.getString("groupId"), step.getString("problem")))
        .orElse(figures);
  }
}
