package io.vertxraft.app;

import io.vertxraft.CommandRefusedException;

/**
 * Applies one type of write. It runs on every member, in log order, and again when the log is
 * replayed. It must therefore be deterministic, have no effect outside the state, and not block.
 *
 * @param <S> the type of the state
 * @param <W> the type of the write
 * @param <R> the type of the reply
 */
@FunctionalInterface
public interface WriteHandler<S, W, R> {
  /** The kind of the refusal that a caller receives if a managed model's handler has thrown. */
  String FAILED = "HANDLER_FAILED";

  /**
   * Changes the state. With a {@linkplain RaftModel#managed managed state}, any other exception
   * undoes the call, fails it with the kind {@link #FAILED} and raises an alarm; an {@link Error}
   * stops the member. With any other state, every exception but a refusal does.
   *
   * @return the reply, which is encoded at once and so may refer to the state
   * @throws CommandRefusedException to fail only this call. Its timers and events are discarded,
   *     and so are its changes to a managed state. Any other state keeps them, so validate first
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
