package io.vertxraft.impl.context;

import static io.vertxraft.impl.text.Text.format;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Shareable;
import io.vertxraft.impl.logging.Logs;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The steps that stop everything on one Vert.x instance, in order. A signal, a framework, a server
 * and {@code vertx.close()} all run this sequence. It needs no thread of Vert.x to go on, because
 * one may be blocked. Thread-safe.
 *
 * <p>Components add steps to its phases, which form the four steps of {@code
 * docs/guide/stopping.md}. The library cannot know what running code still needs, so it takes
 * nothing away before that code has stopped. The order is fixed, and gets no further conditions.
 */
public final class StopSequence implements Shareable {
  private static final System.Logger LOG = Logs.of(StopSequence.class);

  /**
   * The steps of a phase run together. A late phase is left behind, so that later ones still run. A
   * node keeps everything until the code that could use it has stopped. A program that needs
   * another order uses a hook.
   */
  public enum Phase {
    /** Tells everyone else to stop using this process, which keeps serving during the delay. */
    WITHDRAW("withdrawing the node"),
    /** Runs during the delay. An election would slow down the writes of the withdrawal. */
    TRANSFER("transferring leaderships"),
    REQUESTS("finishing requests"),
    WORK("finishing jobs and lock actions"),
    LEADERS("stopping singletons and leaders"),
    ADDRESSES("finishing the last event bus requests"),
    LOCKS("finishing the last lock actions"),
    DRAINED("running the steps of onDrained"),
    VERTICLES("undeploying verticles"),
    CLIENTS("closing clients"),
    MEMBERS("stopping members"),
    OWNERS("undeploying the verticles of members"),
    COORDINATION("closing coordination"),
    VERTX("closing Vert.x");

    private final String activity;

    Phase(String activity) {
      this.activity = activity;
    }
  }

  /** One part of a phase. It is called on any thread, and must not block. */
  @FunctionalInterface
  public interface Step {
    /** Starts the step, which is left behind after {@code limitMs}. */
    Future<?> run(long limitMs);
  }

  private record Entry(Phase phase, Step step) {}

  private record Kept(String deployment, Future<?> until) {}

  private final Set<Entry> entries = ConcurrentHashMap.newKeySet();
  private final Set<Kept> kept = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean closesVertx = new AtomicBoolean();
  private final AtomicBoolean running = new AtomicBoolean();
  private final Promise<Void> withdrawn = Promise.promise();
  private final Promise<Void> ended = Promise.promise();
  private final OpenStreams streams = new OpenStreams();
  private final LongSupplier clockMs;
  private final LongFunction<Future<?>> timers;

  /** Starts each phase outside any verticle, whose context could end before the phase does. */
  private final Executor threads;

  private volatile Supplier<StopLimits> limits = () -> StopLimits.PLAIN;
  private volatile boolean started;

  /** Guarded by this. */
  private boolean isTransferring;

  StopSequence(LongSupplier clockMs, LongFunction<Future<?>> timers, Executor threads) {
    this.clockMs = clockMs;
    this.timers = timers;
    this.threads = threads;
  }

  /** Returns the sequence of a Vert.x instance, to which steps can be added. */
  public static StopSequence of(Vertx vertx) {
    return vertx
        .sharedData()
        .<String, StopSequence>getLocalMap("__vertx-raft")
        .computeIfAbsent(
            "stop",
            first ->
                new StopSequence(
                    () -> NANOSECONDS.toMillis(System.nanoTime()),
                    StopSequence::after,
                    task -> new Thread(task, "vertx-raft-stop").start()));
  }

  /** Like {@link #of}; the sequence then closes Vert.x, and closing Vert.x runs the sequence. */
  public static StopSequence closing(Vertx vertx) {
    StopSequence sequence = of(vertx);
    if (sequence.closesVertx.compareAndSet(false, true)) {
      sequence.tieTo(vertx);
    }
    return sequence;
  }

  private void tieTo(Vertx vertx) {
    Promise<Void> undeployed = Promise.promise();
    add(
        Phase.VERTICLES,
        limitMs ->
            Deployments.undeployExcept(vertx, this::isKept).andThen(done -> undeployed.complete()));
    // A second undeployment would stop a parent before its child has stopped.
    add(
        Phase.OWNERS,
        limitMs ->
            (limitMs == StopLimits.NONE ? undeployed.future() : Future.succeededFuture())
                .compose(others -> Deployments.undeployExcept(vertx, any -> false)));
    Promise<Void> mayClose = Promise.promise();
    add(
        Phase.VERTX,
        limitMs -> {
          mayClose.complete();
          return vertx.close();
        });
    // Vert.x undeploys its verticles only after its hooks.
    CloseHook.addToVertx(vertx, this::run, mayClose.future());
  }

  /** Returns a timer that is bound to no context, and that Vert.x cannot cancel. */
  public static Future<Void> after(long ms) {
    return ms == 0
        ? Future.succeededFuture()
        : Future.fromCompletionStage(
            new CompletableFuture<Void>().completeOnTimeout(null, ms, MILLISECONDS));
  }

