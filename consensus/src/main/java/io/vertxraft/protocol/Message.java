package io.vertxraft.protocol;

/**
 * A message between members of a group.
 *
 * <p>The subtype determines when a message may be sent:
 *
 * <ul>
 *   <li>{@link Immediate} makes no claim about the sender's disk, and may be sent immediately.
 *   <li>{@link AfterDurable} makes a claim that must survive a crash of the sender. It may be sent
 *       only when all state that the sender had at its creation is durable.
 *   <li>{@link PeerRpc} is a request or reply between runtimes, outside the consensus protocol.
 * </ul>
 */
public sealed interface Message permits Message.Immediate, Message.AfterDurable, PeerRpc {

  /** Messages that may be sent before the sender's pending writes are durable. */
  sealed interface Immediate extends RaftMessage, Message
      permits PreVoteRequest,
          PreVoteReply,
          AppendEntries,
          Heartbeat,
          HeartbeatReply,
          TimeoutNow,
          InstallSnapshot {}

  /** Messages that may be sent only after the sender's pending writes are durable. */
  sealed interface AfterDurable extends RaftMessage, Message
      permits VoteRequest, VoteReply, AppendEntriesReply, InstallSnapshotReply {}
}
