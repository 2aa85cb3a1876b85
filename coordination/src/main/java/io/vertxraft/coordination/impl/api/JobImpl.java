package io.vertxraft.coordination.impl.api;

import static io.vertxraft.impl.text.Text.format;
import static java.util.Objects.requireNonNull;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VertxException;
import io.vertxraft.coordination.JobRun;
import io.vertxraft.coordination.ScheduledJob;
import io.vertxraft.coordination.impl.client.CronSchedule;
import io.vertxraft.coordination.impl.client.Grant;
import io.vertxraft.coordination.impl.client.JobRunner;
import io.vertxraft.coordination.impl.client.Schedule;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.host.Callers;
import io.vertxraft.impl.context.Contexts;
import java.time.Instant;
import java.util.function.Function;

/** A job whose runs happen on a context of the application. */
final class JobImpl implements ScheduledJob {
  private final CoordinationImpl owner;
  private final String name;
  private final ActivityHandle handle;
  private volatile Schedule schedule;
  private volatile boolean atMostOnce;

  JobImpl(CoordinationImpl owner, String name) {
    this.owner = owner;
    this.name = name;
    this.handle = new ActivityHandle(owner);
  }

  private final class Run implements JobRun {
    private final long dueMs;
    private final Grant grant;

    Run(long dueMs, Grant grant) {
      this.dueMs = dueMs;
      this.grant = grant;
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
    public Future<Void> lost() {
      return owner.run(client -> grant.lost());
    }
  }

  @Override
  public ScheduledJob cron(String expression, String zone) {
    schedule =
        CronSchedule.parse(
            name, requireNonNull(expression, "expression"), requireNonNull(zone, "zone"));
    return this;
  }

  @Override
  public ScheduledJob atMostOnce() {
    atMostOnce = true;
    return this;
  }

  @Override
  public <T> Future<Void> run(Function<JobRun, Future<T>> task) {
    requireNonNull(task, "task");
    Schedule times = schedule;
    boolean once = atMostOnce;
    if (times == null) {
      throw new IllegalStateException(format("job '%s' has no schedule: call cron first", name));
    }
    handle.claim(format("job '%s'", name));
    Context context = Contexts.longLived(owner.vertx());
    JobRunner.Task onContext =
        (dueMs, grant) ->
            owner.host().adopt(Callers.run(context, () -> perform(task, new Run(dueMs, grant))));
    return Callers.bind(
        owner.vertx(),
        handle.start(
            client -> {
              Protocol.checkName("job name", name);
              return client.job(name, times, once, onContext);
            }));
  }

  private <T> Future<T> perform(Function<JobRun, Future<T>> task, Run run) {
    // The application's context may have been busy for longer than the session lasted.
    return run.grant.hasEnded()
        ? Future.failedFuture(new VertxException("the session ended before the run started", true))
        : task.apply(run);
  }

  @Override
  public Future<Void> cancel() {
    return Callers.bind(owner.vertx(), handle.close());
  }
}
