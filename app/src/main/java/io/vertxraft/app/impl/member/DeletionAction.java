package io.vertxraft.app.impl.member;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.console.ActionCall;
import io.vertxraft.console.ActionEffect;
import io.vertxraft.console.ActionParameter;
import io.vertxraft.console.impl.actions.ClusterAction;
import java.util.List;
import java.util.Set;

/** The {@link Deletion} in the console and in {@code raftctl}. */
record DeletionAction(AppMember member, String discarded) implements ClusterAction {
  private static final String FORCE = "force";

  @Override
  public String name() {
    return "delete-discarded";
  }

  @Override
  public String title() {
    return "Delete discarded values";
  }

  @Override
  public String description() {
    return "Deletes the stored values that this release discards. A rollback then finds them unset.";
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
    ActionEffect effect = ActionEffect.of(call.view(), does("the group"), Set.of(), null);
    return member
        .checkDeletion(call.parameters().getBoolean(FORCE))
        .map(effect)
        .recover(
            cause ->
                cause instanceof Rejected
                    ? Future.succeededFuture(effect.refused(cause.getMessage()))
                    : Future.failedFuture(cause));
  }

  @Override
  public Future<String> effectOnAll(JsonObject parameters) {
    return member.checkDeletion(parameters.getBoolean(FORCE)).map(does("every group"));
  }

  private String does(String subject) {
    return format("%s deletes its values of %s, which cannot be undone", subject, discarded);
  }

  @Override
  public Future<String> run(ActionCall call) {
    return member
        .deleteDiscarded(call.node(), call.parameters().getBoolean(FORCE))
        .map(DeletionAction::outcome);
  }

  @Override
  public Future<String> runOnAll(JsonObject parameters) {
    return member.deleteInAllGroups(parameters.getBoolean(FORCE)).map(DeletionAction::outcome);
  }

  private static String outcome(long kept) {
    return kept == 0
        ? "the discarded values are deleted"
        : format(
            "%d discarded values are kept, and all others are deleted. A renamed map stays whole. A"
                + " value stays if its replacement is unset, because the backfill has missed it or it"
                + " is outdated. Correct the missed rows, and then discard without a replacement. Do"
                + " not run that backfill again: it would copy the deleted values. A value also stays"
                + " if its row exceeds commandBytesMax: raise that option",
            kept);
  }
}
