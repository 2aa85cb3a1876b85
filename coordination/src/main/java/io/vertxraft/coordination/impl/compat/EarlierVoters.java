package io.vertxraft.coordination.impl.compat;

import io.vertxraft.RaftException;
import io.vertxraft.impl.release.Since;
import io.vertxraft.spi.ClientReply;

/** Recognizes a voter that does not know the query for the history: its state machine fails it. */
@Since("0.0.5")
public final class EarlierVoters {
  private EarlierVoters() {}

  /** Judges the voter by its reply to that query. */
  public static boolean lacksHistory(ClientReply reply) {
    return reply.outcome() == ClientReply.Outcome.FAILED;
  }

  /** Judges the voter by the failure of that query. */
  public static boolean lacksHistory(Throwable failure) {
    return !(failure instanceof RaftException);
  }
}
