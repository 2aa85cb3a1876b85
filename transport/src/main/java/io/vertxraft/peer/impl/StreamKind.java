package io.vertxraft.peer.impl;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.ForwardReply;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.InstallSnapshotReply;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.PreVoteReply;
import io.vertxraft.protocol.ReadIndexReply;
import io.vertxraft.protocol.SnapshotReply;
import io.vertxraft.protocol.SnapshotRequest;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.protocol.StatusRequest;
import io.vertxraft.protocol.VoteReply;

/** The streams between a pair of nodes, each on a connection of its own. */
public enum StreamKind {
  /** Votes, heartbeats, snapshot offers and status requests, which never queue behind bulk data. */
  CONTROL,
  /** Log replication and forwarded commands. */
  BULK,
  /** Snapshot chunks and the requests for them; open only during a transfer. */
  SNAPSHOT;

  /** Returns the stream that carries {@code message}. */
  public static StreamKind of(Message message) {
    if (message instanceof SnapshotRequest || message instanceof SnapshotReply) {
      return SNAPSHOT;
    }
    boolean bulk =
        message instanceof AppendEntries
            || message instanceof AppendEntriesReply
            || message instanceof ForwardRequest
            || message instanceof ForwardReply;
    return bulk ? BULK : CONTROL;
  }

  /** Returns whether {@code message} travels on the response side of the stream. */
  public static boolean isReply(Message message) {
    return message instanceof AppendEntriesReply
        || message instanceof HeartbeatReply
        || message instanceof VoteReply
        || message instanceof PreVoteReply
        || message instanceof ForwardReply
        || message instanceof ReadIndexReply
        || message instanceof StatusReply
        || message instanceof IntroductionReply
        || message instanceof InstallSnapshotReply
        || message instanceof SnapshotReply;
  }

  /**
   * Returns whether {@code message} is dropped first under load, because only observers need it.
   */
  static boolean isDispensable(Message message) {
    return message instanceof StatusRequest || message instanceof StatusReply;
  }

  /** Returns whether the stream is opened on demand and closed when idle. */
  public boolean onDemand() {
    return this == SNAPSHOT;
  }
}
