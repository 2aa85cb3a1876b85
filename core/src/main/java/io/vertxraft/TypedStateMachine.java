package io.vertxraft;

import io.vertx.core.Future;
import io.vertxraft.impl.state.Thrown;

/**
 * A state machine that applies application-defined commands one at a time. The contract of {@link
 * StateMachine} applies. Adapt it with {@link StateMachine#typed}.
 *
 * <p>Implement {@link StateMachine} directly if {@code apply} is asynchronous, for example to call
 * a database.
 *
 * @param <C> the type of commands and queries
 * @param <R> the type of replies and query results
 */
@FunctionalInterface
public interface TypedStateMachine<C, R> {
  /**
   * Applies a command.
   *
   * @param command the successfully decoded command
   * @param index the command's log index: the same on every member, never decreasing, and shared by
   *     all commands of one {@code applyAll}
   * @return the reply; any exception other than a refusal is fatal for the member
   * @throws CommandRefusedException to refuse the command before changing any state; only the
   *     caller's future fails
   */
  R apply(C command, long index);

  /**
   * Applies a command under the group's effective {@linkplain StateMachine#applicationVersion()
   * application version}. Override this method where behaviour differs between versions; the
   * default calls {@link #apply(Object, long)}.
   */
  default R apply(C command, long index, int applicationVersion) {
    return apply(command, index);
  }

  /**
   * Applies a command with all that the log records about it: its session, log time and application
   * version. The default calls {@link #apply(Object, long, int)}.
   *
   * @param entry the undecoded command
   */
  default R apply(C command, Command entry) {
    return apply(command, entry.index(), entry.applicationVersion());
  }

  /**
   * Does the work that is due by a {@linkplain Command#timeMs() log time}. Called before every
   * command and session end, and for every wake-up; an exception is fatal for the member.
   */
  default void advanceTo(long timeMs) {}

  /** See {@link StateMachine#wakeAtMs}; the wake-up arrives as a call of {@link #advanceTo}. */
  default long wakeAtMs() {
    return Long.MAX_VALUE;
  }

  /** Returns whether {@link #sessionEnded} is called; see {@link StateMachine#wantsSessionEnds}. */
  default boolean wantsSessionEnds() {
    return false;
  }

  /**
   * Handles the expiry or closing of a session, if {@link #wantsSessionEnds} is true. An exception
   * is fatal for the member.
   */
  default void sessionEnded(long sessionId, long index) {}

  /** See {@link StateMachine#applicationVersion}. */
  default int applicationVersion() {
    return 0;
  }

  /**
   * Returns the lowest application version that can apply a command. The command is rejected until
   * all members support that version. Called on any thread, so it must not use the state.
   *
   * @return 0 by default; an exception rejects the command
   */
  default int requiredVersion(C command) {
    return 0;
  }

  /** See {@link StateMachine#destroy}. */
  default Future<Void> destroy() {
    return Future.succeededFuture();
  }

  /** See {@link StateMachine#stateChecksum}. */
  default Future<Long> stateChecksum() {
    return Future.succeededFuture();
  }

  /**
   * Answers a query without changing the state; see {@link StateMachine#query}.
   *
   * @return the result; an exception fails only this read
   */
  default R query(C query) {
    throw new Thrown.Aborted(
        getClass().getName() + " does not support queries: override TypedStateMachine.query");
  }

  /** See {@link StateMachine#changes}. The watch's query is decoded by the command codec. */
  default Changes changes(C query, long fromIndex, int bytesMax) {
    throw new Thrown.Aborted(
        getClass().getName() + " does not support watches: override TypedStateMachine.changes");
  }

  /** See {@link StateMachine#durableAppliedIndex}. */
  default Future<Long> durableAppliedIndex() {
    return StateMachine.NOTHING_DURABLE;
  }

  /** See {@link StateMachine#saveSnapshot}. */
  default Future<Void> saveSnapshot(SnapshotWriter writer) {
    return Future.failedFuture(SnapshotsUnsupportedException.of(getClass(), "saveSnapshot"));
  }

  /** See {@link StateMachine#loadSnapshot}. */
  default Future<Void> loadSnapshot(SnapshotReader reader) {
    return Future.failedFuture(SnapshotsUnsupportedException.of(getClass(), "loadSnapshot"));
  }
}
