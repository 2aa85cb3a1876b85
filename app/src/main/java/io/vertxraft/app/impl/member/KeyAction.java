package io.vertxraft.app.impl.member;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.impl.model.OperatorCalls;
import io.vertxraft.console.ActionCall;
import io.vertxraft.console.ActionEffect;
import io.vertxraft.console.ActionParameter;
import io.vertxraft.console.impl.actions.ClusterAction;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Removes idempotency keys, or erases their replies, from the console and {@code raftctl}. */
record KeyAction(AppMember member, boolean isErasure) implements ClusterAction {
  private static final String SCOPE = "scope";
  private static final String AGE = "olderThanSeconds";

  @Override
  public String name() {
    return isErasure ? "erase-replies" : "remove-keys";
  }

  @Override
  public String title() {
    return isErasure ? "Erase stored replies" : "Remove idempotency keys";
  }

  @Override
  public String description() {
    return isErasure
        ? "Erases the replies of idempotency keys. A repeat is then refused, and has no effect."
        : "Removes idempotency keys to free the state. A repeat then takes effect again.";
  }

  @Override
  public List<ActionParameter> parameters() {
    return List.of(
        new ActionParameter(
            SCOPE,
            "Scope",
            ActionParameter.Type.TEXT,
            false,
            List.of(),
            null,
            "only the keys of this scope"),
        new ActionParameter(
            AGE,
            "Older than (seconds)",
            ActionParameter.Type.NUMBER,
            false,
            List.of(),
            null,
            "only the keys that were first used so long ago"));
  }

  @Override
  public Future<ActionEffect> effect(ActionCall call) {
    Future<String> counted = inGroup(call, true).map(keys -> effect("the group", keys));
    return MaintenanceAction.preview(call, counted, description());
  }

  private String effect(String subject, long keys) {
    return format(
        isErasure
            ? "%s erases the replies of %d idempotency keys, which cannot be undone"
            : "%s removes %d idempotency keys, so a repeat of their writes takes effect again",
        subject,
        keys);
  }

  /** A group that cannot count must not keep the others from the change. */
  @Override
  public Future<String> effectOnAll(JsonObject parameters) {
    return requestOf(parameters, true)
        .compose(
            valid ->
                inAllGroups(parameters, true)
                    .map(keys -> effect("the cluster", keys))
                    .otherwise(
                        cause ->
                            format(
                                "every group that accepts writes changes its keys, whose number is"
                                    + " unknown: %s",
                                cause.getMessage())));
  }

  @Override
  public Future<Report> report(ActionCall call) {
    return inGroup(call, false).map(this::outcome);
  }

  @Override
  public Future<Report> reportOnAll(JsonObject parameters) {
    return inAllGroups(parameters, false).map(this::outcome);
  }

  private Report outcome(long keys) {
    return new Report(
        format(
            isErasure
                ? "the replies of %d idempotency keys are erased"
                : "%d idempotency keys are removed",
            keys),
        JsonObject.of("keys", keys));
  }

  private Future<Long> inGroup(ActionCall call, boolean isCount) {
    return requestOf(call.parameters(), isCount)
        .compose(request -> member.clientOf(call.node()).compose(group -> run(group, request)));
  }

  private Future<Long> inAllGroups(JsonObject parameters, boolean isCount) {
    String noun = isCount ? "count" : isErasure ? "erasure" : "removal";
    return requestOf(parameters, isCount)
        .compose(request -> member.inAllGroups(noun, group -> run(group, request)));
  }

  private Future<JsonObject> requestOf(JsonObject parameters, boolean isCount) {
    String scope = parameters.getString(SCOPE);
    Long seconds = parameters.getLong(AGE);
    if (scope == null && seconds == null) {
      return refused("no keys are selected: give a scope or an age; the age 0 selects all keys");
    } else if (seconds != null && seconds < 0) {
      return refused(format("the age is %d seconds; expected at least 0", seconds));
    }
    return Future.succeededFuture(
        JsonObject.of("erase", isErasure, "count", isCount, "scope", scope)
            .put("olderThanMs", seconds == null ? 0 : TimeUnit.SECONDS.toMillis(seconds)));
  }

  private static <T> Future<T> refused(String why) {
    return Future.failedFuture(new Rejected(Rejected.Reason.INVALID_COMMAND, why, null));
  }

  private static Future<Long> run(AppClient group, JsonObject request) {
    return Future.future(done -> runBatch(group, request, 0, done));
  }

  private static void runBatch(AppClient group, JsonObject request, long keys, Promise<Long> done) {
    group
        .apply(new OperatorCalls.ChangeKeys(request))
        .onComplete(
            (JsonObject batch) -> {
              long sum = keys + batch.getLong("keys");
              if (batch.containsKey("next")) {
                runBatch(group, request.copy().mergeIn(batch), sum, done);
              } else {
                done.complete(sum);
              }
            },
            cause -> done.fail(explained(cause, request.getBoolean("count") ? 0 : keys)));
  }

  /** A rejection would claim that nothing has changed. */
  static Throwable explained(Throwable cause, long changed) {
    if (changed > 0) {
      return new IllegalStateException(
          format(
              "it has stopped after %d keys, so repeat it; the cause is: %s",
              changed, cause.getMessage()));
    } else if (cause instanceof Rejected rejected
        && rejected.reason() == Rejected.Reason.INVALID_COMMAND) {
      return new Rejected(
          Rejected.Reason.VERSION_UNSUPPORTED,
          "the leader has an earlier library: upgrade it, or transfer the leadership",
          null);
    }
    return cause instanceof CommandRefusedException
        ? new Rejected(Rejected.Reason.VERSION_UNSUPPORTED, cause.getMessage(), null)
        : cause;
  }
}
