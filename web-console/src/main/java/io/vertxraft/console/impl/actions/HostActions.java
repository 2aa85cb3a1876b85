package io.vertxraft.console.impl.actions;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftException;
import io.vertxraft.RaftHost;
import io.vertxraft.console.ConsoleAction;
import io.vertxraft.console.impl.text.WrongParameter;
import io.vertxraft.impl.text.Words;
import io.vertxraft.spi.GroupIdentity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Evaluates the actions of a host's console. Confined to the console's context, except for {@link
 * #names} and {@link #list}.
 */
public final class HostActions {
  private final RaftHost host;
  private final ActionRuns runs;
  private final Runnable changed;
  private final Map<String, HostAction> actions = new LinkedHashMap<>();

  /**
   * Creates the actions.
   *
   * @param silentAfterMs the age of a contact after which a member is unreachable
   * @param changed called after each run, before its outcome is reported
   */
  public HostActions(
      Context context, RaftHost host, AuditLog audit, long silentAfterMs, Runnable changed) {
    this.host = host;
    this.runs = new ActionRuns(context, host.nodeId(), audit);
    this.changed = changed;
    new GroupActions(host, silentAfterMs).all().forEach(one -> actions.put(one.name(), one));
    new NodeActions(host).all().forEach(one -> actions.put(one.name(), one));
  }

  /** Adds the form for all groups of each action that has one; call before any other method. */
  public void addClusterActions(List<ConsoleAction> ofGroups) {
    for (ConsoleAction each : ofGroups) {
      if (each instanceof ClusterAction action) {
        actions.put(action.name(), HostAction.of(action));
      }
    }
  }

  /** Returns the action names. */
  public List<String> names() {
    return List.copyOf(actions.keySet());
  }

  /** Returns the actions as the {@code capabilities} endpoint lists them. */
  public JsonArray list() {
    return new JsonArray(actions.values().stream().map(HostAction::toJson).toList());
  }

  /** Runs one of the {@link #names}, or its dry run. Fails if the host has no status. */
  public Future<ActionRuns.Reply> perform(String name, ActionRuns.Call call) {
    return host.status().compose(status -> perform(actions.get(name), call, status));
  }

  private Future<ActionRuns.Reply> perform(
      HostAction action, ActionRuns.Call call, HostStatus status) {
    List<String> nodes = status.nodes().stream().map(NodeInfo::nodeId).toList();
    JsonObject parameters;
    try {
      parameters = ActionRuns.checked(action.name(), action.parameters(), call.parameters(), nodes);
    } catch (WrongParameter wrong) {
      return Future.succeededFuture(ActionRuns.Reply.of(wrong));
    }
    String groupId = parameters.getString("group");
    try {
      if (groupId != null) {
        GroupIdentity.requireId("group", groupId);
      }
    } catch (IllegalArgumentException e) {
      return Future.succeededFuture(
          ActionRuns.Reply.of(new WrongParameter("group", Words.plain(e.getMessage()))));
    }
    String target = groupId == null ? parameters.getString("node") : groupId;
    return runs.perform(
        new ActionRuns.Job(
            action.name(),
            "host",
            target == null ? action.name() : action.name() + " of " + target,
            groupId,
            call.with(parameters),
            () -> plan(action, parameters)));
  }

  private Future<ActionRuns.Plan> plan(HostAction action, JsonObject parameters) {
    return preview(action, parameters)
        .map(
            preview ->
                new ActionRuns.Plan(
                    preview,
                    List.of(action.basis().apply(preview)),
                    () -> action.run().apply(parameters).andThen(done -> changed.run())));
  }

  private static Future<ActionRuns.Preview> preview(HostAction action, JsonObject parameters) {
    return Future.succeededFuture(parameters)
        .compose(action.preview())
        .recover(
            cause ->
                cause instanceof IllegalArgumentException || cause instanceof RaftException.Rejected
                    ? Future.succeededFuture(HostAction.refuse(cause.getMessage()))
                    : Future.failedFuture(cause));
  }

  /** Returns the current reply of a run. */
  public ActionRuns.Reply run(String id) {
    return runs.run(id);
  }
}
