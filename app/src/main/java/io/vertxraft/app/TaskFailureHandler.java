package io.vertxraft.app;

/**
 * Reacts to a task that has failed for good: its last attempt has failed, or its result was
 * refused. It runs like the handler of a write, in the transaction that records the failure, and
 * ends the task. If it throws or refuses, or its changes do not fit the state, the task stays as a
 * failed one instead.
 *
 * <p>The receiver may have acted although an attempt has failed, for example after a timeout. A
 * success that arrives after this handler has run is discarded.
 *
 * @param <S> the type of the state
 * @param <T> the type of the tasks' values
 */
@FunctionalInterface
public interface TaskFailureHandler<S, T> {
  /**
   * Handles the failure.
   *
   * @param error the first 300 characters of its cause
   */
  void handle(S state, T task, String error, WriteContext context);
}
