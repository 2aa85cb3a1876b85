package io.vertxraft.testkit.run;

import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.state.EvaluatingState;
import io.vertxraft.impl.state.ObservedState;

/** Lets a member find an application's {@link EvaluatingState} inside the simulator's wrappers. */
final class ExposedStateMachine extends DelegatingStateMachine implements ObservedState.Wrapper {
  private final EvaluatingState evaluating;

  private ExposedStateMachine(StateMachine outermost, EvaluatingState evaluating) {
    super(outermost);
    this.evaluating = evaluating;
  }

  /** Returns {@code outermost} itself unless the application evaluates under its own version. */
  static StateMachine of(StateMachine outermost, StateMachine application) {
    EvaluatingState evaluating = EvaluatingState.of(application);
    return evaluating != null && evaluating.evaluatesAt(outermost.applicationVersion())
        ? new ExposedStateMachine(outermost, evaluating)
        : outermost;
  }

  @Override
  public Object wrapped() {
    return evaluating;
  }
}
