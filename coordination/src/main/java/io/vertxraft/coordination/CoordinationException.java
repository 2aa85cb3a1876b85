package io.vertxraft.coordination;

import io.vertx.core.VertxException;

/** The failure of a coordination call. The {@link #reason()} says whether a retry is safe. */
public final class CoordinationException extends VertxException {
  private static final long serialVersionUID = 1L;

  /** The reasons for a failure. Except for {@link #OUTCOME_UNKNOWN}, the call had no effect. */
  public enum Reason {
    /** A name, key or value exceeds its size limit. */
    TOO_LARGE,
    /** The state has reached {@code stateBytesMax}. Calls that free memory still succeed. */
    STATE_FULL,
    /** The lock's queue has reached {@code waitersMax}. */
    TOO_MANY_WAITERS,
    /** The session that the call belongs to has ended. */
    SESSION_LOST,
    /** The group cannot execute the command; the message gives the cause. */
    INVALID,
    /** The lock was not granted in time. The caller does not own it and never will. */
    LOCK_TIMEOUT,
    /** The entry does not have the expected version. */
    VERSION_CONFLICT,
    /** Too many calls of this client are pending. Retry with backoff. */
    OVERLOADED,
    /** The group has reached {@code sessions.countMax}. */
    SESSIONS_FULL,
    /** No quorum answered in time. */
    UNAVAILABLE,
    /** The write was sent but not answered. It is applied once or not at all. */
    OUTCOME_UNKNOWN,
    /** The client is closed. */
    CLOSED,
    /** The lock that a write depends on is no longer held. */
    LOCK_LOST
  }

  private final Reason reason;

  /** Creates the exception, without a stack trace. */
  public CoordinationException(Reason reason, String message) {
    this(reason, message, null);
  }

  /** Creates the exception with a cause, which may be null. */
  public CoordinationException(Reason reason, String message, Throwable cause) {
    super(message, cause, true);
    this.reason = reason;
  }

  /** Returns the reason for the failure. */
  public Reason reason() {
    return reason;
  }
}
