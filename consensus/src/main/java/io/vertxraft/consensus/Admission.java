package io.vertxraft.consensus;

import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.InstallSnapshotReply;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.PreVoteReply;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.protocol.RaftMessage;
import io.vertxraft.protocol.VoteReply;
import io.vertxraft.protocol.VoteRequest;

/**
 * Decides whether a message reaches the algorithm. The paper assumes that every sender is a member
 * of the same group and has kept its disk; this class drops the messages for which that is not so.
 */
final class Admission {
  /** Why a message is ignored. */
  enum Reason {
    /** It has this member's own id. */
    OWN_ID,
    /** This member belongs to a second group, and takes no part in it any more. */
    FENCED,
    /** The sender belongs to another group, or is bootstrapping one. */
    OTHER_GROUP,
    /** It concerns entries from before the backup that this directory was restored from. */
    BEFORE_IMPORT,
    /**
     * The sender is no member, and the message is a reply or a request that only members may send.
     */
    NOT_A_MEMBER,
    /** The sender's log has, or may have, another history. */
    OTHER_HISTORY
  }

  private final MemberState state;

  /** Whether this member's directory records the identity of its group. */
  private final boolean knowsIdentity;

  Admission(MemberState state, long groupId) {
    this.state = state;
    this.knowsIdentity = groupId != 0;
  }

  /**
   * Returns why a message is ignored, or null. An empty member learns that its group exists even
   * from a sender that it ignores as no member.
   */
  Reason screen(String from, Origin origin, RaftMessage message, long now) {
    if (from.equals(state.nodeId())) {
      return Reason.OWN_ID;
    }
    if (state.eligibility().isFenced()) {
      return Reason.FENCED;
    }
    if (isForeign(from, origin)) {
      return Reason.OTHER_GROUP;
    }
    if (state.bootstrap().isBeforeImport(message)) {
      return Reason.BEFORE_IMPORT;
    }
    state.bootstrap().heard(from, origin, message, now);
    if (!state.configuration().isMember(from) && !isOpenToNonMember(from, message)) {
      return Reason.NOT_A_MEMBER;
    }
    if (!isReply(message) && isOfUnknownBootstrap(from, origin)) {
      return Reason.OTHER_GROUP;
    }
    return state.histories().ignores(from, origin, message, now) ? Reason.OTHER_HISTORY : null;
  }

  /** See {@link RaftCore#answers}. */
  boolean answers(String from) {
    boolean membersMayChange =
        state.bootstrap().awaitsFirstEntry() || state.log().memberships().inForce().isKnown();
    return membersMayChange || state.configuration().isMember(from);
  }

  /** See {@link RaftCore#isForeign}. */
  boolean isForeign(String from, Origin origin) {
    return origin.groupId() != 0
        && !isIdentified()
        && state.bootstrap().isOfOtherBootstrap(from, origin);
  }

  /**
   * Returns whether the sender has no group identity and is not a member of this group. If it
   * campaigns or leads, it is bootstrapping another group, whose terms are irrelevant here.
   */
  boolean isOfUnknownBootstrap(String from, Origin origin) {
    if (origin.groupId() != 0 || state.handshake().incarnation() == 0 || !isIdentified()) {
      return false;
    }
    MembershipEntry.Member member = state.log().memberships().inForce().member(from);
    return member == null || !member.matches(origin.incarnation());
  }

  private boolean isIdentified() {
    return knowsIdentity || state.log().memberships().hasCommitted(state.commitIndex());
  }

  /** Requests are answered, because the local configuration may be outdated (thesis 4.1). */
  private boolean isOpenToNonMember(String from, RaftMessage message) {
    // An empty node takes no part in a bootstrap by nodes outside its own member list.
    boolean isOutsideBootstrap = state.bootstrap().awaitsFirstEntry() && isBootstrapping(message);
    return !isReply(message) && !isOutsideBootstrap && answers(from);
  }

  /**
   * Returns whether the message comes from a candidate whose log holds no command: it is empty or
   * has only the first entry.
   */
  private boolean isBootstrapping(RaftMessage message) {
    long first = state.bootstrap().startIndex() + 1;
    return (message instanceof VoteRequest vote && vote.lastLogIndex() <= first)
        || (message instanceof PreVoteRequest preVote && preVote.lastLogIndex() <= first);
  }

  private static boolean isReply(RaftMessage message) {
    return message instanceof AppendEntriesReply
        || message instanceof HeartbeatReply
        || message instanceof VoteReply
        || message instanceof PreVoteReply
        || message instanceof InstallSnapshotReply;
  }
}
