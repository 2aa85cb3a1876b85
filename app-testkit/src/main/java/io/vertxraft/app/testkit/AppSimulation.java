package io.vertxraft.app.testkit;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.testkit.run.Profile;
import io.vertxraft.testkit.run.RaftSimulation;
import io.vertxraft.testkit.run.SimulationBatch;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Tests a model by deterministic simulation; the typed form of {@link RaftSimulation}.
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
 * that throws anything but a refusal fails the run.
 *
 * @param <S> the type of the state
 */
public final class AppSimulation<S> {
  private final Model<S> model;
  private final RaftSimulation<ModelStateMachine<S>> simulation;
  private Consumer<? super S> invariant = state -> {};
  private boolean hasWrites;

  private AppSimulation(Model<S> model) {
    this.model = model;
    this.simulation =
        RaftSimulation.of(() -> new ModelStateMachine<>(model, Worker.INLINE).checkingMutations())
            .profile(Profile.SNAPSHOTS)
            .sessions(true)
            .invariant(this::check)
            .stateHash(ModelStateMachine::fullHash);
  }

  /** Creates a simulation. */
  public static <S> AppSimulation<S> of(RaftModel<S> model) {
    return new AppSimulation<>(Model.of(model));
  }

  /**
   * Sets the generator of writes, which is required. All randomness must come from its argument.
   */
  public AppSimulation<S> writes(Function<SimRandom, ? extends Write<?>> writes) {
    hasWrites = true;
    simulation.commands(
        random -> {
          Write<?> write = writes.apply(random);
          return Frame.of(model.writeOf(write), write).toBuffer();
        });
    return this;
  }

  /** Sets a check that throws if a state is invalid. It runs after each batch and each load. */
  public AppSimulation<S> invariant(Consumer<? super S> invariant) {
    this.invariant = invariant;
    return this;
  }

  private void check(ModelStateMachine<S> member) {
    TestModel.requireNoFailure(member, null);
    if (member.running() == model) {
      invariant.accept(member.state());
    }
  }

  /** Sets the inclusive range of seeds; 1 to 100 by default. */
  public AppSimulation<S> seeds(long first, long last) {
    simulation.seeds(first, last);
    return this;
  }

  /** Sets the virtual duration of the fault phase per seed; 20 s by default. */
  public AppSimulation<S> seconds(long seconds) {
    simulation.seconds(seconds);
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
    if (!hasWrites) {
      throw new IllegalStateException("nothing to simulate: call writes(...) before run()");
    }
    return simulation.run();
  }
}
