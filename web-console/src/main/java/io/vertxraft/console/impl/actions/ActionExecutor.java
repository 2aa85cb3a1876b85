package io.vertxraft.console.impl.actions;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftNode;
import io.vertxraft.console.ActionCall;
import io.vertxraft.console.ActionEffect;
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

  /**
   * An authorized request.
   *
   * @param waitMs after this time the reply is 202 while the action continues; 0 waits for its end
   */
  public record Request(
      ConsoleAction action,
      JsonObject parameters,
      String who,
      boolean dryRun,
      long waitMs,
      ClusterFrame frame) {}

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
  public Future<ActionRuns.Reply> perform(Request asked) {
    List<String> members =
        asked.frame().view().members().stream().map(MemberReport::nodeId).toList();
    JsonObject parameters;
    try {
      parameters =
          ActionRuns.checked(
              asked.action().name(), asked.action().parameters(), asked.parameters(), members);
    } catch (WrongParameter wrong) {
      return Future.succeededFuture(ActionRuns.Reply.of(wrong));
    }
    return leaderId(asked.frame()).compose(leaderId -> perform(asked, parameters, leaderId));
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

  private Future<ActionRuns.Reply> perform(Request asked, JsonObject parameters, String leaderId) {
    ConsoleAction action = asked.action();
    ActionCall call = new ActionCall(node, asked.frame().view(), leaderId, parameters, asked.who());
    return runs.perform(
        new ActionRuns.Job(
            action.name(),
            action.kind(),
            action.name(),
            asked.frame().groupId(),
            new ActionRuns.Call(parameters, asked.who(), asked.dryRun(), asked.waitMs()),
            () ->
                (asked.dryRun() ? action.dryRun(call) : action.effect(call))
                    .map(ActionExecutor::preview),
            () -> ReportingAction.run(action, call)));
  }

  private static ActionRuns.Preview preview(ActionEffect effect) {
    return new ActionRuns.Preview(
        effect.text(), effect.refusal(), effect.leaderId(), effect.toJson());
  }

  /** Returns the current reply of a run. Only the latest run of each action is kept. */
  public ActionRuns.Reply run(String id) {
    return runs.run(id);
  }
}
