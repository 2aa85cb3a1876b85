package io.vertxraft.app.impl.member;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.console.ActionCall;
import io.vertxraft.console.ActionEffect;
import io.vertxraft.console.ActionParameter;
import io.vertxraft.console.impl.actions.ClusterAction;
import java.util.List;
import java.util.Set;

/** A {@link MaintenanceStep} in the console and in {@code raftctl}. */
record MaintenanceAction(AppMember member, MaintenanceStep step) implements ClusterAction {
  private static final String FORCE = "force";

  @Override
  public String name() {
    return step.words().action();
  }

  @Override
  public String title() {
    return step.words().title();
  }

  @Override
  public String description() {
    return step.words().description();
  }

  @Override
  public List<ActionParameter> parameters() {
    return List.of(
        new ActionParameter(
            FORCE,
            "Force",
            ActionParameter.Type.FLAG,
            false,
            List.of(),
            false,
            "also if a member is down, and so cannot report its release"));
  }

  @Override
  public Future<ActionEffect> effect(ActionCall call) {
    Future<Long> counted =
        member
            .check(step, call.parameters().getBoolean(FORCE))
            .compose(checked -> member.count(step, call.node()));
    return preview(call, counted.map(count -> step.effect("the group", count)), description());
  }

  /** Returns the counted effect of an action, or its description as refused if the count is. */
  static Future<ActionEffect> preview(ActionCall call, Future<String> counted, String description) {
    return counted
        .map(text -> effect(call, text))
        .recover(
            cause ->
                cause instanceof Rejected
                    ? Future.succeededFuture(effect(call, description).refused(cause.getMessage()))
                    : Future.failedFuture(cause));
  }

  private static ActionEffect effect(ActionCall call, String text) {
    return ActionEffect.of(call.view(), text, Set.of(), null);
  }

  @Override
  public Future<String> effectOnAll(JsonObject parameters) {
    return member
        .check(step, parameters.getBoolean(FORCE))
        .compose(checked -> member.countInAllGroups(step))
        .map(count -> step.effect("every group", count));
  }

  @Override
  public Future<Report> report(ActionCall call) {
    return member.run(step, call.node(), call.parameters().getBoolean(FORCE)).map(step::outcome);
  }

  @Override
  public Future<Report> reportOnAll(JsonObject parameters) {
    return member.runInAllGroups(step, parameters.getBoolean(FORCE)).map(step::outcome);
  }
}
