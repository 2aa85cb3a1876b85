package io.vertxraft.app;

import io.vertxraft.CommandRefusedException;

/**
 * Applies one type of write. It must have no effect outside the state, and must not block.
 *
 * <p>In a {@linkplain RaftModel#transactional transactional} model it runs on the leader, and again
 * if the call is retried before it has taken effect. In any other model it runs on every member and
 * in every replay of the log, so it must also be deterministic.
 *
 * @param <S> the type of the state
 * @param <W> the type of the write
 * @param <R> the type of the reply
 */
@FunctionalInterface
public interface WriteHandler<S, W, R> {
  /** The kind of the refusal that a caller receives if a handler has thrown and is undone. */
  String FAILED = "HANDLER_FAILED";

  /**
   * Changes the state. In a transactional or {@linkplain RaftModel#managed managed} model, an
   * exception undoes the call, fails it with the kind {@link #FAILED} and raises an alarm. So does
   * an {@link Error} in a transactional one. Otherwise anything but a refusal stops the member. A
   * call whose data a row or log entry cannot hold fails with the same kind, but raises no alarm.
   *
   * @return the reply, which is encoded at once and so may refer to the state
   * @throws CommandRefusedException to fail only this call. Its timers and events are discarded,
   *     and so are its changes to a row state. Any other state keeps them, so validate first. A
   *     {@link TemporaryRefusalException} does not use up an idempotency key
   */
  R handle(S state, W write, WriteContext context);

  /**
   * A {@link WriteHandler} without a reply.
   *
   * @param <S> the type of the state
   * @param <W> the type of the write
   */
  @FunctionalInterface
  interface WithoutReply<S, W> {
    /** Changes the state, like {@link WriteHandler#handle}. */
    void handle(S state, W write, WriteContext context);
  }
}
