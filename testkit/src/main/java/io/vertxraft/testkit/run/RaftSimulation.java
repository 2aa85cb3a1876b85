package io.vertxraft.testkit.run;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.CodecException;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.StateMachine;
import io.vertxraft.TypedStateMachine;
import io.vertxraft.testkit.impl.run.Application;
import io.vertxraft.testkit.impl.run.ApplicationBatch;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Tests an application's state machine by deterministic simulation. Each seed runs real members
 * under crashes, partitions and slow disks. The simulation detects replies that differ between
 * members or after a restart, states that diverge at the same applied index, and violations of your
 * own invariant.
 *
 * <pre>{@code
 * RaftSimulation.of(Counter::new)
 *     .commands(random -> Buffer.buffer("add " + random.below(10)))
 *     .invariant(counter -> assertThat(counter.value()).isNotNegative())
 *     .stateHash(Counter::value)
 *     .seeds(1, 100)
 *     .run();
 * }</pre>
 *
 * <p>A member gets a new state machine from the supplier at each start, as a restarted process
 * does. Each state machine runs on one thread, but different seeds run concurrently.
 *
 * @param <S> type of the state machine
 */
public final class RaftSimulation<S extends StateMachine> {
  private final Supplier<S> stateMachines;
  private final ApplicationBatch batch = new ApplicationBatch();
  private Function<SimRandom, Buffer> commands;
  private Consumer<? super S> invariant = state -> {};
  private ToLongFunction<? super S> stateHash = state -> 0;

  private RaftSimulation(Supplier<S> stateMachines) {
    this.stateMachines = Objects.requireNonNull(stateMachines, "stateMachines");
  }

  /**
   * Creates a simulation. {@code stateMachines} must return a new, empty state machine on each
   * call.
   */
  public static <S extends StateMachine> RaftSimulation<S> of(Supplier<S> stateMachines) {
    return new RaftSimulation<>(stateMachines);
  }

  /**
   * Creates a simulation of a typed state machine, as {@link StateMachine#typed} runs it. Checks
   * reach it through {@link Typed#state()}.
   */
  public static <C, R, T extends TypedStateMachine<C, R>> RaftSimulation<Typed<T>> typed(
      Codec<C> commandCodec, Codec<R> replyCodec, Supplier<T> stateMachines) {
    return of(
        () -> {
          T state = stateMachines.get();
          return new Typed<>(StateMachine.typed(commandCodec, replyCodec, state), state);
        });
  }

  /**
   * A typed state machine with its codecs.
   *
   * @param <T> the application's class
   */
  public static final class Typed<T> extends DelegatingStateMachine {
    private final T state;

    private Typed(StateMachine adapter, T state) {
      super(adapter);
      this.state = state;
    }

    /** Returns the application's object. */
    public T state() {
      return state;
    }
  }

  /** Like {@link #commands(Function)}, for commands that a codec encodes. */
  public <C> RaftSimulation<S> commands(Codec<C> codec, Function<SimRandom, ? extends C> typed) {
    return commands(
        random -> {
          C command = typed.apply(random);
          try {
            return codec.encode(command);
          } catch (Exception e) {
            throw new CodecException("a generated command cannot be encoded: " + e, false, e);
          }
        });
  }

  /**
   * Sets the command generator, which is required. It must take all randomness from its argument.
   */
  public RaftSimulation<S> commands(Function<SimRandom, Buffer> newCommands) {
    this.commands = newCommands;
    return this;
  }

  /** Sets a check that runs after each batch and throws if the state is invalid. */
  public RaftSimulation<S> invariant(Consumer<? super S> newInvariant) {
    this.invariant = newInvariant;
    return this;
  }

  /**
   * Sets the state hash, which is compared between members at the same applied index. Equal states
   * must have equal hashes.
   */
  public RaftSimulation<S> stateHash(ToLongFunction<? super S> newStateHash) {
    this.stateHash = newStateHash;
    return this;
  }

  /** Sets the fault profile. The default injects all faults, with snapshots in half of the runs. */
  public RaftSimulation<S> profile(Profile newProfile) {
    batch.profile(newProfile);
    return this;
  }

  /** Sets the inclusive range of seeds; 1 to 100 by default. */
  public RaftSimulation<S> seeds(long first, long last) {
    batch.seeds(first, last);
    return this;
  }

  /** Sets the virtual duration of the fault phase per seed; 20 s by default. */
  public RaftSimulation<S> seconds(long seconds) {
    batch.seconds(seconds);
    return this;
  }

  /** Sets the commands per virtual second; derived from the seed by default. */
  public RaftSimulation<S> commandsPerSecond(double newCommandsPerSecond) {
    batch.commandsPerSecond(newCommandsPerSecond);
    return this;
  }

  /**
   * Sets whether commands go through sessions, which is false by default. They then carry the
   * current log time, and the session of a member that has crashed expires after three seconds.
   */
  public RaftSimulation<S> sessions(boolean usesSessions) {
    batch.sessions(usesSessions);
    return this;
  }

  /** Sets how many seeds run in parallel; one per processor by default. */
  public RaftSimulation<S> threads(int newThreads) {
    batch.threads(newThreads);
    return this;
  }

  /**
   * Runs the seeds, and stops at the first failure. Only a failing run logs its last lines.
   *
   * @return statistics of the runs
   * @throws AssertionError if an invariant is violated; the report names the seed that reproduces
   *     the run
   * @throws IllegalStateException if {@link #commands} was not called
   */
  public SimulationBatch.Summary run() {
    if (commands == null) {
      throw new IllegalStateException("nothing to simulate: call commands(...) before run()");
    }
    Application<S> application = new Application<>(stateMachines, commands, invariant, stateHash);
    return batch.run(() -> application);
  }
}
