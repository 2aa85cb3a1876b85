package io.vertxraft.runtime.command;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException;
import io.vertxraft.impl.context.CallStages;
import io.vertxraft.protocol.ForwardReply;

/** Converts the outcomes of forwarded commands to and from their wire format. */
public final class ForwardReplies {
  private static final byte[] NO_BYTES = {};

  private ForwardReplies() {}

  public static ForwardReply applied(long requestId, Buffer reply, CallStages stages) {
    return new ForwardReply(
        requestId, ForwardReply.Outcome.APPLIED, "", stages.toMessage(), null, reply.getBytes());
  }

  public static ForwardReply failed(long requestId, Throwable cause) {
    return failed(requestId, cause, CallStages.NONE);
  }

  /** Like {@link #failed(long, Throwable)}, with the stages of a refused command. */
  public static ForwardReply failed(long requestId, Throwable cause, CallStages stages) {
    if (cause instanceof CommandRefusedException refusal) {
      return applied(requestId, refusal.toReply(), stages);
    }
    ForwardReply.Outcome outcome = ForwardReply.Outcome.FATAL;
    String reason = "";
    String leaderId = null;
    long term = 0;
    long index = 0;
    if (cause instanceof RaftException failure) {
      reason = failure.reasonName();
      leaderId = failure.leaderId();
      if (failure instanceof RaftException.Rejected rejected) {
        outcome = ForwardReply.Outcome.REJECTED;
        index = rejected.backlogMs();
      } else if (failure instanceof RaftException.Unknown unknown) {
        outcome = ForwardReply.Outcome.UNKNOWN;
        term = unknown.term();
        index = unknown.index();
      }
    }
    return new ForwardReply(
        requestId,
        outcome,
        reason,
        String.valueOf(cause.getMessage()),
        leaderId,
        term,
        index,
        NO_BYTES);
  }

  /** Converts a peer's failure reply to the exception for the local caller. */
  public static RaftException failureOf(String peer, ForwardReply reply) {
    String message = peer + ": " + reply.message();
    if (reply.outcome() == ForwardReply.Outcome.REJECTED && reply.index() > 0) {
      return new RaftException.Rejected(message, reply.index());
    }
    return switch (reply.outcome()) {
      case REJECTED ->
          new RaftException.Rejected(
              parse(
                  RaftException.Rejected.Reason.class,
                  reply.reason(),
                  RaftException.Rejected.Reason.NOT_LEADER),
              message,
              reply.leaderId());
      // A failed leader may have replicated the command before it failed.
      case UNKNOWN, FATAL, APPLIED ->
          new RaftException.Unknown(
              parse(
                  RaftException.Unknown.Reason.class,
                  reply.reason(),
                  RaftException.Unknown.Reason.FORWARD_LOST),
              message,
              reply.leaderId(),
              reply.term(),
              reply.index());
    };
  }

  /** Parses a reason, with a fallback for those that only a later version knows. */
  private static <E extends Enum<E>> E parse(Class<E> type, String name, E otherwise) {
    for (E value : type.getEnumConstants()) {
      if (value.name().equals(name)) {
        return value;
      }
    }
    return otherwise;
  }
}