  /** Replaces the limits of a plain {@code vertx.close()}. They are read when they are needed. */
  public void setLimits(Supplier<StopLimits> limits) {
    this.limits = limits;
  }

  /** Returns the longest time that a phase can get. */
  public long limitMs(Phase phase) {
    return limits.get().of(phase, 0);
  }

  /** Returns false for a plain {@code vertx.close()}; see {@link StopLimits#isGraceful()}. */
  public boolean isGraceful() {
    return limits.get().isGraceful();
  }

  /** Returns the endless responses, which are ended when the requests are finished. */
  public OpenStreams streams() {
    return streams;
  }

  /** Adds a step. */
  public void add(Phase phase, Step step) {
    add(phase, step, ended.future());
  }

  /**
   * Adds a step until its object is closed. An object that starts too late is withdrawn at once.
   */
  public void add(Phase phase, Step step, Future<?> closed) {
    Entry entry = new Entry(phase, step);
    boolean isLate;
    synchronized (this) {
      isLate = started && (phase == Phase.WITHDRAW || (phase == Phase.TRANSFER && isTransferring));
      entries.add(entry);
    }
    closed.onComplete(done -> entries.remove(entry));
    if (isLate) {
      run(phase, List.of(entry), limitMs(phase));
    }
  }

  /** Keeps the verticle of a member deployed until the members have stopped. */
  public void keep(Context owner, Future<?> closed) {
    Kept member = new Kept(owner.deploymentID(), closed);
    kept.add(member);
    closed.onComplete(done -> kept.remove(member));
  }

  private boolean isKept(String deployment) {
    return kept.stream().anyMatch(member -> deployment.equals(member.deployment()));
  }

  /** Returns whether the withdrawal has begun. */
  public boolean isStarted() {
    return started;
  }

  /** Runs the withdrawal and the delay, once. The result is like that of {@link #run()}. */
  public Future<Void> withdraw() {
    List<Entry> steps;
    synchronized (this) {
      if (started) {
        return withdrawn.future();
      }
      started = true;
      steps = stepsOf(Phase.WITHDRAW);
    }
    StopLimits current = limits.get();
    run(Phase.WITHDRAW, steps, current.of(Phase.WITHDRAW, 0))
        .compose(done -> Future.join(transfer(current), timers.apply(current.delayMs())))
        .onComplete(done -> withdrawn.complete());
    return withdrawn.future();
  }

  private Future<Void> transfer(StopLimits current) {
    List<Entry> steps;
    synchronized (this) {
      isTransferring = true;
      steps = stepsOf(Phase.TRANSFER);
    }
    return run(Phase.TRANSFER, steps, current.delayMs() + current.of(Phase.TRANSFER, 0));
  }

  /**
   * Runs the remaining steps, once. The result is bound to no context, and never fails: failures
   * are logged.
   */
  public Future<Void> run() {
    if (running.compareAndSet(false, true)) {
      StopLimits current = limits.get();
      withdraw().compose(over -> drain(current)).onComplete(done -> ended.complete());
    }
    return ended.future();
  }

  private Future<Void> drain(StopLimits current) {
    long sinceMs = clockMs.getAsLong();
    Future<Void> last = Future.succeededFuture();
    for (Phase phase : EnumSet.range(Phase.REQUESTS, Phase.VERTX)) {
      last =
          last.compose(
              done -> run(phase, stepsOf(phase), current.of(phase, clockMs.getAsLong() - sinceMs)));
    }
    return last;
  }

  private List<Entry> stepsOf(Phase phase) {
    // The streams end after the servers have stopped listening, so that clients go elsewhere.
    return Stream.concat(entries.stream(), Stream.of(new Entry(Phase.REQUESTS, this::endStreams)))
        .filter(entry -> entry.phase() == phase)
        .toList();
  }

  private Future<?> endStreams(long limitMs) {
    streams.endAll();
    return Future.succeededFuture();
  }

  private static Future<?> start(Step step, long limitMs) {
    return Future.succeededFuture().compose(now -> step.run(limitMs).mapEmpty());
  }

  private Future<Void> run(Phase phase, List<Entry> steps, long limitMs) {
    if (steps.isEmpty()) {
      return Future.succeededFuture();
    }
    Promise<String> trouble = Promise.promise();
    threads.execute(
        () ->
            Future.join(steps.stream().map(entry -> start(entry.step(), limitMs)).toList())
                .onComplete(
                    done -> trouble.tryComplete(null),
                    cause -> trouble.tryComplete("has failed: " + cause)));
    if (limitMs != StopLimits.NONE) {
      timers.apply(limitMs).onComplete(late -> trouble.tryComplete(late(phase, limitMs)));
    }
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

  /** Returns null if a later phase waits for the step. */
  private String late(Phase phase, long limitMs) {
    if (phase == Phase.VERTICLES && !isGraceful()) {
      return null;
    }
    return format(
        "did not end within %d ms (raise GracefulStop.setTimeoutMs%s)",
        limitMs, phase == Phase.REQUESTS ? ", or pass endless responses to addStream" : "");
  }
}
