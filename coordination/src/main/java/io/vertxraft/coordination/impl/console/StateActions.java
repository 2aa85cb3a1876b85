package io.vertxraft.coordination.impl.console;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.console.ActionCall;
import io.vertxraft.console.ActionEffect;
import io.vertxraft.console.ActionParameter;
import io.vertxraft.console.ConsoleAction;
import io.vertxraft.console.impl.actions.ToolkitAction;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.impl.client.Administration;
import io.vertxraft.coordination.impl.codec.Limits;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Views;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** What an operator can change in the coordination state. */
final class StateActions {
  record Action(
      String name,
      String title,
      String description,
      List<ActionParameter> parameters,
      Function<ActionCall, Future<ActionEffect>> preview,
      Function<ActionCall, Future<String>> body)
      implements ConsoleAction {
    @Override
    public Future<ActionEffect> effect(ActionCall call) {
      return preview.apply(call);
    }

    @Override
    public Future<String> run(ActionCall call) {
      return body.apply(call);
    }
  }

  static final ActionParameter NAME =
      parameter(
          "name", "Name", ActionParameter.Type.TEXT, true, "The name that the application uses.");

  static final ActionParameter CLUSTER =
      new ActionParameter(
          "cluster",
          "Cluster",
          ActionParameter.Type.TEXT,
          false,
          List.of(),
          CoordinationOptions.DEFAULT_CLUSTER_NAME,
          "The application's clusterName.");
  private static final ActionParameter KIND =
      new ActionParameter(
          "kind",
          "Kind",
          ActionParameter.Type.CHOICE,
          false,
          Stream.of(LockKind.values()).map(LockKind::word).toList(),
          LockKind.LOCK.word(),
          "A lock, an election or a singleton.");

  static final ConsoleAction RELEASE =
      new Release(
          "release",
          "Release",
          "Asks the holder to release it. A holder that does not answer loses it with its session.",
          List.of(NAME, KIND, CLUSTER));

  /** Its confirmation covers the holder's token, but not the number of waiters. */
  private record Release(
      String name, String title, String description, List<ActionParameter> parameters)
      implements ToolkitAction {
    @Override
    public String kind() {
      return "app";
    }

    @Override
    public Future<Plan> plan(ActionCall call) {
      return release(call, true)
          .map(Administration.Released::holder)
          .map(
              holder ->
                  new Plan(
                      previewRelease(call, holder),
                      holder == null ? "" : holder.nodeId() + " " + holder.token(),
                      call));
    }

    @Override
    public Future<ActionEffect> effect(ActionCall call) {
      return plan(call).map(Plan::effect);
    }

    @Override
    public Future<String> run(ActionCall call) {
      return release(call, false).map(done -> describeRelease(call, done));
    }
  }

  static final ConsoleAction LIMITS =
      new Action(
          "limits",
          "Change limits",
          "Changes the limits of the state. The heap of every voter must be about twice the size limit.",
          List.of(
              optionalNumber("stateBytesMax", "Size limit", "In bytes; unchanged if empty."),
              optionalNumber("waitersMax", "Waiter limit", "Per lock; unchanged if empty.")),
          call -> group(call).summary().map(totals -> previewLimits(call, totals.limits())),
          call ->
              group(call)
                  .setLimits(given(call, "stateBytesMax", 0), given(call, "waitersMax", 0))
                  .map(
                      limits ->
                          format(
                              "stateBytesMax is %d, and waitersMax is %d.",
                              limits.stateBytesMax(), limits.waitersMax())));

  static final ConsoleAction BUMP_REVISION =
      new Action(
          "bump-revision",
          "Raise revision",
          "Raises the revision above fencing tokens that another group has issued.",
          List.of(
              parameter(
                  "amount",
                  "Amount",
                  ActionParameter.Type.NUMBER,
                  true,
                  "At least the distance to the highest of those tokens.")),
          call -> group(call).summary().map(totals -> previewBump(call, totals.revision())),
          call ->
              group(call)
                  .bumpRevision(call.number("amount"))
                  .map(revision -> format("The revision is %d.", revision)));

  private StateActions() {}

  static Administration group(ActionCall call) {
    return new Administration(call.node());
  }

  static ActionEffect effect(ActionCall call, String does) {
    return ActionEffect.of(call.view(), does, List.of(), null);
  }

  static ActionParameter parameter(
      String name, String title, ActionParameter.Type type, boolean required, String help) {
    return new ActionParameter(name, title, type, required, List.of(), null, help);
  }

  private static ActionParameter optionalNumber(String name, String title, String description) {
    return parameter(name, title, ActionParameter.Type.NUMBER, false, description);
  }

  private static long given(ActionCall call, String name, long otherwise) {
    return call.parameters().getValue(name) == null ? otherwise : call.number(name);
  }

  private static Future<Administration.Released> release(ActionCall call, boolean dryRun) {
    LockKind kind = LockKind.valueOf(call.text("kind").toUpperCase(Locale.ROOT));
    return group(call).release(call.text("cluster"), kind, call.text("name"), dryRun);
  }

  private static String lock(ActionCall call) {
    return format("%s '%s'", call.text("kind"), call.text("name"));
  }

  private static ActionEffect previewRelease(ActionCall call, Views.Holder holder) {
    if (holder == null) {
      return effect(call, "releases " + lock(call))
          .refused(
              format(
                  "%s of cluster '%s' is not held: check the name, the kind and the cluster",
                  lock(call), call.text("cluster")));
    }
    return effect(
        call,
        holder.nodeId() == null
            ? format("ends the lock delay of %s; %d waiting", lock(call), holder.waiting())
            : format(
                "asks %s to release %s (token %d); %d waiting",
                holder.nodeName(), lock(call), holder.token(), holder.waiting()));
  }

  private static String describeRelease(ActionCall call, Administration.Released done) {
    return switch (done.status()) {
      case OK -> format("Ended the lock delay of %s.", lock(call));
      case REVOKING ->
          format(
              "Asked %s to release %s. If it does not answer, it loses it when its session expires.",
              done.holder().nodeName(), lock(call));
      default -> format("The holder of %s has released it meanwhile.", lock(call));
    };
  }

  private static ActionEffect previewLimits(ActionCall call, Limits now) {
    long bytes = given(call, "stateBytesMax", now.stateBytesMax());
    long waiters = given(call, "waitersMax", now.waitersMax());
    ActionEffect effect =
        effect(
            call,
            format(
                "sets stateBytesMax %d → %d and waitersMax %d → %d",
                now.stateBytesMax(), bytes, now.waitersMax(), waiters));
    return Math.min(bytes, waiters) > 0
        ? effect
        : effect.refused(format("a limit is %d: give a positive number", Math.min(bytes, waiters)));
  }

  private static ActionEffect previewBump(ActionCall call, long revision) {
    long amount = call.number("amount");
    ActionEffect effect =
        effect(call, format("raises the revision from %d by %d", revision, amount));
    return amount > 0
        ? effect
        : effect.refused(format("the amount is %d: give a positive number", amount));
  }
}
