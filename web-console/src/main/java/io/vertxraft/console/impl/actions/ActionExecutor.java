package io.vertxraft.console.impl.actions;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftNode;
import io.vertxraft.console.ActionCall;
import io.vertxraft.console.ActionEffect;
import io.vertxraft.console.ClusterView;
import io.vertxraft.console.ConsoleAction;
import io.vertxraft.console.MemberReport;
import io.vertxraft.console.impl.cluster.ClusterFrame;
import io.vertxraft.console.impl.text.WrongParameter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Evaluates the actions of one group. Confined to the console's context, except for {@link #find},
 * {@link #names} and {@link #list}.
 */
public final class ActionExecutor {
  private final RaftNode node;
  private final AuditLog audit;
  private final Map<String, ConsoleAction> actions = new LinkedHashMap<>();

  private final ActionRuns runs;

  public ActionExecutor(
      Context context, RaftNode node, List<ConsoleAction> actions, AuditLog audit) {
    this.runs = new ActionRuns(context, node.nodeId(), audit);
    this.node = node;
    this.audit = audit;
    actions.forEach(action -> this.actions.put(action.name(), action));
  }

  /** Returns the action with this name, or null. Thread-safe. */
  public ConsoleAction find(String name) {
    return actions.get(name);
  }

  /** Returns the action names. Thread-safe. */
  public List<String> names() {
    return List.copyOf(actions.keySet());
  }

  /** Returns the actions as the {@code capabilities} endpoint lists them. Thread-safe. */
  public JsonArray list() {
    JsonArray list = new JsonArray();
    for (ConsoleAction action : actions.values()) {
      JsonArray parameters = new JsonArray();
      action.parameters().forEach(p -> parameters.add(p.toJson()));
      list.add(
          new JsonObject()
              .put("name", action.name())
              .put("kind", action.kind())
              .put("title", action.title())
              .put("description", action.description())
              .put("changes", action.changes())
              .put("parameters", parameters));
    }
    return list;
  }

  /** Audits a request that the authorizer denied. */
  public void denied(String action, String who, String why, ClusterFrame frame) {
    audit.add(
        frame.groupId(),
        node.nodeId(),
        new AuditLog.Entry(who, action, new JsonObject(), "", "DENIED", why, 0));
  }

  /** Runs the action, or its dry run. The future never fails. */
  public Future<ActionRuns.Reply> perform(
      ConsoleAction action, ActionRuns.Call asked, ClusterFrame frame) {
    JsonObject parameters;
    try {
      parameters =
          ActionRuns.checked(
              action.name(), action.parameters(), asked.parameters(), members(frame.view()));
    } catch (WrongParameter wrong) {
      return Future.succeededFuture(ActionRuns.Reply.of(wrong));
    }
    return leaderId(frame)
        .map(leaderId -> new ActionCall(node, frame.view(), leaderId, parameters, asked.who()))
        .compose(
            call ->
                runs.perform(
                    new ActionRuns.Job(
                        action.name(),
                        action.kind(),
                        action.name(),
                        frame.groupId(),
                        asked.with(parameters),
                        () -> plan(action, call, asked.dryRun()).map(plan -> bind(action, plan)))));
  }

  private static List<String> members(ClusterView view) {
    return view.members().stream().map(MemberReport::nodeId).toList();
  }

  /** Prefers the node's current leader to that of the frame, which may have waited for a peer. */
  private Future<String> leaderId(ClusterFrame frame) {
    return node.status()
        .transform(
            status -> {
              String known = status.succeeded() ? status.result().getLeaderId() : null;
              return Future.succeededFuture(known == null ? frame.explanation().leaderId() : known);
            });
  }

  private static Future<ToolkitAction.Plan> plan(
      ConsoleAction action, ActionCall call, boolean dryRun) {
    return action instanceof ToolkitAction own
        ? own.plan(call)
        : (dryRun ? action.dryRun(call) : action.effect(call))
            .map(effect -> new ToolkitAction.Plan(effect, "", call));
  }

  private static ActionRuns.Plan bind(ConsoleAction action, ToolkitAction.Plan plan) {
    ActionEffect effect = plan.effect();
    return new ActionRuns.Plan(
        new ActionRuns.Preview(effect.text(), effect.refusal(), effect.leaderId(), effect.toJson()),
        List.of(
            plan.basis(),
            members(plan.call().view()).stream().sorted().toList(),
            effect.majorityAfter(),
            effect.toleratesBefore(),
            effect.toleratesAfter()),
        () -> ReportingAction.run(action, plan.call()));
  }

  /** Returns the current reply of a run. Only the latest run of each action is kept. */
  public ActionRuns.Reply run(String id) {
    return runs.run(id);
  }
}
