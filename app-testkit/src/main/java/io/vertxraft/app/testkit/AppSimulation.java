package io.vertxraft.app.testkit;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.TaskWorker;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.worker.TaskHandler;
import io.vertxraft.testkit.impl.run.ApplicationBatch;
import io.vertxraft.testkit.run.Profile;
import io.vertxraft.testkit.run.SimulationBatch;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Tests a model by deterministic simulation; the typed form of {@link
 * io.vertxraft.testkit.run.RaftSimulation}.
 *
 * <pre>{@code
 * AppSimulation.of(BANK)
 *     .writes(random -> new Deposit("a" + random.below(5), random.below(100)))
 *     .invariant(accounts -> assertThat(accounts.balances().values()).allMatch(b -> b >= 0))
 *     .run();
 * }</pre>
 *
 * <p>Each seed runs real members in virtual time, under crashes, partitions and slow disks. Members
 * take snapshots in every run. Their replies, states, timers and events are compared. A handler
 * that throws anything but a refusal fails the run. Only a failing run logs its last lines.
 *
 * <p>Each run also checks the guarantees of idempotency keys, expiry and tasks, while wall clocks
 * jump by up to a day. In every fourth seed, the rows of a transactional model move to files, as if
 * they exceeded the heap.
 *
 * @param <S> the type of the state
 */
public final class AppSimulation<S> {
  /** Applies the writes of a {@linkplain #setup setup}. */
  public interface Caller {
    /** Applies a write exactly once, and returns its reply or throws its refusal. */
    <R> R apply(Write<R> write);
  }

  /** A write that has succeeded, with its reply. */
  public record Reply<W, R>(W write, R value) {}

  /** The replies that the callers of one run have received. */
  public interface Replies {
    /** Returns those to the writes of a class, oldest first, including those of the setup. */
    <R, W extends Write<R>> List<Reply<W, R>> to(Class<W> type);
  }

  private final Model<S> model;
  private final ApplicationBatch simulation = new ApplicationBatch();
  private final Map<String, Function<SimulatedApp<?>, TaskHandler<?>>> workers = new TreeMap<>();
  private Consumer<Caller> setup = caller -> {};
  private BiFunction<SimRandom, Replies, ? extends Write<?>> writes;
  private Consumer<? super S> invariant = state -> {};
  private Profile profile = Profile.SNAPSHOTS;
  private long seconds = 20;

  private AppSimulation(Model<S> model) {
    this.model = model;
    simulation.profile(profile);
    simulation.seconds(seconds);
    simulation.sessions(true);
  }

  /** Creates a simulation. */
  public static <S> AppSimulation<S> of(RaftModel<S> model) {
    return new AppSimulation<>(Model.of(model).seeded());
  }

  /** Sets what each run does first, before any fault and any generated write. */
  public AppSimulation<S> setup(Consumer<Caller> setup) {
    this.setup = setup;
    return this;
  }

  /**
   * Sets the generator of writes, which is required. All randomness must come from its argument.
   * Some writes with an idempotency key are sent again, as a caller's retry would be.
   */
  public AppSimulation<S> writes(Function<SimRandom, ? extends Write<?>> writes) {
    return writes((random, replies) -> writes.apply(random));
  }

  /** Like {@link #writes(Function)}, for writes that use earlier replies, such as an id. */
  public AppSimulation<S> writes(BiFunction<SimRandom, Replies, ? extends Write<?>> writes) {
    this.writes = writes;
    return this;
  }

  /** Calls {@link #worker(Class, WorkerOptions, TaskWorker)} with default options. */
  public <T> AppSimulation<S> worker(Class<T> type, TaskWorker<T> worker) {
    return worker(type, new WorkerOptions(), worker);
  }

  /**
   * Adds a worker to every member. It must return a completed future that depends only on its task;
   * the simulation delays that outcome. Several seeds call it concurrently.
   *
   * @throws IllegalArgumentException if the class is no task of the model
   * @throws IllegalStateException if it has a worker already
   */
  public <T> AppSimulation<S> worker(Class<T> type, WorkerOptions options, TaskWorker<T> worker) {
    TaskHandler<T> plain = new TaskHandler<>(model, type, options, worker);
    WorkerOptions copy = new WorkerOptions(options);
    if (workers.putIfAbsent(plain.tag(), run -> run.handler(type, copy, worker)) != null) {
      throw plain.duplicate();
    }
    return this;
  }

  /** Sets a check that throws if a state is invalid. It runs after each batch and each load. */
  public AppSimulation<S> invariant(Consumer<? super S> invariant) {
    this.invariant = invariant;
    return this;
  }

  /** Sets the inclusive range of seeds; 1 to 100 by default. */
  public AppSimulation<S> seeds(long first, long last) {
    simulation.seeds(first, last);
    return this;
  }

  /** Sets the virtual duration of the fault phase per seed; 20 s by default. */
  public AppSimulation<S> seconds(long seconds) {
    simulation.seconds(seconds);
    this.seconds = seconds;
    return this;
  }

  /** Sets the writes per virtual second; derived from the seed by default. */
  public AppSimulation<S> writesPerSecond(double writesPerSecond) {
    simulation.commandsPerSecond(writesPerSecond);
    return this;
  }

  /** Sets the faults; by default all of them, with snapshots in every run. */
  public AppSimulation<S> profile(Profile profile) {
    simulation.profile(profile);
    this.profile = profile;
    return this;
  }

  /** Sets how many seeds run in parallel; one per processor by default. */
  public AppSimulation<S> threads(int threads) {
    simulation.threads(threads);
    return this;
  }

  /**
   * Runs the seeds, and stops at the first failure.
   *
   * @return statistics of the runs
   * @throws AssertionError with the violation and the seed that reproduces it
   * @throws IllegalStateException if {@link #writes} was not called
   */
  public SimulationBatch.Summary run() {
    if (writes == null) {
      throw new IllegalStateException("nothing to simulate: call writes(...) before run()");
    }
    return simulation.run(
        () ->
            new SimulatedApp<>(
                    model, setup, writes, workers.values(), profile == Profile.CALM ? 0 : seconds)
                .application(invariant));
  }
}
