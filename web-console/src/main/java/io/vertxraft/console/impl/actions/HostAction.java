package io.vertxraft.console.impl.actions;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.console.ActionParameter;
import java.util.List;
import java.util.function.Function;

/**
 * An action on a host's groups or nodes.
 *
 * @param changes what it affects: group or node
 * @param preview predicts the effect from the parameters; a rejection or an {@link
 *     IllegalArgumentException} refuses the action
 * @param basis returns what a confirmation covers
 */
record HostAction(
    String name,
    String title,
    String description,
    String changes,
    List<ActionParameter> parameters,
    Function<JsonObject, Future<ActionRuns.Preview>> preview,
    Function<JsonObject, Future<ReportingAction.Report>> run,
    Function<ActionRuns.Preview, String> basis) {

  static HostAction of(ClusterAction action) {
    return new HostAction(
        action.name(),
        action.title(),
        action.description(),
        "node",
        action.parameters(),
        given -> action.effectOnAll(given).map(HostAction::allow),
        action::reportOnAll,
        preview -> action.description());
  }

  /** Creates an action whose confirmation covers the text of its effect. */
  HostAction(
      String name,
      String title,
      String description,
      String changes,
      List<ActionParameter> parameters,
      Function<JsonObject, Future<ActionRuns.Preview>> preview,
      Function<JsonObject, Future<ReportingAction.Report>> run) {
    this(name, title, description, changes, parameters, preview, run, ActionRuns.Preview::text);
  }

  static ActionRuns.Preview allow(String text) {
    return new ActionRuns.Preview(
        text, null, null, new JsonObject().put("text", text).putNull("refusal"));
  }

  static ActionRuns.Preview refuse(String why) {
    return new ActionRuns.Preview(
        why, why, null, new JsonObject().put("text", why).put("refusal", why));
  }

  static Future<ReportingAction.Report> done(Future<Void> call, String text) {
    return call.map(new ReportingAction.Report(text, null));
  }

  static ActionParameter optional(
      String name, String title, ActionParameter.Type type, String description) {
    return new ActionParameter(name, title, type, false, List.of(), null, description);
  }

  JsonObject toJson() {
    return new JsonObject()
        .put("name", name)
        .put("kind", "host")
        .put("title", title)
        .put("description", description)
        .put("changes", changes)
        .put(
            "parameters", new JsonArray(parameters.stream().map(ActionParameter::toJson).toList()));
  }
}
