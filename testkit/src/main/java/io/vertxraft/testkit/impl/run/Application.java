package io.vertxraft.testkit.impl.run;

import io.vertx.core.AsyncResult;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.StateMachine;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/**
 * An application's state machine, workload and checks for the simulator.
 *
 * @param stateMachines supplies a new, empty state machine for each start of a member
 * @param commands generates a command
 * @param invariant throws if a state is invalid; called after each batch
 * @param stateHash a hash of the state, compared between members that have caught up
 * @param <S> type of the state machine
 */
public record Application<S extends StateMachine>(
    Supplier<S> stateMachines,
    Function<SimRandom, Buffer> commands,
    Consumer<? super S> invariant,
    ToLongFunction<? super S> stateHash,
    Companion companion) {
  /** Creates an application without a companion. */
  public Application(
      Supplier<S> stateMachines,
      Function<SimRandom, Buffer> commands,
      Consumer<? super S> invariant,
      ToLongFunction<? super S> stateHash) {
    this(stateMachines, commands, invariant, stateHash, new Companion() {});
  }

  /** The application's part in one run beside its state machines, such as workers and oracles. */
  public interface Companion {
    /** Learns the cluster, before any member starts. */
    default void join(SimCluster cluster) {}

    /** Prepares the state before the faults, with a function that applies a command once. */
    default void setUp(UnaryOperator<Buffer> apply) {}

    /** Learns the outcome of a generated command. */
    default void completed(Buffer command, AsyncResult<Buffer> outcome) {}

    /** Runs the cluster until its healthy members have done their remaining work. */
    default void settle(List<SimNode> healthy) {}
  }
}
