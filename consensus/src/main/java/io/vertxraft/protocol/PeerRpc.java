package io.vertxraft.protocol;

/** Requests and replies between the runtimes of two members, outside the consensus protocol. */
public sealed interface PeerRpc extends Message
    permits ForwardRequest,
        ForwardReply,
        ReadIndexRequest,
        ReadIndexReply,
        StatusRequest,
        StatusReply,
        SnapshotRequest,
        SnapshotReply,
        IntroductionRequest,
        IntroductionReply {
  /** Returns the id that correlates a reply with its request; unique per requesting process. */
  long requestId();
}
