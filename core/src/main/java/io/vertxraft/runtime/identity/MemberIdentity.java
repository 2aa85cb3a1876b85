package io.vertxraft.runtime.identity;

import io.vertx.core.Future;
import io.vertxraft.RaftEventType;
import io.vertxraft.consensus.MembershipLog;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.protocol.VoteRequest;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.format.EarlierMembers;
import io.vertxraft.runtime.membership.AddressWatch;
import io.vertxraft.runtime.membership.MembershipEvents;
import java.util.List;

/**
 * Tracks which group this member's directory belongs to, and what the log records about the
 * directories of all members. Confined to the node's context.
 */
public final class MemberIdentity {
  private final MemberContext parts;
  private final RaftCore core;
  private volatile Origin origin;
  private MembershipEntry told;

  /** The latest membership that was passed to the transport. */
  private MembershipEntry followed = MembershipEntry.UNKNOWN;

  private boolean reachesOthers;
  private final AddressWatch addresses;

  /** The group identity in the last message from a leader, or 0 if it carried none. */
  private long groupOfLeader;

  public MemberIdentity(MemberContext parts) {
    this.parts = parts;
    this.core = parts.core();
    this.origin = new Origin(core.groupId(), parts.storage().incarnation());
    this.told = committed();
    this.addresses = new AddressWatch(parts);
  }

  private MembershipEntry committed() {
    return core.log().memberships().at(core.commitIndex());
  }

  /** Announces this member's origin; call before the first turn. */
  public void start() {
    // A transport that verifies its callers must already know where the peers are.
    followMembers();
    if (!parts.peers().endpoint().announce(origin)) {
      core.handshake().doWithoutIncarnations();
    }
    if (origin.groupId() != 0 && origin.groupId() != parts.storage().groupIdentity()) {
      remember(origin.groupId());
    }
  }

  /** Stores the group identity. A failure is harmless: the next start reads it from the log. */
  private void remember(long groupId) {
    Future<Void> unused = parts.storage().rememberGroup(groupId);
  }

  /** Records an admitted message. */
  public void heard(String from, Origin sender, Message message) {
    if (isOfLeader(message)) {
      groupOfLeader = sender.groupId();
    } else if (sender.groupId() == 0 && message instanceof HeartbeatReply) {
      addresses.answered(from, sender.incarnation());
    }
  }

  /** Returns this member's group identity and incarnation; may be called on any thread. */
  public Origin origin() {
    return origin;
  }

  /** Returns whether only a leader sends this type of message. */
  public static boolean isOfLeader(Message message) {
    return message instanceof Heartbeat
        || message instanceof AppendEntries
        || message instanceof InstallSnapshot;
  }

  /** Returns whether a message comes from another group of the same name. */
  boolean isForeign(String from, Origin sender, Message message) {
    boolean isOfPredecessor =
        EarlierMembers.isOfUnnamedPredecessor(sender, origin, ancestry().epoch())
            && (isOfLeader(message)
                || message instanceof PreVoteRequest
                || message instanceof VoteRequest);
    return isOfPredecessor || origin.isForeignTo(sender) || core.isForeign(from, sender);
  }

  /** Returns the group's predecessors, if it was forced to continue without a quorum. */
  MembershipEntry.Ancestry ancestry() {
    return core.log().memberships().inForce().ancestry();
  }

  // --- membership in the log --------------------------------------------------------------------

  /** Updates the transport's peers when the membership in the log changes. */
  public void followMembers() {
    MembershipEntry inForce = core.log().memberships().inForce();
    if (inForce != followed) {
      followed = inForce;
      reachesOthers = parts.addresses().follow(List.of());
    }
  }

  /** Returns whether the transport can reach members other than those it was started with. */
  public boolean reachesOthers() {
    return reachesOthers;
  }

  /** Publishes committed membership changes, and stores the group identity once it is committed. */
  public void turnEnded() {
    addresses.turnEnded();
    parts.addresses().turnEnded();
    MembershipLog log = core.log().memberships();
    if (log.inForce() == told) {
      return;
    }
    MembershipEntry now = committed();
    if (now == told || !now.isKnown()) {
      return;
    }
    MembershipEntry before = told;
    told = now;
    if (origin.groupId() == 0) {
      // After a forced reconfiguration the first entries still name the predecessor group, so
      // prefer the leader's identity.
      long groupId = groupOfLeader == 0 ? now.groupId() : groupOfLeader;
      origin = new Origin(groupId, origin.incarnation());
      parts.peers().endpoint().announce(origin);
      remember(groupId);
    }
    MembershipEvents.describe(
        before,
        now,
        (member, words) -> parts.events().publish(RaftEventType.MEMBERSHIP_CHANGED, member, words));
  }
}
