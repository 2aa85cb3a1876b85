package io.vertxraft.console.impl.actions;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.console.ActionParameter;
import io.vertxraft.console.impl.text.WrongParameter;
import io.vertxraft.impl.text.Words;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** Previews, runs and audits actions, and keeps their outcomes. Confined to one context. */
public final class ActionRuns {
  static final int RUNS_MAX = 256;

  private final Context context;
  private final String nodeId;
  private final AuditLog audit;

  /** The latest run of each key, oldest first. */
  private final Map<String, Run> runs = new LinkedHashMap<>();

  /** An HTTP status and body. */
  public record Reply(int status, JsonObject body) {
    static Reply of(WrongParameter wrong) {
      return new Reply(
          400,
          new JsonObject().put("error", wrong.getMessage()).put("parameter", wrong.parameter()));
    }

    /** Returns a reply that has only an error message. */
    public static Reply error(int status, String message) {
      return new Reply(status, new JsonObject().put("error", message));
    }
  }

  /**
   * An authorized request.
   *
   * @param previewed the version of the effect that the caller has confirmed, or null for any
   * @param waitMs after this time the reply is 202 while the action continues; 0 waits for its end
   */
  public record Call(
      JsonObject parameters, String who, boolean dryRun, String previewed, long waitMs) {
    Call with(JsonObject checked) {
      return new Call(checked, who, dryRun, previewed, waitMs);
    }
  }

  /**
   * The predicted effect of an action.
   *
   * @param refusal why it must not run, or null
   * @param leaderId the only member whose console can run it, or null
   * @param json the reply's field {@code effect}
   */
  record Preview(String text, String refusal, String leaderId, JsonObject json) {}

  /**
   * A preview, and the run that has this effect.
   *
   * @param basis the facts that a confirmation covers
   */
  record Plan(Preview preview, List<?> basis, Supplier<Future<ReportingAction.Report>> run) {
    /** Returns the version of the effect, which is the same on every member's console. */
    String version() {
      return UUID.nameUUIDFromBytes(new JsonArray(basis).toBuffer().getBytes()).toString();
    }
  }

  /**
   * An action with valid parameters.
   *
   * @param key jobs with the same key do not run concurrently
   * @param groupId the group for the process log, or null
   */
  record Job(
      String name,
      String kind,
      String key,
      String groupId,
      Call call,
      Supplier<Future<Plan>> plan) {}

  /**
   * An action that was started.
   *
   * @param running the reply until it ends
   */
  private record Run(String id, Reply running, Future<Reply> ended) {
    Reply now() {
      return ended.isComplete() ? ended.result() : running;
    }
  }

  ActionRuns(Context context, String nodeId, AuditLog audit) {
    this.context = context;
    this.nodeId = nodeId;
    this.audit = audit;
  }

  /**
   * Returns the given parameters with the defaults of absent ones.
   *
   * @throws WrongParameter if one is unknown, missing or invalid
   */
  static JsonObject checked(
      String action, List<ActionParameter> known, JsonObject given, List<String> members) {
    for (String name : given.fieldNames()) {
      if (known.stream().noneMatch(p -> p.name().equals(name))) {
        throw new WrongParameter(
            name,
            format(
                "%s has no parameter '%s'; it has %s",
                action,
                Words.plain(name),
                known.isEmpty()
                    ? "none"
                    : Words.list(known.stream().map(ActionParameter::name).toList())));
      }
    }
    JsonObject checked = new JsonObject();
    for (ActionParameter parameter : known) {
      Object value = parameter.valueIn(given, members);
      if (value != null) {
        checked.put(parameter.name(), value);
      }
    }
    return checked;
  }

  /** Runs a job, or its dry run. The future never fails. */
  Future<Reply> perform(Job job) {
    JsonObject body =
        new JsonObject()
            .put("action", job.name())
            .put("kind", job.kind())
            .put("dryRun", job.call().dryRun())
            .put("parameters", job.call().parameters())
            .put("seenFrom", nodeId)
            .put("who", job.call().who());
    return here(job.plan())
        .compose(plan -> decide(job, plan, body))
        .otherwise(cause -> failed(job, "", body, cause, System.nanoTime()));
  }

