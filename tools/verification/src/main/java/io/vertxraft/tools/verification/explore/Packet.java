package io.vertxraft.tools.verification.explore;

import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.PreVoteReply;
import io.vertxraft.protocol.RaftMessage;
import io.vertxraft.protocol.VoteReply;

/** A message in flight. The send time of heartbeats is omitted, see {@link LocalMachine}. */
record Packet(String from, String to, RaftMessage message) {

  static Packet of(String from, String to, RaftMessage message) {
    return new Packet(from, to, withoutTime(message));
  }

  private static RaftMessage withoutTime(RaftMessage message) {
    if (message instanceof Heartbeat heartbeat) {
      return new Heartbeat(heartbeat.term(), heartbeat.commitIndex(), heartbeat.commitTerm(), 0, 0);
    }
    return message instanceof HeartbeatReply reply
        ? new HeartbeatReply(reply.term(), 0, 0, 0)
        : message;
  }

  /**
   * Returns whether this message is permanently obsolete, even across restarts, for a receiver with
   * this durable term and role. That holds for replies of earlier terms and of finished elections.
   * Requests of earlier terms are still answered.
   */
  boolean isDeadFor(long durableTerm, boolean isCandidate) {
    if (message instanceof PreVoteReply reply) {
      return reply.term() <= durableTerm && reply.campaignTerm() <= durableTerm;
    }
    if (message instanceof HeartbeatReply) {
      return message.term() <= durableTerm;
    }
    if (message instanceof VoteReply) {
      return message.term() < durableTerm || (message.term() == durableTerm && !isCandidate);
    }
    return message instanceof AppendEntriesReply && message.term() < durableTerm;
  }

  @Override
  public String toString() {
    return from + " -> " + to + " " + message;
  }
}
