package io.vertxraft.console.impl.actions;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.console.ActionCall;
import io.vertxraft.console.ConsoleAction;

/** An action whose reply has structured data besides its sentence. */
public interface ReportingAction extends ToolkitAction {
  /**
   * The outcome of a successful run.
   *
   * @param result the reply's field {@code result}, or null
   */
  record Report(String text, JsonObject result) {}

  /** Runs the action; fails as {@link #run} does. */
  Future<Report> report(ActionCall call);

  @Override
  default Future<String> run(ActionCall call) {
    return report(call).map(Report::text);
  }

  /** Runs any action. */
  static Future<Report> run(ConsoleAction action, ActionCall call) {
    return action instanceof ReportingAction reporting
        ? reporting.report(call)
        : action.run(call).map(text -> new Report(text, null));
  }
}
