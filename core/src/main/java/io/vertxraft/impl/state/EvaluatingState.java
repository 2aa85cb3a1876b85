package io.vertxraft.impl.state;

import io.vertx.core.buffer.Buffer;

/**
 * Implemented by a state machine whose commands run only on the leader, before the log. The leader
 * evaluates them on a fork of the state. The log carries their effects, which every member receives
 * in {@code apply} in place of the commands.
 *
 * <p>Invariant (I35): an entry takes effect only if it was evaluated on the result of the last
 * evaluated entry that took effect before it.
 *
 * <p>Unless noted otherwise, the methods are called on the state machine's context. An exception is
 * fatal for the member, except that an {@link OutOfMemoryError} in {@link #evaluate} only rejects
 * the command and discards the fork.
 */
public interface EvaluatingState {
  /** A limit for the effects of a command is at least this. */
  int EFFECTS_BYTES_MIN = 5;

  /**
   * The conditions of an evaluation.
   *
   * @param timeMs the leader's log time
   * @param entryBytesMax the limit for all effects in one entry
   * @param lastIndex an index that precedes the entries of these calls, for reports
   */
  record Moment(
      long term,
      long timeMs,
      int applicationVersion,
      int formatVersion,
      int entryBytesMax,
      long lastIndex) {}

  /**
   * Returns whether commands are evaluated under an application version, and so under all higher
   * ones. The result must be a constant; any thread may ask for it.
   */
  boolean evaluatesAt(int applicationVersion);

  /** Replaces the fork with one of the applied state. Called between batches. */
  void restart();

  /**
   * Returns whether a leader has work that waits for no command and no timer; any thread may ask.
   * It must become false once the results of {@link #evaluateBackground} are applied. It must be
   * false before the first command, or the group could neither take its first format version nor be
   * discarded as a second group.
   */
  default boolean hasBackgroundWork() {
    return false;
  }

  /**
   * Does one short piece of that work on the fork. Commands run between two pieces.
   *
   * @return its effects; null if there is none
   */
  default Buffer evaluateBackground(Moment at) {
    return null;
  }

  /**
   * Does one piece of work that is due without a command, such as a timer, on the fork.
   *
   * @return its effects; null if nothing is due
   */
  Buffer evaluateDue(Moment at);

  /**
   * Runs a validated command on the fork.
   *
   * @param bytesMax the limit for its effects, which must be kept by refusing the command
   * @return its effects, including its reply
   */
  Buffer evaluate(Moment at, long sessionId, Buffer command, int bytesMax);

  /** Names what is being evaluated, for the report of a slow call; may be called on any thread. */
  String evaluating();
}
