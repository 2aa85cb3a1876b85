package io.vertxraft.coordination.impl.console;

import static io.vertxraft.coordination.impl.console.StateActions.CLUSTER;
import static io.vertxraft.coordination.impl.console.StateActions.NAME;
import static io.vertxraft.coordination.impl.console.StateActions.effect;
import static io.vertxraft.coordination.impl.console.StateActions.group;
import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.Consistency;
import io.vertxraft.console.ActionCall;
import io.vertxraft.console.ActionEffect;
import io.vertxraft.console.ConsoleAction;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.console.StateActions.Action;
import java.util.List;

/** What an operator can do with a job. */
final class JobActions {
  static final ConsoleAction RUN_JOB =
      new Action(
          "run-job",
          "Run now",
          "Requests an extra run, after the one in progress.",
          List.of(NAME, CLUSTER),
          call -> preview(call, "requests a run of"),
          call ->
              group(call)
                  .runNow(call.text("cluster"), call.text("name"), System.currentTimeMillis())
                  .map(
                      status ->
                          format(
                              status == Reply.Status.OK
                                  ? "Requested a run of job '%s'."
                                  : "Job '%s' is unknown.",
                              call.text("name"))));

  static final ConsoleAction END_RUN =
      new Action(
          "end-run",
          "End run",
          "Tells the run in progress to stop. It is not repeated.",
          List.of(NAME, CLUSTER),
          call -> preview(call, "ends the run of"),
          call ->
              group(call)
                  .endRun(call.text("cluster"), call.text("name"), 0)
                  .map(
                      status ->
                          format(
                              status == Reply.Status.REVOKING
                                  ? "Told the run of job '%s' to stop."
                                  : "Job '%s' is not running.",
                              call.text("name"))));

  static final ConsoleAction FORGET_JOB =
      new Action(
          "forget-job",
          "Forget history",
          "Forgets which runs are done, after a node with a wrong clock has claimed a future time.",
          List.of(NAME, CLUSTER),
          call -> preview(call, "forgets the completed runs of"),
          call ->
              group(call)
                  .forgetJob(call.text("cluster"), call.text("name"))
                  .map(
                      status ->
                          format(
                              status == Reply.Status.OK
                                  ? "Forgot the history of job '%s'."
                                  : "Job '%s' is running or unknown, and is unchanged.",
                              call.text("name"))));

  private JobActions() {}

  private static Future<ActionEffect> preview(ActionCall call, String does) {
    String name = call.text("name");
    String cluster = call.text("cluster");
    ActionEffect effect = effect(call, format("%s job '%s'", does, name));
    return group(call)
        .read(Consistency.LINEARIZABLE, new Query.Jobs(cluster, name), null)
        .map(
            page ->
                page.first() == null
                    ? effect.refused(
                        format("cluster '%s' has no job '%s': check both names", cluster, name))
                    : effect);
  }
}
