package io.vertxraft;

import io.vertx.codegen.annotations.Fluent;
import io.vertx.codegen.annotations.VertxGen;
import io.vertx.core.Future;
import io.vertx.core.Handler;

/**
 * A client session with exactly-once semantics: each command is applied once, regardless of retries
 * (Raft thesis, section 6.3).
 *
 * <p>A session numbers its commands and retries each until it gets a reply. The group deduplicates
 * retries and returns the original reply. The deduplication state is replicated and included in
 * snapshots. Retries can reorder commands that are in flight together. To preserve order, use a
 * {@linkplain #commandStream command stream}, wait for each reply, or submit the commands together.
 *
 * <p>A call fails with {@link RaftException.Rejected} if no attempt entered the log, and with
 * {@link RaftException.Unknown} if an attempt may have and no reply arrived in time. A session
 * expires when the group has not heard from it for {@link SessionOptions#getKeptMs()}, and its
 * calls then fail with {@code SESSION_EXPIRED}. Open a new session; it cannot resolve the {@code
 * Unknown} outcomes of the old one.
 *
 * <p>All methods are thread-safe.
 *
 * <p>A session adds 36 bytes to each of its entries. {@code close()} is retried for the shorter of
 * {@code applyTimeoutMs} and {@code keptMs}. Closing the client makes one attempt.
 */
@VertxGen
public interface RaftSession extends RaftCommands {
  /**
   * Returns the session id, which is the index of the log entry that opened the session. Later
   * sessions have larger ids, so the id can serve as a fencing token.
   */
  long id();

  /**
   * Returns for how many milliseconds the session is certain not to time out. Check it immediately
   * before each action that relies on the session, such as one under a lock. Never blocks.
   *
   * <p>The deadline is the session timeout, reduced by {@link
   * SessionOptions#getClockDriftMaxPercent()}, counted from the sending of the latest command or
   * keep-alive that was answered. A full session table that evicts sessions can end one earlier.
   *
   * @return 0 if the deadline has passed, the session has ended, or the machine has slept or its
   *     wall clock has jumped since that sending
   */
  default long remainingMs() {
    throw new UnsupportedOperationException("this session does not track its deadline");
  }

  /** Returns the current state, derived from {@link #remainingMs()}. Never blocks. */
  default SessionState state() {
    throw new UnsupportedOperationException("this session does not track its deadline");
  }

  /**
   * Sets the handler that receives the current state and then each change, on the caller's context.
   * After a process pause, other code may run before the handler; {@link #remainingMs()} is correct
   * immediately.
   *
   * @param handler replaces the previous handler; null for none
   */
  @Fluent
  default RaftSession stateHandler(Handler<SessionState> handler) {
    throw new UnsupportedOperationException("this session does not track its deadline");
  }

  /**
   * Returns a future that completes when the session has ended, by {@link #close()} or by expiry.
   * The session holds each such future until then: keep it instead of polling.
   */
  Future<Void> ended();

  /**
   * Waits for the commands in flight, then closes the session in the group, with retries for the
   * shorter of {@link SessionOptions#getApplyTimeoutMs()} and the session timeout. Succeeds even if
   * the group is unreachable, in which case the session expires. Idempotent.
   */
  Future<Void> close();
}
