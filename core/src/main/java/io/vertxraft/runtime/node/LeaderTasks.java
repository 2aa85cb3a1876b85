package io.vertxraft.runtime.node;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.LeaderTask;
import io.vertxraft.RaftOptions;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.CloseHook;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.runtime.Readiness;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.context.VertxScheduler;
import io.vertxraft.spi.RaftScheduler;
import java.lang.System.Logger;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Deploys and undeploys the verticles that run while the member leads. Confined to the node's
 * context, except where noted.
 */
final class LeaderTasks {
  private static final Logger LOG = Logs.of(LeaderTasks.class);
  private static final long STOP_TIMEOUT_MS = 10_000;
  private static final long RETRY_DELAY_MIN_MS = 100;
  private static final long RETRY_DELAY_MAX_MS = 10_000;

  private final RaftOptions options;
  private final RaftScheduler scheduler;
  private final Readiness readiness;
  private final Set<Task> tasks = new CopyOnWriteArraySet<>();
  private boolean closed;

  LeaderTasks(RaftOptions options, RaftScheduler scheduler, Readiness readiness) {
    this.options = options;
    this.scheduler = scheduler;
    this.readiness = readiness;
    readiness.leadershipHandler(() -> tasks.forEach(task -> scheduler.execute(task::reconcile)));
  }

  /** Adds a task, whose verticles become children of the calling verticle; on any thread. */
  LeaderTask add(Function<Long, Deployable> factory, DeploymentOptions deploymentOptions) {
    Objects.requireNonNull(factory, "verticleOfTerm");
    if (deploymentOptions.getInstances() != 1) {
      throw new IllegalArgumentException(
          format(
              "instances is %d, but a leader task has one: deploy others from its start method",
              deploymentOptions.getInstances()));
    }
    if (!(scheduler instanceof VertxScheduler real)) {
      throw new UnsupportedOperationException("a simulated node cannot deploy verticles");
    }
    Context caller = Vertx.currentContext();
    boolean isParent = caller != null && caller.owner() == real.context().owner();
    Context parent = isParent ? Contexts.withoutRequest(caller) : real.context();
    Task task = new Task(parent, factory, new DeploymentOptions(deploymentOptions));
    scheduler.execute(
        () -> {
          tasks.add(task);
          if (closed) {
            task.end();
          }
          task.reconcile();
        });
    CloseHook.addToCallingVerticle(() -> scheduler.execute(task::end), task.ended.future());
    return task;
  }

  /** Returns whether a task has not ended; on any thread. */
  boolean hasTasks() {
    return !tasks.isEmpty();
  }

  /** Ends all tasks. Completes immediately if no verticle is deployed. */
  Future<Void> close() {
    closed = true;
    Future<Void> all = Future.succeededFuture();
    for (Task task : tasks) {
      task.end();
      all = all.compose(earlier -> task.ended.future());
    }
    return all;
  }

  /** Reports when a verticle has stopped, even if its parent has undeployed it. */
  private static final class Observed implements Deployable {
    private final Promise<Void> stopped = Promise.promise();
    private final Deployable verticle;

    Observed(Deployable verticle) {
      this.verticle = Objects.requireNonNull(verticle, "verticleOfTerm returned null");
    }

    @Override
    public Future<?> deploy(Context context) throws Exception {
      return verticle.deploy(context);
    }

    @Override
    public Future<?> undeploy(Context context) {
      Future<?> stop;
      try {
        stop = Objects.requireNonNull(verticle.undeploy(context), "stop returned null");
      } catch (Throwable t) {
        stop = Future.failedFuture(t);
      }
      return stop.onComplete(done -> stopped.complete(null, done.cause()));
    }
  }

  private record Deployment(String id, Future<Void> stopped) {}

  private final class Task implements LeaderTask {
    private final Context parent;
    private final Function<Long, Deployable> factory;
    private final DeploymentOptions deploymentOptions;
    private final Promise<Void> ended = Promise.promise();

    /** The term of the latest attempt to deploy. */
    private long term;

    /** Null unless a verticle has started and is not being stopped. */
    private Deployment deployment;

