package io.vertxraft.app.testkit.bugs;

import io.vertxraft.testkit.run.Profile;
import io.vertxraft.tools.verification.bugs.PlantedBug;
import io.vertxraft.tools.verification.bugs.SourceEdit;
import java.util.List;

/**
 * Bugs in idempotency keys, expiry and tasks. The rule of each is a part of the report with which
 * {@link ServiceSimulation} must find it.
 */
final class ServiceBugs {
  private ServiceBugs() {}

  private static SourceEdit app(String name, String snippet, String replacement) {
    return new SourceEdit("io.vertxraft.app.impl." + name, snippet, replacement);
  }

  private static SourceEdit runtime(String name, String snippet, String replacement) {
    return new SourceEdit("io.vertxraft.runtime." + name, snippet, replacement);
  }

  private static PlantedBug bug(String description, String report, SourceEdit... edits) {
    return bug(Profile.SNAPSHOTS, description, report, edits);
  }

  private static PlantedBug bug(
      Profile profile, String description, String report, SourceEdit... edits) {
    return new PlantedBug(
        description, "classic", description, List.of(edits), null, report, profile);
  }

  static List<PlantedBug> all() {
    return List.of(
        bug(
            "a key is not stored with a refusal",
            "a second write with the retained key",
            app("model.Evaluator", "keyed != null && refusal != null", "false && refusal != null")),
        bug(
            "a key is removed a second early",
            "a second write with the retained key",
            app(
                "service.IdempotencyKeys",
                "(untilMs / intervalMs + 1)",
                "(untilMs / intervalMs - 1)")),
        bug(
            "another write with a key gets no refusal, and a repetition does",
            "has another outcome than the first",
            app(
                "service.IdempotencyKeys",
                "!outcome[0].equals(digest)",
                "outcome[0].equals(digest)")),
        bug(
            Profile.CLOCK,
            "expiry trusts the leader's clock alone",
            "but the clocks of the leader and of a quorum",
            runtime(
                "command.QuorumClock",
                "Math.min(quorumMs, scheduler.wallMillis())",
                "scheduler.wallMillis()")),
        bug(
            Profile.CLOCK,
            "handlers get the leader's own clock",
            "a handler gets the time",
            runtime("command.QuorumClock", "ownMs + median.correctionMs()", "ownMs")),
        bug(
            Profile.CLOCK,
            "a leader keeps its readings after its clock has jumped",
            "a handler gets the time",
            runtime("command.QuorumClock", " || readings.hasJumped(ownMs, nanos)", "")),
        bug(
            "rows expire only while somebody writes",
            "overdue rows of",
            runtime(
                "command.Evaluations",
                "state.nextDeadlineMs() <= links.clock().passedMs()",
                "false")),
        bug(
            "the result of an ended task is applied again",
            "is applied after its end",
            app(
                "model.Evaluator",
                "TaskRow row = tasks.waiting(end.key());",
                """
                TaskRow row = tasks.waiting(end.key());
                if (row == null && end.result() != null) {
                  return evaluate(at, 0, end.result().toBuffer(), bytesMax);
                }
                """)),
        bug(
            "a task ends without its result",
            "has ended with 0 results",
            app("model.Evaluator", "if (end.result() != null) {", "if (false) {")),
        bug(
            "a task is run from the leader's uncommitted fork",
            "runs before its write has committed",
            app("model.Evaluator", "private final Replica<S> fork;", "final Replica<S> fork;"),
            app(
                "model.ModelStateMachine",
                "return transactions.evaluator().evaluate(at, sessionId, command, bytesMax);",
                """
                Buffer effects = transactions.evaluator().evaluate(at, sessionId, command, bytesMax);
                tasks.publish(TaskView.of(transactions.evaluator().fork.managed(), at.timeMs()));
                return effects;
                """)),
        bug(
            "a leader never retries its own failed attempt",
            "due tasks",
            app("worker.TaskRunner", "group.running.remove(task.id());", "")));
  }
}
