package io.vertxraft.app.testkit;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CodecException;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftNode;
import io.vertxraft.app.TaskWorker;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.KeyedWrite;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Replies;
import io.vertxraft.app.impl.worker.TaskHandler;
import io.vertxraft.app.impl.worker.TaskRunner;
import io.vertxraft.app.testkit.AppSimulation.Caller;
import io.vertxraft.app.testkit.AppSimulation.Reply;
import io.vertxraft.app.testkit.impl.LayerOracles;
import io.vertxraft.app.testkit.impl.ObservedMember;
import io.vertxraft.app.testkit.impl.ServiceOracles;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.testkit.impl.run.Application;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The members, callers and workers of one run of an {@link AppSimulation}. */
final class SimulatedApp<S> implements Application.Companion, AppSimulation.Replies {
  private static final double RETRY_CHANCE = 0.2;

  /** A retry repeats one of so many recent writes. */
  private static final int RETRY_WINDOW = 8;

  private static final long ATTEMPT_NANOS_MEAN = 20_000_000;

  /** A slow attempt often outlasts its leader. */
  private static final long SLOW_ATTEMPT_NANOS_MEAN = 1_000_000_000;

  private static final double SLOW_ATTEMPT_CHANCE = 0.1;

  /** In one of so many seeds, the rows move to files after a few writes. */
  private static final int SEEDS_PER_LAYERED = 4;

  private static final int FINALIZE_REQUESTS_MAX = 5;
  private static final long FINALIZE_MS_MAX = 30_000;

  /** A transfer waits for most attempts, but not for all. */
  private static final long FINISH_MS_MAX = 1_000;

  private final Model<S> model;
  private final Consumer<Caller> setup;
  private final BiFunction<SimRandom, AppSimulation.Replies, ? extends Write<?>> writes;
  private final List<TaskHandler<?>> handlers = new ArrayList<>();
  private final List<Buffer> keyed = new ArrayList<>();
  private final Map<Class<?>, List<Reply<?, ?>>> replies = new HashMap<>();
  private final ServiceOracles oracles;
  private final long faultSeconds;
  private Optional<LayerOracles> layers = Optional.empty();
  private SimCluster cluster;
  private SimRandom random;

  /** The state machine of the member that starts next. */
  private ObservedMember<S> starting;

  SimulatedApp(
      Model<S> model,
      Consumer<Caller> setup,
      BiFunction<SimRandom, AppSimulation.Replies, ? extends Write<?>> writes,
      Collection<Function<SimulatedApp<?>, TaskHandler<?>>> workers,
      long faultSeconds) {
    this.faultSeconds = faultSeconds;
    this.oracles = new ServiceOracles(model);
    this.model = model.observed(oracles::handlerRuns);
    this.setup = setup;
    this.writes = writes;
    workers.forEach(worker -> handlers.add(worker.apply(this)));
  }

  Application<ObservedMember<S>> application(Consumer<? super S> invariant) {
    return new Application<>(
        () -> {
          starting = new ObservedMember<>(model, oracles, layers.map(LayerOracles::newVolume));
          return starting;
        },
        this::nextCommand,
        member -> {
          TestModel.requireNoFailure(member.machine(), null);
          if (member.machine().running() == model) {
            invariant.accept(member.machine().state());
          }
        },
        member -> member.machine().fullHash(),
        this);
  }

  @Override
  public void join(SimCluster joined) {
    cluster = joined;
    random = cluster.world().loop().random("callers and workers");
    oracles.join(cluster);
    if (model.isTransactional() && cluster.world().loop().seed() % SEEDS_PER_LAYERED == 0) {
      layers = Optional.of(new LayerOracles(cluster));
    }
    cluster.afterEachBoot(this::booted);
  }

  private void booted(SimNode node) {
    starting.runsOn(node);
    if (!handlers.isEmpty()) {
      TaskRunner runner = new TaskRunner(new Loop(node.machine().life().scheduler()));
      handlers.forEach(runner::add);
      RaftNode member = node.runtime();
      runner.attach(TestModel.GROUP_ID, starting.machine().evaluation().tasks(), member::apply);
    }
  }

