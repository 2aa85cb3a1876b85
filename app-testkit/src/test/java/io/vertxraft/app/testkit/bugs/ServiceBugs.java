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
            app("model.KeyedWrites", "refusal != null && Fork.isFinal(refusal)", "false")),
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
            app("model.KeyedWrites", "!keyed.repeats(", "keyed.repeats(")),
        bug(
            "a fingerprint is not stored",
            "has another outcome than the first",
            app("model.KeyedWrites", "digest, keyed.fingerprint(), reply", "digest, \"\", reply")),
        bug(
            "a repeat is reported as a first outcome",
            "claims to be the first",
            app("model.KeyedWrites", "first.reply(), true", "first.reply(), false")),
        bug(
            "a temporary refusal uses up its key",
            "has an outcome without its handler",
            app("model.Fork", "TemporaryRefusals.includes(refusal)", "false")),
        bug(
            "a plain key enters a scope",
            "KEY",
            app("model.KeyedWrite", "KeyScopes.prefixIn(key) == null", "true")),
        bug(
            "an erased key can be used again",
            "a second write with the retained key",
            app(
                "model.KeyedWrites",
                "        first == null\n",
                "first == null || first.isErased()\n")),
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
            runtime("command.Evaluations", "state.nextDeadlineMs() <= clock.passedMs()", "false")),
        bug(
            "a result is applied, but its task stays",
            "without the end of its task",
            app(
                "model.TaskRecords",
                "tasks.end(task, at, call.effects());\n          fork.handle(write,",
                "fork.handle(write,")),
        bug(
            "a task ends without its result",
            "has ended without its result",
            app("model.TaskRecords", "if (result == null) {", "if (true) {")),
        bug(
            "an attempt starts from the leader's uncommitted fork",
            "runs before its",
            app(
                "model.TaskDispatch",
                "fork.whenApplied(() -> starts.forEach(Runnable::run));",
                "starts.forEach(Runnable::run);")),
        bug(
            "a leader takes a lost attempt for its own",
            "due tasks",
            app("model.TaskDispatch", " || !attempts.isOwn(queued.getKey())", "")),
        bug(
            "a task overtakes an earlier one of its key",
            "before an earlier task of its key has ended",
            app("service.Tasks", ".size() == 0", ".size() <= 1")),
        bug(
            "a running task can be cancelled",
            "is cancelled although an attempt is recorded",
            app("service.StoredTask", "state() == TaskState.WAITING && ", "")),
        bug(
            Profile.CLOCK,
            "the worker of a stored result is called again",
            "after its success was recorded",
            app(
                "model.TaskDispatch",
                "if (state == TaskState.WAITING) {",
                "if (state != TaskState.RUNNING) {")));
  }
}
