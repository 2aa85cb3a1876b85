package io.vertxraft.coordination.impl.client;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Reply;

/**
 * Fences writes with the claim of a job's run. The group need not check its token: a claim ends
 * only with its session or by a command of that session, and commands are applied in order. A write
 * that is submitted before that command, and stays in the session, therefore precedes the next run.
 */
public final class RunWrites {
  private RunWrites() {}

  /** Submits a write that is applied under a claim of this client, or fails with LOCK_LOST. */
  public static Future<Reply> submit(
      CoordinationClient client, String job, Grant claim, Op.Data write) {
    if (claim.hasEnded()) {
      return lost(job, claim);
    }
    return client
        .commands()
        .submitInSession(write)
        .recover(
            cause ->
                cause instanceof CoordinationException failure
                        && failure.reason() == Reason.SESSION_LOST
                    ? lost(job, claim)
                    : Future.failedFuture(cause));
  }

  private static Future<Reply> lost(String job, Grant claim) {
    return Future.failedFuture(
        new CoordinationException(
            Reason.LOCK_LOST,
            format(
                "the run of job '%s' with token %d has ended: stop its work", job, claim.token())));
  }
}