  /** Returns a worker whose attempts are observed, and take virtual time. */
  <T> TaskHandler<T> handler(Class<T> type, WorkerOptions options, TaskWorker<T> worker) {
    String tag = model.registeredClass(Kind.TASK, type).tag();
    oracles.tasks().hasWorker(tag, options);
    TaskWorker<T> observed =
        task -> {
          oracles.tasks().attemptStarts(tag, task.id());
          Future<? extends Write<?>> outcome;
          try {
            outcome = worker.run(task);
          } catch (AssertionError e) {
            cluster
                .world()
                .loop()
                .fail("WORKER", "a worker's assertion does not hold: " + e.getMessage(), e);
            throw e;
          }
          Promise<Void> delay = Promise.promise();
          long meanNanos =
              random.chance(SLOW_ATTEMPT_CHANCE) ? SLOW_ATTEMPT_NANOS_MEAN : ATTEMPT_NANOS_MEAN;
          cluster.world().loop().after(1 + random.exponential(meanNanos), delay::complete);
          return delay
              .future()
              .compose(over -> outcome)
              .onSuccess(result -> oracles.tasks().attemptSucceeds(tag, task.id(), result != null));
        };
    return new TaskHandler<>(model, type, options, observed);
  }

  @Override
  public void setUp(UnaryOperator<Buffer> group) {
    if (!model.taskTags().isEmpty() || layers.isPresent()) {
      awaitNewestFormat();
    }
    setup.accept(
        new Caller() {
          @Override
          public <R> R apply(Write<R> write) {
            Buffer command = frameOf(write).toBuffer();
            Buffer reply = group.apply(command);
            completed(command, Future.succeededFuture(reply));
            return Replies.decode(model.writeOf(write), reply);
          }
        });
    // The members that they end must be back before the faults of the run end.
    layers.ifPresent(each -> each.injectFaults(TimeUnit.SECONDS.toNanos(faultSeconds) / 2));
  }

  /** A fault during the first moments could leave the group on a format without TaskOptions. */
  private void awaitNewestFormat() {
    Future<?> finalized = Future.failedFuture("not requested");
    for (int request = 0; request < FINALIZE_REQUESTS_MAX && finalized.failed(); request++) {
      if (cluster.runUntil(() -> cluster.leader() != null, FINALIZE_MS_MAX)) {
        RaftNode leader = cluster.leader().runtime();
        finalized = leader.finalizeUpgrade();
        cluster.runUntil(finalized::isComplete, FINALIZE_MS_MAX);
      }
    }
  }

  private Frame frameOf(Write<?> write) {
    return Frame.of(model.writeOf(write), write);
  }

  private Buffer nextCommand(SimRandom ofGenerator) {
    if (!keyed.isEmpty() && random.chance(RETRY_CHANCE)) {
      int back = (int) random.below(Math.min(keyed.size(), RETRY_WINDOW));
      return keyed.get(keyed.size() - 1 - back);
    }
    Frame frame = frameOf(writes.apply(ofGenerator, this));
    if (KeyedWrite.isIn(frame)) {
      keyed.add(frame.toBuffer());
    }
    return frame.toBuffer();
  }

  @Override
  public void completed(Buffer command, AsyncResult<Buffer> outcome) {
    Frame frame = Frame.parse(command);
    Buffer reply =
        outcome.cause() instanceof CommandRefusedException refusal
            ? refusal.toReply()
            : outcome.result();
    if (reply != null) {
      oracles.received(frame, reply);
      received(KeyedWrite.withoutKey(frame), Replies.withoutOutcome(reply));
    }
  }

  private void received(Frame write, Buffer reply) {
    Registered<S> type = model.tagged(Kind.WRITE, write.tag());
    try {
      Reply<?, ?> decoded = new Reply<>(type.decode(write.payload()), Replies.decode(type, reply));
      replies.computeIfAbsent(type.type(), none -> new ArrayList<>()).add(decoded);
    } catch (CommandRefusedException | Rejected | CodecException withoutValue) {
      // A caller would have an exception instead of a reply.
    }
  }

  @Override
  @SuppressWarnings("unchecked") // each list holds the writes of its class
  public <R, W extends Write<R>> List<Reply<W, R>> to(Class<W> type) {
    List<?> all = replies.getOrDefault(model.registeredClass(Kind.WRITE, type).type(), List.of());
    return Collections.unmodifiableList((List<Reply<W, R>>) all);
  }

  @Override
  public void settle(List<SimNode> healthy) {
    oracles.settle(healthy);
  }

  private record Loop(RaftScheduler scheduler) implements TaskRunner.Loop {
    @Override
    public void execute(Runnable task) {
      scheduler.execute(task);
    }

    @Override
    public Runnable schedule(long delayMs, Runnable task) {
      return scheduler.schedule(TimeUnit.MILLISECONDS.toNanos(delayMs), task)::cancel;
    }

    @Override
    public long random(long bound) {
      return scheduler.random(bound);
    }

    @Override
    public long finishMsMax() {
      return FINISH_MS_MAX;
    }
  }
}
