package io.vertxraft.coordination.impl.codec;

import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import java.util.List;

/**
 * The result of an {@link Op}, which documents the meaning of the fields.
 *
 * @param value a revision, token, version or count
 * @param previous the counter's value or the entry's version before the operation; the group's
 *     format version for a hello, an unlock and a change of limits
 * @param bytes the previous value of an entry, or null
 */
public record Reply(Status status, long value, long previous, Bytes bytes) {
  /** The outcome of an operation. */
  public enum Status {
    OK,
    /** The condition does not hold, or there is nothing to act on. */
    UNMET,
    GRANTED,
    QUEUED,
    BUSY,
    /** The holder has been asked to release the lock. */
    REVOKING,
    /** The operation had no effect; see {@link Reply#refusal()}. */
    REFUSED
  }

  /** The reasons that a voter can give, by their code. */
  private static final List<Reason> REFUSALS =
      List.of(
          Reason.INVALID,
          Reason.TOO_LARGE,
          Reason.STATE_FULL,
          Reason.TOO_MANY_WAITERS,
          Reason.SESSION_LOST,
          Reason.LOCK_LOST);

  public static Reply of(Status status, long value) {
    return new Reply(status, value, 0, null);
  }

  public static Reply refused(CoordinationException refusal) {
    return new Reply(
        Status.REFUSED, REFUSALS.indexOf(refusal.reason()), 0, Bytes.of(refusal.getMessage()));
  }

  public boolean isOk() {
    return status == Status.OK;
  }

  /** Returns the refusal, or null. */
  public CoordinationException refusal() {
    if (status != Status.REFUSED) {
      return null;
    }
    boolean isKnown = value >= 0 && value < REFUSALS.size();
    return new CoordinationException(
        isKnown ? REFUSALS.get((int) value) : Reason.INVALID, bytes.text());
  }

  public void write(Out out) {
    out.constant(status).number(value).number(previous).optionalBytes(bytes);
  }

  static Reply read(In in) {
    return new Reply(in.constant(Status.values()), in.number(), in.number(), in.optionalBytes());
  }
}
