package io.vertxraft.app;

import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import java.util.UUID;

/**
 * Gives a handler time, randomness, timers and events that agree with the group's history. It is
 * valid only until the handler returns.
 */
public interface WriteContext {
  /**
   * Not for transactional models, which have {@link #revision()}: returns the log index of the
   * write, which the writes of one {@link AppClient#applyEach} share. A timer has the index of the
   * write that scheduled it.
   *
   * @throws IllegalStateException in a transactional model, whose handlers run before the log
   */
  long index();

  /**
   * Returns a number that is unique to this call of the handler and higher than all earlier ones.
   * Use it as an id or a fencing token. Revisions have gaps, and do not depend on the events that
   * handlers emit.
   */
  long revision();

  /**
   * Returns the session of the caller, or the session that has ended; 0 for a timer, and for the
   * write that a worker returns.
   */
  long sessionId();

  /**
   * Returns the log time in milliseconds, or the due time for a timer unless the model is
   * transactional. Log time starts at 0, never decreases, and stops while the group has no leader.
   * It is not wall-clock time.
   */
  long timeMs();

  /**
   * Only for transactional models: returns the time of day, in whole milliseconds. That is the
   * leader's clock, or the median of the voters' clocks if the two differ by more than a second. It
   * is constant during a call, and tests can control it. Like any wall clock, it may go back.
   *
   * @throws IllegalStateException in another model, whose handlers must be deterministic; or while
   *     the clocks of no quorum agree within 30 s, in which case the caller may retry
   */
  default Instant now() {
    throw new UnsupportedOperationException("this context does not support now");
  }

  /** Returns the group's effective {@linkplain RaftModel#version version} at this write. */
  int version();

  /**
   * Returns a {@link java.security.SecureRandom} in a transactional model. In any other model, and
   * in {@code TestModel} and {@code AppSimulation}, the generator is seeded from the revision, so
   * its values are predictable and the same in every group.
   */
  Random random();

  /**
   * Applies a write once the log time has advanced by {@code delay}. Its reply or refusal is
   * discarded. Timers survive failovers and restarts, and fire in the order of their due times. In
   * a transactional model, a timer whose handler fails runs again after a minute.
   *
   * @param delay at least one millisecond is used
   * @param write a registered write; it is encoded at once
   * @return the timer's id, which is positive and never reused
   * @throws IllegalArgumentException if the write is not registered
   * @throws io.vertxraft.CodecException if it cannot be encoded, or in a transactional model would
   *     lose the value of a hidden field
   */
  long schedule(Duration delay, Write<?> write);

  /**
   * Cancels a timer.
   *
   * @return false if the timer has fired, was cancelled or never existed
   */
  boolean cancel(long timerId);

  /**
   * Only for transactional models: adds a task that exists if and only if this call commits. Its
   * {@linkplain RaftApp#worker worker} then runs it on the leader.
   *
   * @param task of a {@linkplain RaftModel#task registered} class; it is encoded at once, and may
   *     take a third of {@code commandBytesMax}
   * @return its {@link Task#id()}
   * @throws IllegalArgumentException if the class is not registered
   * @throws io.vertxraft.CodecException if it cannot be encoded, or would lose the value of a
   *     hidden field
   */
  default UUID enqueue(Object task) {
    throw new UnsupportedOperationException("this context does not support tasks");
  }

  /**
   * Like {@link #enqueue(Object)}, with a key that orders the task, or with a delay.
   *
   * @throws IllegalStateException until an upgrade from release 0.0.10 is finalized
   */
  default UUID enqueue(Object task, TaskOptions options) {
    throw new UnsupportedOperationException("this context does not support tasks");
  }

  /**
   * Cancels a task for which no attempt has been recorded, so that its worker is never called.
   *
   * @return false if the receiver may have acted: the task has ended, has had an attempt, or was
   *     enqueued before an upgrade from release 0.0.10 was finalized. Unless it has ended, it
   *     continues
   */
  default boolean cancel(UUID taskId) {
    throw new UnsupportedOperationException("this context does not support tasks");
  }

  /**
   * Only for transactional models: erases the stored replies of the idempotency keys of a
   * {@linkplain Idempotent#of(String, String, Write) scope}. The keys stay, so from this call on, a
   * repeat is refused with {@link Idempotent#REPLY_ERASED}, and has no effect.
   *
   * <p>The leader rewrites the rows in the following entries. A key that the scope gets until then,
   * such as that of this call, may lose its reply too.
   *
   * @throws IllegalStateException until an upgrade from release 0.0.10 is finalized
   */
  default void eraseReplies(String scope) {
    throw new UnsupportedOperationException("this context does not support idempotency keys");
  }

  /**
   * Publishes an event to the readers of {@link AppClient#events()}.
   *
   * @param event of a {@linkplain RaftModel#event registered} class; it is encoded at once
   * @throws IllegalArgumentException if the class is not registered
   */
  void emit(Object event);
}
