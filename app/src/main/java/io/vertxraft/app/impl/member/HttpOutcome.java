package io.vertxraft.app.impl.member;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException;
import io.vertxraft.app.WriteHandler;
import io.vertxraft.app.impl.index.Duplicates;
import io.vertxraft.app.impl.model.DataRefusals;
import io.vertxraft.app.impl.model.TemporaryRefusals;
import io.vertxraft.app.impl.model.UnencodableCall;

/** The HTTP status and the error code of a failed call, as {@code HttpFailures} describes them. */
public record HttpOutcome(int status, String code) {
  /** Returns null for a failure that is not one of a call. */
  public static HttpOutcome of(Throwable failure) {
    if (failure instanceof UnencodableCall) {
      return new HttpOutcome(400, RaftException.Rejected.Reason.INVALID_COMMAND.name());
    }
    if (failure instanceof CommandRefusedException refused) {
      if (DataRefusals.includes(refused)) {
        return new HttpOutcome(422, DataRefusals.CODE);
      } else if (TemporaryRefusals.includes(refused)) {
        return new HttpOutcome(503, refused.kind());
      }
      int status = Duplicates.indexOf(refused) != null ? 409 : 422;
      return new HttpOutcome(
          refused.kind().equals(WriteHandler.FAILED) ? 500 : status, refused.kind());
    }
    if (failure instanceof RaftException.Rejected rejected) {
      int status =
          switch (rejected.reason()) {
            case TOO_LARGE -> 413;
            case INVALID_COMMAND, SKIPPED -> 400;
            case GROUP_NOT_FOUND -> 404;
            case GROUP_DESTROYED -> 410;
            case STATE_FULL -> 507;
            default -> 503;
          };
      return new HttpOutcome(status, rejected.reasonName());
    }
    return failure instanceof RaftException unknown
        ? new HttpOutcome(500, unknown.reasonName())
        : null;
  }
}