    /** Whether a verticle is starting or stopping. */
    private boolean busy;

    private boolean ending;
    private long retryDelayMs;

    /** Null unless a failed start waits for its retry. */
    private RaftScheduler.Timer retry;

    Task(Context parent, Function<Long, Deployable> factory, DeploymentOptions deploymentOptions) {
      this.parent = parent;
      this.factory = factory;
      this.deploymentOptions = deploymentOptions;
    }

    @Override
    public Future<Void> close() {
      scheduler.execute(this::end);
      return CallerFutures.bind(scheduler, ended.future());
    }

    void end() {
      if (ending) {
        return;
      }
      ending = true;
      reconcile();
      if (!ended.future().isComplete()) {
        RaftScheduler.Timer timeout = after(STOP_TIMEOUT_MS, ended::tryComplete);
        ended.future().onComplete(done -> timeout.cancel());
      }
    }

    /** Takes the next step towards one verticle for the current leadership, or none. */
    void reconcile() {
      long wanted = ending ? 0 : readiness.leaderTerm();
      if (retry != null && wanted != term) {
        retry.cancel();
        retry = null;
      }
      if (busy || retry != null) {
        return;
      }
      if (deployment != null) {
        if (wanted != term) {
          undeploy();
        }
      } else if (wanted != 0) {
        deploy(wanted);
      } else if (ending) {
        tasks.remove(this);
        ended.tryComplete();
      }
    }

    private void deploy(long newTerm) {
      retryDelayMs =
          newTerm == term ? Math.min(2 * retryDelayMs, RETRY_DELAY_MAX_MS) : RETRY_DELAY_MIN_MS;
      term = newTerm;
      step("started", () -> onParent(() -> start(newTerm)))
          .onComplete(
              (started, cause) -> {
                deployment = started;
                if (cause != null) {
                  warn("has failed to start, and is retried while this member leads", cause);
                  retry = after(retryDelayMs, this::retryNow);
                }
                reconcile();
              });
    }

    private Future<Deployment> onParent(Supplier<Future<Deployment>> call) {
      Promise<Deployment> result = Promise.promise();
      parent.runOnContext(v -> GuardedCalls.guarded(call).onComplete(result));
      return result.future();
    }

    private Future<Deployment> start(long newTerm) {
      Observed verticle = new Observed(factory.apply(newTerm));
      return parent
          .owner()
          .deployVerticle(verticle, deploymentOptions)
          .map(id -> new Deployment(id, verticle.stopped.future()));
    }

    private void retryNow() {
      retry = null;
      reconcile();
    }

    private void undeploy() {
      Deployment old = deployment;
      deployment = null;
      // Undeploying fails immediately if the parent has already begun to.
      step("stopped", () -> parent.owner().undeploy(old.id()).transform(done -> old.stopped()))
          .onComplete(
              done -> {
                if (done.failed()) {
                  warn("has failed to stop", done.cause());
                }
                reconcile();
              });
    }

    /** Runs a start or stop, warns if it is slow, and completes on the node's context. */
    private <T> Future<T> step(String goal, Supplier<Future<T>> call) {
      busy = true;
      String slow =
          format("has not %s within %d ms; no other is deployed meanwhile", goal, STOP_TIMEOUT_MS);
      RaftScheduler.Timer warning = after(STOP_TIMEOUT_MS, () -> warn(slow, null));
      Promise<T> result = Promise.promise();
      GuardedCalls.guarded(call)
          .onComplete(
              done ->
                  scheduler.execute(
                      () -> {
                        warning.cancel();
                        busy = false;
                        result.handle(done);
                      }));
      return result.future();
    }

    private RaftScheduler.Timer after(long delayMs, Runnable task) {
      return scheduler.schedule(TimeUnit.MILLISECONDS.toNanos(delayMs), task);
    }

    private void warn(String what, Throwable cause) {
      String message =
          format(
              "group '%s' on node '%s': the leader's verticle for term %d %s",
              options.getGroupId(), options.getNodeId(), term, what);
      LOG.log(Logger.Level.WARNING, message, cause);
    }
  }
}
