package io.vertxraft.testkit.linearizability;

/**
 * A lock that has at most one holder, and whose positive fencing tokens rise strictly.
 *
 * <p>Record an {@link Acquire} for each grant, from the request until its answer, and omit requests
 * that failed. Record a {@link Release} for each grant too. It is called at the last time at which
 * the holder trusted the lock, and its outcome is unknown if the holder has lost the lock or has
 * died. The output of every operation is {@code true}.
 */
public final class FencedLockModel
    implements Model<FencedLockModel.State, FencedLockModel.Input, Boolean> {

  /** Creates the model. */
  public FencedLockModel() {}

  /**
   * The state of a lock.
   *
   * @param token the token of the last grant, or 0
   * @param held whether that grant is in force
   */
  public record State(long token, boolean held) {}

  /** An operation on a lock. */
  public sealed interface Input {
    /** Returns the fencing token of the grant. */
    long token();
  }

  /** Takes a free lock, with a token above all earlier ones. */
  public record Acquire(long token) implements Input {
    @Override
    public String toString() {
      return "acquire " + token;
    }
  }

  /** Frees the lock, which must be held with this token. */
  public record Release(long token) implements Input {
    @Override
    public String toString() {
      return "release " + token;
    }
  }

  @Override
  public State initial() {
    return new State(0, false);
  }

  @Override
  public Transition<State, Boolean> apply(State state, Input input) {
    boolean acquires = input instanceof Acquire;
    boolean isLegal =
        acquires
            ? !state.held && input.token() > state.token
            : state.held && input.token() == state.token;
    return new Transition<>(isLegal ? new State(input.token(), acquires) : state, isLegal);
  }

  @Override
  public boolean canLeadTo(State state, Input input, Boolean output) {
    return !Boolean.TRUE.equals(output) || input.token() >= state.token;
  }
}
