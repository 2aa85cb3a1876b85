package io.vertxraft.impl.state;

import io.vertx.core.buffer.Buffer;
import java.util.Optional;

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
   * @param wallMs the time of day on which a quorum agrees, if the state {@linkplain #usesTimeOfDay
   *     uses it}
   * @param passedWallMs a time that the wall clocks of the leader and of a quorum have passed;
   *     {@link Long#MIN_VALUE} if none is known, or if no background work is allowed
   * @param seed differs between groups and between the starts of a member; for unique ids
   * @param isWallDisputed whether no quorum agrees on the time of day; {@code wallMs} is then the
   *     leader's own, and is only fit for display
   */
  record Moment(
      long term,
      long timeMs,
      int applicationVersion,
      int formatVersion,
      int entryBytesMax,
      long lastIndex,
      long wallMs,
      long passedWallMs,
      long seed,
      boolean isWallDisputed) {}

  /**
   * Returns whether commands are evaluated under an application version, and so under all higher
   * ones. The result must be a constant; any thread may ask for it.
   */
  boolean evaluatesAt(int applicationVersion);

  /**
   * Returns whether evaluations depend on {@link Moment#wallMs} or {@link Moment#passedWallMs}, so
   * that a leader must compare its clock with those of the voters. The result must be a constant.
   */
  default boolean usesTimeOfDay() {
    return false;
  }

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
   * Returns whether no further batch may be evaluated until the earlier ones are applied; any
   * thread may ask.
   */
  default boolean awaitsApply() {
    return false;
  }

  /**
   * Returns the wall-clock time from which the applied state has background work, or {@link
   * Long#MAX_VALUE}; any thread may ask. The work is due once {@link Moment#passedWallMs} reaches
   * it.
   */
  default long nextDeadlineMs() {
    return Long.MAX_VALUE;
  }

  /**
   * Learns whether this member leads, has applied the entries of earlier terms, and accepts
   * commands. Called on the node's context at each change, and must return at once.
   */
  default void servesAsLeader(boolean serves) {}

  /**
   * Does one short piece of that work on the fork. Commands run between two pieces.
   *
   * @return its effects; null if there is none
   */
  default Buffer evaluateBackground(Moment at) {
    return null;
  }

  /** Returns the records of this state's workers, if it can have any. The result is a constant. */
  default Optional<WorkerRecords> workerRecords() {
    return Optional.empty();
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