  private Future<Reply> decide(Job job, Plan plan, JsonObject body) {
    Preview effect = plan.preview();
    body.put("effect", effect.json().put("version", plan.version()));
    if (effect.leaderId() != null) {
      body.put("leaderId", effect.leaderId());
    }
    if (job.call().dryRun()) {
      body.put("outcome", "DRY_RUN")
          .put("text", effect.refusal() == null ? effect.text() : effect.refusal())
          .put("durationMs", 0)
          .putNull("auditSequence");
      return Future.succeededFuture(new Reply(200, body));
    }
    if (effect.refusal() != null) {
      return Future.succeededFuture(
          ended(job, effect.text(), body, "REFUSED", effect.refusal(), 0));
    }
    if (job.call().previewed() != null && !job.call().previewed().equals(plan.version())) {
      String why = "the state has changed since the preview: confirm the current effect";
      return Future.succeededFuture(
          ended(job, effect.text(), body.put("outdated", true), "REFUSED", why, 0));
    }
    String busy = makeRoom(job.key());
    if (busy != null) {
      return Future.succeededFuture(Reply.error(429, busy));
    }
    Run run = start(job, plan, body);
    runs.put(job.key(), run);
    if (job.call().waitMs() == 0) {
      return run.ended();
    }
    Promise<Reply> reply = Promise.promise();
    long timer = context.owner().setTimer(job.call().waitMs(), id -> reply.tryComplete(run.now()));
    run.ended()
        .onSuccess(
            ended -> {
              context.owner().cancelTimer(timer);
              reply.tryComplete(ended);
            });
    return reply.future();
  }

  /** Forgets a finished run if a new one needs its place. Returns why none can start, or null. */
  private String makeRoom(String key) {
    Run previous = runs.get(key);
    if (previous != null && !previous.ended().isComplete()) {
      return format("%s is already running; wait until it has finished", key);
    }
    runs.remove(key);
    Iterator<Run> oldestFirst = runs.values().iterator();
    while (runs.size() >= RUNS_MAX && oldestFirst.hasNext()) {
      if (oldestFirst.next().ended().isComplete()) {
        oldestFirst.remove();
      }
    }
    return runs.size() < RUNS_MAX
        ? null
        : format("%d actions are running; wait until one has finished", RUNS_MAX);
  }

  private Run start(Job job, Plan plan, JsonObject body) {
    Preview effect = plan.preview();
    String id = UUID.randomUUID().toString();
    body.put("runId", id);
    Reply running =
        new Reply(202, body.copy().put("outcome", "RUNNING").put("text", effect.text()));
    long began = System.nanoTime();
    Future<Reply> ended =
        here(plan.run())
            .map(
                report -> {
                  if (report.result() != null) {
                    body.put("result", report.result());
                  }
                  return ended(job, effect.text(), body, "DONE", report.text(), msSince(began));
                })
            .otherwise(cause -> failed(job, effect.text(), body, cause, began));
    return new Run(id, running, ended);
  }

  /** Returns the current reply of a run. */
  Reply run(String id) {
    Optional<Run> run = runs.values().stream().filter(kept -> kept.id().equals(id)).findFirst();
    if (run.isPresent()) {
      return run.get().now();
    }
    return Reply.error(
        404,
        format(
            "the console of %s does not know this run: it was restarted, or the action has run again;"
                + " see the audit log and the member's status",
            nodeId));
  }

  private Reply failed(Job job, String effect, JsonObject body, Throwable cause, long began) {
    return ended(job, effect, body, outcomeOf(cause), message(cause), msSince(began));
  }

  /** An aborted action was accepted, and then cancelled or undone. */
  private static String outcomeOf(Throwable cause) {
    if (cause instanceof Rejected rejected) {
      return rejected.reason() == Rejected.Reason.MEMBERSHIP_ENDED ? "ABORTED" : "REFUSED";
    }
    return "FAILED";
  }

  private Reply ended(
      Job job, String effect, JsonObject body, String outcome, String text, long durationMs) {
    String told = text == null ? "" : text;
    Call call = job.call();
    long sequence =
        audit.add(
            job.groupId(),
            nodeId,
            new AuditLog.Entry(
                call.who(), job.name(), call.parameters(), effect, outcome, told, durationMs));
    body.put("outcome", outcome)
        .put("text", told)
        .put("durationMs", durationMs)
        .put("auditSequence", sequence);
    return switch (outcome) {
      case "DONE" -> new Reply(200, body);
      case "REFUSED" -> new Reply(409, body.put("error", told));
      // For callers, it is a refusal: nothing has changed.
      case "ABORTED" ->
          new Reply(409, body.put("outcome", "REFUSED").put("aborted", true).put("error", told));
      default -> new Reply(500, body.put("error", told));
    };
  }

  private static String message(Throwable cause) {
    return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
  }

  private static long msSince(long nanos) {
    return (System.nanoTime() - nanos) / 1_000_000;
  }

  /** Makes a call and delivers its result, or its exception, on the context. */
  private <T> Future<T> here(Supplier<Future<T>> call) {
    Promise<T> promise = Promise.promise();
    Future.succeededFuture()
        .compose(v -> call.get())
        .onComplete(done -> context.runOnContext(v -> promise.handle(done)));
    return promise.future();
  }
}
