package io.vertxraft.impl.client;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.impl.context.CallStages;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientReply.Outcome;

/** Converts between call results and {@link ClientReply}. */
public final class Replies {
  private static final Buffer NO_BYTES = Buffer.buffer(0);

  private Replies() {}

  /**
   * Creates a successful reply.
   *
   * @param leaderId the leader known to the member, or null
   */
  public static ClientReply ok(String leaderId, Buffer body) {
    return ok(leaderId, body, CallStages.NONE);
  }

  /** Like {@link #ok(String, Buffer)}, with the stages of the request. */
  public static ClientReply ok(String leaderId, Buffer body, CallStages stages) {
    return new ClientReply(Outcome.OK, "", stages.toMessage(), leaderId, 0, 0, body);
  }

  /**
   * Converts a failure to a reply.
   *
   * @param leaderId the leader known to the member, or null
   */
  public static ClientReply failed(String leaderId, Throwable cause) {
    return failed(leaderId, cause, CallStages.NONE);
  }

  /** Like {@link #failed(String, Throwable)}, with the stages of a refused command. */
  public static ClientReply failed(String leaderId, Throwable cause, CallStages stages) {
    if (cause instanceof CommandRefusedException refusal) {
      // A refusal is the application's reply, so the request itself has succeeded.
      return ok(leaderId, refusal.toReply(), stages);
    }
    String message = String.valueOf(cause.getMessage());
    if (cause instanceof Rejected rejected) {
      String leader = rejected.leaderId() == null ? leaderId : rejected.leaderId();
      return new ClientReply(
          Outcome.REJECTED,
          rejected.reasonName(),
          message,
          leader,
          0,
          rejected.backlogMs(),
          NO_BYTES);
    }
    if (cause instanceof Unknown unknown) {
      return new ClientReply(
          Outcome.UNKNOWN,
          unknown.reasonName(),
          message,
          unknown.leaderId() == null ? leaderId : unknown.leaderId(),
          unknown.term(),
          unknown.index(),
          NO_BYTES);
    }
    if (cause instanceof RaftException) {
      // The member may have replicated the command before it failed.
      String reason = Unknown.Reason.NODE_STOPPED.name();
      return new ClientReply(Outcome.UNKNOWN, reason, message, leaderId, 0, 0, NO_BYTES);
    }
    return new ClientReply(Outcome.FAILED, "", message, leaderId, 0, 0, NO_BYTES);
  }

  /** Converts a reply that is not {@link Outcome#OK} to the caller's exception. */
  static RaftException failureOf(ClientReply reply) {
    if (reply.outcome() == Outcome.REJECTED && reply.index() > 0) {
      return new Rejected(reply.message(), reply.index());
    }
    return reply.outcome() == Outcome.REJECTED
        ? new Rejected(
            named(Rejected.Reason.values(), reply.reason(), Rejected.Reason.NOT_LEADER),
            reply.message(),
            reply.leaderId())
        : new Unknown(
            named(Unknown.Reason.values(), reply.reason(), Unknown.Reason.FORWARD_LOST),
            reply.message(),
            reply.leaderId(),
            reply.term(),
            reply.index());
  }

  /** Looks up a reason by name, with a fallback for reasons that newer releases add. */
  private static <E extends Enum<E>> E named(E[] known, String name, E otherwise) {
    for (E value : known) {
      if (value.name().equals(name)) {
        return value;
      }
    }
    return otherwise;
  }
}
