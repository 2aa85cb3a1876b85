package io.vertxraft.coordination.impl.api;

import static io.vertxraft.impl.text.Text.format;
import static java.util.Objects.requireNonNull;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertxraft.Consistency;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.JobOutcome;
import io.vertxraft.coordination.JobRecord;
import io.vertxraft.coordination.JobRun;
import io.vertxraft.coordination.ScheduledJob;
import io.vertxraft.coordination.impl.client.CoordinationClient;
import io.vertxraft.coordination.impl.client.CronSchedule;
import io.vertxraft.coordination.impl.client.Grant;
import io.vertxraft.coordination.impl.client.JobRunner;
import io.vertxraft.coordination.impl.client.JobSettings;
import io.vertxraft.coordination.impl.client.Schedule;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Views;
import io.vertxraft.coordination.impl.format.Capability;
import io.vertxraft.coordination.impl.host.Callers;
import io.vertxraft.impl.context.CallbackThreads;
import io.vertxraft.impl.context.StopSequence;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/** A job whose runs happen on a context of the application. */
final class JobImpl implements ScheduledJob {
  private static final int SCHEDULE_CHARS_MAX = 300;

  private final CoordinationImpl owner;
  private final String name;
  private final ActivityHandle handle;
  private volatile Context runContext;
  private volatile Schedule schedule;
  private volatile String scheduleText;
  private volatile boolean atMostOnce;
  private volatile long timeoutMs;
  private volatile int retries;
  private volatile long retryDelayMs;
  private volatile long latenessMsMax;

  JobImpl(CoordinationImpl owner, String name) {
    this.owner = owner;
    this.name = name;
    this.handle = new ActivityHandle(owner);
  }

  private record Recorded(
      Instant time, String nodeName, JobOutcome outcome, long durationMs, String failure)
      implements JobRecord {
    static JobRecord of(Views.Run run) {
      return new Recorded(
          Instant.ofEpochMilli(run.timeMs()),
          run.nodeName(),
          run.outcome(),
          run.durationMs(),
          run.failure());
    }
  }

  private final class Run implements JobRun, WriteGuard.Source {
    private final long dueMs;
    private final Grant grant;

    Run(long dueMs, Grant grant) {
      this.dueMs = dueMs;
      this.grant = grant;
    }

    @Override
    public WriteGuard guard() {
      return new WriteGuard.OfRun(owner.nodeId(), name, grant);
    }

    @Override
    public Instant time() {
      return Instant.ofEpochMilli(dueMs);
    }

    @Override
    public long fencingToken() {
      return grant.token();
    }

    @Override
    public boolean isValid() {
      return grant.isValid();
    }

    @Override
    public boolean isStopping() {
      return owner.isStopping() || owner.host().client().isWithdrawn();
    }

    @Override
    public Future<Void> lost() {
      return owner.run(client -> grant.lost());
    }
  }

  @Override
  public ScheduledJob cron(String expression, String zone) {
    schedule =
        CronSchedule.parse(
            name, requireNonNull(expression, "expression"), requireNonNull(zone, "zone"));
    String text = expression.strip().replaceAll("\\s+", " ") + " " + zone;
    scheduleText =
        text.length() <= SCHEDULE_CHARS_MAX
            ? text
            : text.substring(0, SCHEDULE_CHARS_MAX) + "... " + text.hashCode();
    return this;
  }

  @Override
  public ScheduledJob atMostOnce() {
    atMostOnce = true;
    return this;
  }

  @Override
  public ScheduledJob timeoutMs(long timeoutMs) {
    this.timeoutMs = checked("timeoutMs", timeoutMs);
    return this;
  }

  @Override
  public ScheduledJob retries(int count, long delayMs) {
    checked("the count of retries", count);
    retryDelayMs = checked("delayMs", delayMs);
    retries = count;
    return this;
  }

  @Override
  public ScheduledJob latenessMsMax(long latenessMsMax) {
    this.latenessMsMax = checked("latenessMsMax", latenessMsMax);
    return this;
  }

  private long checked(String what, long value) {
    if (value < 0) {
      throw new IllegalArgumentException(
          format("job '%s': %s is %d; expected 0 or more", name, what, value));
    }
    return Math.min(value, Protocol.DURATION_MS_MAX);
  }

  @Override
  public <T> Future<Void> run(Function<JobRun, Future<T>> task) {
    requireNonNull(task, "task");
    JobSettings settings =
        new JobSettings(
            name,
            schedule,
            scheduleText,
            atMostOnce,
            timeoutMs,
            retries,
            retryDelayMs,
            latenessMsMax);
    if (settings.schedule() == null) {
      throw new IllegalStateException(format("job '%s' has no schedule: call cron first", name));
    }
    handle.claim(format("job '%s'", name));
    Context context = CallbackThreads.contextOfHandlers(owner.vertx());
    StopSequence stop = StopSequence.of(owner.vertx());
    JobRunner.Task onContext =
        new JobRunner.Task() {
          @Override
          public Future<Void> run(long dueMs, Grant grant) {
            runContext = Callers.forTask(context);
            return owner
                .host()
                .adopt(Callers.run(runContext, () -> perform(task, new Run(dueMs, grant))));
          }

          @Override
          public boolean isStopping() {
            // Vert.x may close the clients that a run uses before it calls the job's hook.
            return stop.isStarted() || Callers.isClosing(context);
          }
        };
    return Callers.bind(
        owner.vertx(),
        handle.start(
            client -> {
              Protocol.checkName("job name", name);
              return client.job(settings, onContext);
            }));
  }

  private <T> Future<T> perform(Function<JobRun, Future<T>> task, Run run) {
    // The application's context may have been busy for longer than the session lasted.
    return run.grant.hasEnded()
        ? Future.failedFuture(new VertxException("the claim ended before the run started", true))
        : task.apply(run);
  }

  @Override
  public Future<Void> cancel() {
    Future<Void> closed = handle.close();
    // A run that cancels its job would wait for itself.
    boolean isOwnRun = runContext != null && runContext == Vertx.currentContext();
    return Callers.bind(owner.vertx(), isOwnRun ? Future.succeededFuture() : closed);
  }

  @Override
  public Future<Void> runNow() {
    Op request = new Op.RequestRun(owner.cluster(), name, System.currentTimeMillis());
    return whenReady(client -> client.submit(request))
        .map(
            reply -> {
              if (!reply.isOk()) {
                throw new CoordinationException(
                    Reason.INVALID,
                    format("job '%s' is unknown: schedule it on a node first", name));
              }
              return null;
            });
  }

  @Override
  public Future<List<JobRecord>> lastRuns() {
    return whenReady(
            client -> {
              Protocol.checkName("job name", name);
              if (!Capability.JOB_RUNS.isIn(client.formatVersion())) {
                throw Protocol.notFinalized();
              }
              return client.readAll(
                  Consistency.LINEARIZABLE, new Query.Runs(owner.cluster(), name));
            })
        .map(
            page ->
                page.items().stream()
                    .flatMap(job -> job.runs().stream())
                    .map(Recorded::of)
                    .toList());
  }

  /** A node with a session knows the format version, and has sent the first claims of its jobs. */
  private <T> Future<T> whenReady(Function<CoordinationClient, Future<T>> call) {
    return owner.call(
        name.length(),
        client ->
            client.sessionId() != 0
                ? call.apply(client)
                : client.whenReady().compose(ready -> call.apply(client)));
  }
}
