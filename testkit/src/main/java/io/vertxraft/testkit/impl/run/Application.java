package io.vertxraft.testkit.impl.run;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.StateMachine;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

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
    ToLongFunction<? super S> stateHash) {}
