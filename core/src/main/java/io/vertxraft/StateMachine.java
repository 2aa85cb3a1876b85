package io.vertxraft;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.state.Thrown;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The application's replicated state.
 *
 * <p>A state machine must be deterministic: the same commands in the same order must produce the
 * same state and replies on every member. Do not use clocks, random numbers or iteration orders
 * that differ between JVMs.
 *
 * <p>Calls are made one at a time, in log order, on the context selected by {@link
 * RaftOptions#setStateMachineThreading}. Each call starts after the previous one has returned.
 * Applying a batch and loading a snapshot also wait for the previous batch's future. A call
 * therefore sees the same state until it returns. Commands committed while a batch is being applied
 * form the next batch.
 *
 * <table>
 *   <caption>Operations allowed inside a call</caption>
 *   <tr><th>threading</th><th>compute</th><th>block</th><th>{@link Future#await()}</th></tr>
 *   <tr><td>{@code EVENT_LOOP}</td><td>briefly</td><td>no</td><td>no</td></tr>
 *   <tr><td>{@code WORKER}</td><td>yes</td><td>yes</td><td>no</td></tr>
 *   <tr><td>{@code VIRTUAL_THREAD}</td><td>yes</td><td>yes</td><td>yes, in every method</td></tr>
 * </table>
 *
 * <p>While a call awaits, the context's handlers and timers keep running, but no other call starts,
 * so this member neither applies commands nor serves reads. Return a future instead to let other
 * calls proceed. Never await a command or read of the same group: it waits for the current call
 * until it times out.
 *
 * <p>Closing the member completes after the last call.
 */
@FunctionalInterface
public interface StateMachine {
  /**
   * The default result of {@link #durableAppliedIndex}: the state is rebuilt from the snapshot and
   * the log at each start. Such a state machine receives commands as soon as a quorum has them on
   * disk, possibly before this member does.
   */
  Future<Long> NOTHING_DURABLE = Future.succeededFuture(0L);

  /** The highest {@linkplain #applicationVersion() application version}. */
  int APPLICATION_VERSION_MAX = 65_535;

  /** The highest {@linkplain #formatVersion() format version}. */
  int FORMAT_VERSION_MAX = 15;

  /**
   * Applies committed commands in order.
   *
   * <p>After a restart the log is replayed, starting after the loaded snapshot or {@link
   * #durableAppliedIndex()}.
   *
   * @param batch at least one command. Indexes are in order but may have gaps, because the log also
   *     holds internal entries; commands submitted together share an index
   * @return one reply per command, in order; the next batch waits for this future. A failed future,
   *     an exception or a wrong number of replies is fatal for this member, because its state can
   *     no longer be trusted; use {@link CommandFailedException} to identify the command. To refuse
   *     a command, reply with {@link CommandRefusedException#toReply()}, which fails only the
   *     caller's future. Null means an empty reply. Replies must not be modified afterwards,
   *     because sessions cache them
   */
  Future<List<Buffer>> apply(List<Command> batch);

  /**
   * Answers a query from {@link RaftNode#read} without changing the state.
   *
   * <p>Called between batches, on the same context as {@link #apply}. The next batch does not wait
   * for the future, so capture any state that the result needs before returning.
   *
   * @param query the query passed to {@code read}
   * @return the result; an exception or a failed future fails only this read. A client gets only
   *     the exception's class, unless it is a {@link CommandRefusedException}
   */
  default Future<Buffer> query(Buffer query) {
    return Future.failedFuture(
        new Thrown.Aborted(
            getClass().getName() + " does not support queries: override StateMachine.query"));
  }

  /**
   * Returns the events that a {@linkplain RaftNode#watch watch} has not seen yet, without changing
   * the state. {@link ChangeBuffer} implements this method.
   *
   * <p>Called between batches, on the same context as {@link #apply}, and only if commands may have
   * been applied from {@code fromIndex} on. It runs after each batch for each distinct query that
   * is waiting, so it must be fast. All members must report the same events for a query, but may
   * retain different amounts.
   *
   * @param query the query passed to {@code watch}, which selects the events
   * @param fromIndex the first log index of interest
   * @param bytesMax the size limit of the page. A page holds all matching events of an index or
   *     none, and those of its first index may exceed the limit
   * @return the matching events in log order, {@link Changes#NONE}, or {@link Changes#GONE} if some
   *     may have been discarded. An exception fails only this watch
   */
  default Changes changes(Buffer query, long fromIndex, int bytesMax) {
    throw new Thrown.Aborted(
        getClass().getName() + " does not support watches: override StateMachine.changes");
  }

  /**
   * Returns the last log index whose effects the state machine has persisted itself. Called once at
   * startup; applying resumes after this index.
   *
   * <p>State and index must be persisted atomically. Otherwise a crash between the two writes
   * causes a command to be applied twice or not at all.
   *
   * <p>A state machine that overrides this method receives only commands that are on this member's
   * own disk, so the state is never ahead of the log after a crash or power loss. A restored backup
   * replaces the state of a former group; any other state that is ahead of its group fails the
   * member.
   *
   * @return 0 if nothing is persisted yet. The default, {@link #NOTHING_DURABLE}, declares a state
   *     machine that starts empty and is rebuilt from the log. An instance that an earlier node has
   *     used is then rejected, so that the log is not replayed on top of old state
   */
  default Future<Long> durableAppliedIndex() {
    return NOTHING_DURABLE;
  }

  /**
   * Writes a snapshot of the current state, so that the log can be compacted.
   *
   * <p>Called between batches, on the same context as {@link #apply}. The next batch does not wait
   * for the future. Capture the state before returning (with a copy, a copy-on-write structure or a
   * database snapshot) and write it while commands are applied. On a virtual thread the method may
   * instead write the live state and await each write; applying then pauses until it returns. Only
   * one save is in progress at a time, unless an aborted one has not ended yet; see {@link
   * SnapshotWriter#givenUp()}.
   *
   * <pre>{@code
   * public Future<Void> saveSnapshot(SnapshotWriter writer) {
   *   return writer.write(Json.encodeToBuffer(balances));
   * }
   * }</pre>
   *
   * @param writer receives the snapshot's files
   * @return completes when everything is written. On failure the snapshot is discarded, the log is
   *     kept, and an alarm is raised unless the cause is a {@link SnapshotPostponedException}. The
   *     default reports that snapshots are unsupported: no more are requested, and the log grows
   *     without bound
   */
  default Future<Void> saveSnapshot(SnapshotWriter writer) {
    return Future.failedFuture(SnapshotsUnsupportedException.of(getClass(), "saveSnapshot"));
  }

  /**
   * Replaces the state with that of a snapshot, taken either by this member before a restart or by
   * another member.
   *
   * <p>Called between batches, on the same context as {@link #apply}. The next batch waits for the
   * future. A state machine with {@linkplain #durableAppliedIndex durable state} must persist the
   * state and {@link SnapshotReader#lastIndex()} atomically.
   *
   * @param reader the verified snapshot
   * @return completes when the state has been replaced. A failure is fatal for this member, because
   *     its state is then undefined. So is corruption detected during reading (see {@link
   *     SnapshotReader}); the next start uses another snapshot
   */
  default Future<Void> loadSnapshot(SnapshotReader reader) {
    return Future.failedFuture(SnapshotsUnsupportedException.of(getClass(), "loadSnapshot"));
  }

  /**
   * Returns whether the state machine is notified when a session expires or is closed, for example
   * to release the client's locks. The notification is a command for which {@link
   * Command#isSessionEnd()} is true, delivered at the log position where the session ends. Called
   * once; the result must be the same on all members.
   *
   * @return false by default
   */
  default boolean wantsSessionEnds() {
    return false;
  }

  /**
   * Returns the {@linkplain Command#timeMs() log time} at which the state machine next has work to
   * do, such as expiring an entry. Once that time is reached, every member receives a command for
   * which {@link Command#isWakeUp()} is true, at the same log index. Wake-ups are at least 20 ms
   * apart.
   *
   * <p>A wake-up can be late or redundant, and an ordinary command with a later time can arrive
   * before it. Therefore do everything that is due by {@link Command#timeMs()} before handling
   * <em>any</em> command. The state then does not depend on the number of wake-ups.
   *
   * <p>Called at startup, and after each batch and each loaded snapshot, never during another call.
   * After an asynchronous batch it runs on the thread that completes the batch's future. It must be
   * fast, and an exception is fatal for the member.
   *
   * @return the log time in milliseconds; by default {@link Long#MAX_VALUE}, which means never
   */
  default long wakeAtMs() {
    return Long.MAX_VALUE;
  }

  /**
   * Returns the newest version of the application's commands and behaviour that this state machine
   * supports. It must be a constant; any thread may ask for it.
   *
   * <p>The group's effective version starts at 0 and rises through the log once all members support
   * a higher one. It never falls: a member that supports less cannot join, and stops applying. New
   * behaviour must depend on {@link Command#applicationVersion()}, so that it begins at the same
   * log index on every member.
   *
   * @return 0 by default, at most {@link #APPLICATION_VERSION_MAX}
   */
  default int applicationVersion() {
    return 0;
  }

  /**
   * Returns whether the entry with which the group reaches an {@linkplain #applicationVersion()
   * application version} delivers a {@linkplain Command#isWakeUp() wake-up}. The state machine can
   * then convert its state at that log index, even if no command follows, and the member takes a
   * snapshot afterwards. The result must be a constant; any thread may ask for it.
   *
   * <p>The entry records the leader's result, and a member with another one stops applying. Later
   * code may return false once the oldest kept snapshot of every member follows that entry, because
   * the log is then compacted beyond it.
   *
   * @return false by default
   */
  default boolean wantsWakeUpAt(int applicationVersion) {
    return false;
  }

  /**
   * Returns the newest version of the encodings that a framework, such as {@code RaftModel}, uses
   * beneath its application. It rises through the log like {@link #applicationVersion()}, but
   * independently of it; see {@link Command#formatVersion()}. A new group applies its first command
   * under the highest version that its running members support. An existing group switches only
   * when its upgrade is {@linkplain RaftNode#finalizeUpgrade() finalized}.
   *
   * @return a constant; 0 by default, at most {@link #FORMAT_VERSION_MAX}
   */
  default int formatVersion() {
    return 0;
  }

  /**
   * Identifies the encoding of the replies under an application version, so that a replay can be
   * checked. A member records a checksum of its replies since its newest snapshot. If a replay
   * after a restart gives another one under the same encoding, the member stops applying before it
   * serves. Only the kind of a {@linkplain CommandRefusedException refusal} counts. Any thread may
   * call this method.
   *
   * @return a number that changes whenever equal replies get other bytes; 0, the default, for no
   *     check
   * @see RaftOptions#getDivergenceAction()
   */
  default long replyEncoding(int applicationVersion) {
    return 0;
  }

  /**
   * Returns the check that a command must pass before it enters the log; on any thread.
   *
   * <p>The leader's verdict holds for the group. If {@link #apply} cannot decode a {@linkplain
   * Command#isValidated() validated} command, it must fail instead of skipping it, because other
   * members have applied it.
   *
   * @return {@link CommandValidator#NONE} by default
   */
  default CommandValidator commandValidator() {
    return CommandValidator.NONE;
  }

  /**
   * Returns a checksum of the state, which members compare at the same log index to detect
   * divergence. Equal states must give equal checksums, however they were built.
   *
   * <p>Called between two batches, on the same serial context as {@link #apply}. The next batch
   * does not wait for the future. For a large state, update the checksum with each command, or
   * compute it from an immutable view on another thread.
   *
   * @return the checksum; by default null, so that only replies are compared. A failure is logged
   *     and has the same effect
   * @see RaftOptions#getDivergenceAction()
   */
  default Future<Long> stateChecksum() {
    return Future.succeededFuture();
  }

  /**
   * Deletes everything that this state machine stores outside the log and the snapshots, such as
   * its own database. A {@link RaftHost} calls it when the group is destroyed, and when this node's
   * replica has moved to another node; it must therefore delete only this node's data.
   *
   * <p>This is the last call, and runs on the same serial context as {@link #apply}. It must be
   * idempotent: after a failure or a crash it is repeated, possibly on a new instance that has
   * received no other call.
   *
   * @return completes when the deletion is durable; by default at once
   */
  default Future<Void> destroy() {
    return Future.succeededFuture();
  }

  /**
   * Creates a state machine for commands and replies of the application's own types.
   *
   * <p>A command that the leader cannot decode is refused before it enters the log. A member that
   * cannot decode a command which the leader has accepted stops applying, and continues when it is
   * restarted with a codec that can.
   *
   * @param commandCodec for commands and queries
   * @param replyCodec for replies and answers
   * @param stateMachine the state
   */
  static <C, R> StateMachine typed(
      Codec<C> commandCodec, Codec<R> replyCodec, TypedStateMachine<C, R> stateMachine) {
    return new TypedAdapter<>(commandCodec, replyCodec, stateMachine);
  }

  /**
   * Returns the stand-in with which a node runs as a {@linkplain Member#isWitness() witness}. Pass
   * it to the node as it is, without a wrapper. The directory records the role, and cannot be used
   * in the other one.
   */
  static StateMachine witness() {
    return new EmptyState();
  }

  /**
   * Creates a state machine from a function that handles one command at a time.
   *
   * @param function returns the reply to a command, or throws {@link CommandRefusedException} to
   *     refuse it; any other exception is fatal for the member
   */
  static StateMachine of(Function<Command, Buffer> function) {
    return batch -> {
      List<Buffer> replies = new ArrayList<>(batch.size());
      for (Command command : batch) {
        replies.add(applyOne(function, command));
      }
      return Future.succeededFuture(replies);
    };
  }

  private static Buffer applyOne(Function<Command, Buffer> function, Command command) {
    try {
      return function.apply(command);
    } catch (CommandRefusedException e) {
      return e.toReply();
    } catch (Throwable t) {
      throw new CommandFailedException(command, t);
    }
  }
}
