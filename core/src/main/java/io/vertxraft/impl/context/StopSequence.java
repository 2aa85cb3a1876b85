package io.vertxraft.impl.context;

import static io.vertxraft.impl.text.Text.format;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.deployment.DeploymentContext;
import io.vertx.core.shareddata.Shareable;
import io.vertxraft.logging.Logs;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * The steps that stop everything on one Vert.x instance, in order. It needs no thread of Vert.x to
 * go on, because one may be blocked. Thread-safe.
 */
public final class StopSequence implements Shareable {
  private static final System.Logger LOG = Logs.of(StopSequence.class);

  /**
   * The steps of a phase run together. A late phase is left behind, so that later ones still run.
   */
  public enum Phase {
    ANNOUNCE("reporting not ready", 10),
    /** Begins after the delay for load balancers. */
    REQUESTS("finishing requests", 40),
    WORK("stopping jobs, singletons and lock holders", 60),
    VERTICLES("undeploying verticles", 70),
    CLIENTS("closing clients", 80),
    MEMBERS("stopping members", 95),
    VERTX("closing Vert.x", 100);

    private final String activity;
    private final int percent;

    Phase(String activity, int percent) {
      this.activity = activity;
      this.percent = percent;
    }

    /** Returns when this phase ends at the latest, not counting the delay. */
    public long deadlineMs(long timeoutMs) {
      return timeoutMs * percent / 100;
    }
  }

  private record Step(Phase phase, Supplier<? extends Future<?>> action) {}

  private record Kept(String deployment, Future<?> until) {}

  private final Set<Step> steps = ConcurrentHashMap.newKeySet();
  private final Set<Kept> kept = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean started = new AtomicBoolean();
  private final Promise<Void> ended = Promise.promise();
  private final LongFunction<Future<?>> timers;

  /** Starts each phase outside any verticle, whose context could end before the phase does. */
  private final Executor threads;

  StopSequence(LongFunction<Future<?>> timers, Executor threads) {
    this.threads = threads;
    this.timers = timers;
  }

  /** Returns the sequence of a Vert.x instance. */
  public static StopSequence of(Vertx vertx) {
    return vertx
        .sharedData()
        .<String, StopSequence>getLocalMap("__vertx-raft")
        .computeIfAbsent(
            "stop",
            first ->
                new StopSequence(
                    StopSequence::after, task -> new Thread(task, "vertx-raft-stop").start()));
  }

  /** Returns a timer that is bound to no context, and that Vert.x cannot cancel. */
  public static Future<Void> after(long ms) {
    return ms == 0
        ? Future.succeededFuture()
        : Future.fromCompletionStage(
            new CompletableFuture<Void>().completeOnTimeout(null, ms, MILLISECONDS));
  }

  /** Adds a step, which is called on any thread and must not block. */
  public void add(Phase phase, Supplier<? extends Future<?>> action) {
    add(phase, action, ended.future());
  }

  /** Adds a step until its object is closed. */
  public void add(Phase phase, Supplier<? extends Future<?>> action, Future<?> closed) {
    Step step = new Step(phase, action);
    steps.add(step);
    closed.onComplete(done -> steps.remove(step));
  }

  /** Exempts the verticle of a member from {@link #undeployOthers}. */
  public static void keep(Context owner, Future<?> closed) {
    Set<Kept> all = of(owner.owner()).kept;
    Kept member = new Kept(owner.deploymentID(), closed);
    all.add(member);
    closed.onComplete(done -> all.remove(member));
  }

  /** Undeploys the verticles other than those of members, with their ancestors and descendants. */
  public Future<?> undeployOthers(Vertx vertx) {
    List<DeploymentContext> others =
        new ArrayList<>(((VertxInternal) vertx).deploymentManager().deployments());
    List<DeploymentContext> level =
        others.stream()
            .filter(each -> kept.stream().anyMatch(member -> each.id().equals(member.deployment())))
            .toList();
    List<DeploymentContext> ancestors = new ArrayList<>();
    while (others.removeAll(level)) {
      List<DeploymentContext> children = level;
      level =
          others.stream()
              .filter(each -> children.stream().anyMatch(child -> isParent(each, child)))
              .toList();
      ancestors.addAll(level);
    }
    others.removeIf(
        each ->
            each.isChild() && ancestors.stream().noneMatch(ancestor -> isParent(ancestor, each)));
    return Future.join(others.stream().map(each -> vertx.undeploy(each.id())).toList());
  }

  /** Vert.x offers no getter for either side. */
  private static boolean isParent(DeploymentContext parent, DeploymentContext child) {
    return child.isChild() && parent.removeChild(child) && parent.addChild(child);
  }

  /** Returns whether {@link #run} has been called. */
  public boolean isStarted() {
    return started.get();
  }

  /**
   * Runs the steps once. The result is bound to no context, and never fails: failures are logged.
   */
  public Future<Void> run(long delayMs, long timeoutMs) {
    if (started.compareAndSet(false, true)) {
      Future<?> last = Future.succeededFuture();
      for (Phase phase : Phase.values()) {
        Future<?> deadline = timers.apply(delayMs + phase.deadlineMs(timeoutMs));
        last = last.compose(done -> run(phase, deadline));
        if (phase == Phase.ANNOUNCE) {
          last = Future.join(last, timers.apply(delayMs));
        }
      }
      last.onComplete(done -> ended.complete());
    }
    return ended.future();
  }

  private Future<?> start(Phase phase) {
    return Future.join(
        steps.stream()
            .filter(step -> step.phase() == phase)
            .map(step -> Future.succeededFuture().compose(now -> step.action().get().mapEmpty()))
            .toList());
  }

  private Future<Void> run(Phase phase, Future<?> deadline) {
    Promise<String> trouble = Promise.promise();
    threads.execute(
        () ->
            start(phase)
                .onComplete(
                    done -> trouble.tryComplete(null),
                    cause -> trouble.tryComplete("has failed: " + cause)));
    deadline.onComplete(late -> trouble.tryComplete("did not end in time"));
    return trouble
        .future()
        .map(
            text -> {
              if (text != null) {
                LOG.log(
                    System.Logger.Level.WARNING,
                    format("%s %s; continuing the shutdown", phase.activity, text));
              }
              return null;
            });
  }
}
