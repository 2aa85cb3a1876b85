package io.vertxraft.runtime.context;

import static io.vertxraft.runtime.context.Wrapped.find;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.layers.LayeredState;
import io.vertxraft.impl.state.ConvertingState;
import io.vertxraft.impl.state.CountedState;
import io.vertxraft.impl.state.EvaluatingState;
import io.vertxraft.impl.state.ObservedState;
import io.vertxraft.impl.state.PresenceState;
import io.vertxraft.impl.state.PublishedState;
import io.vertxraft.impl.state.TimedState;
import io.vertxraft.impl.state.WitnessState;
import java.util.Optional;

/**
 * The internal interfaces that a state machine implements, inside any wrappers. If several layers
 * implement one, the outermost counts. A feature is optional if having it changes what the member
 * does; for the others, a state machine without the feature gets one that does nothing.
 *
 * @param observed reports the state's problems and sizes
 * @param evaluating evaluates commands before the log
 * @param timed has timers
 * @param presence has clients that join
 * @param converting converts its data when the version changes
 * @param counted counts its size
 * @param layered can move its rows to files
 * @param published may let queries run on other threads
 * @param isWitness whether it stands for a member without a state
 * @param isWrapped whether a wrapper of the application hides {@code published}
 */
public record StateFeatures(
    ObservedState observed,
    EvaluatingState evaluating,
    Optional<TimedState> timed,
    Optional<PresenceState> presence,
    Optional<ConvertingState> converting,
    Optional<CountedState> counted,
    Optional<LayeredState> layered,
    Optional<PublishedState> published,
    boolean isWitness,
    boolean isWrapped) {

  /** Finds the features of a state machine. */
  public static StateFeatures of(StateMachine stateMachine) {
    Optional<PublishedState> published = find(stateMachine, PublishedState.class);
    return new StateFeatures(
        find(stateMachine, ObservedState.class).orElse(ObservedState.NONE),
        find(stateMachine, EvaluatingState.class).orElse(new NeverEvaluating()),
        find(stateMachine, TimedState.class),
        find(stateMachine, PresenceState.class),
        find(stateMachine, ConvertingState.class),
        find(stateMachine, CountedState.class),
        find(stateMachine, LayeredState.class),
        published,
        find(stateMachine, WitnessState.class).isPresent(),
        Wrapped.behindLibrary(stateMachine) != published.orElse(null));
  }

  /** Evaluates under no version, so its other methods are never called. */
  private static final class NeverEvaluating implements EvaluatingState {
    @Override
    public boolean evaluatesAt(int applicationVersion) {
      return false;
    }

    @Override
    public void restart() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Buffer evaluateDue(Moment at) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Buffer evaluate(Moment at, long sessionId, Buffer command, int bytesMax) {
      throw new UnsupportedOperationException();
    }

    @Override
    public String evaluating() {
      throw new UnsupportedOperationException();
    }
  }
}
