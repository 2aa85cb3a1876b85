package io.vertxraft.runtime;

import io.vertx.core.Future;
import io.vertxraft.RaftEventType;
import io.vertxraft.consensus.MembershipLog;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.protocol.VoteRequest;
import io.vertxraft.runtime.context.CurrentMembers;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.membership.AddressWatch;
import io.vertxraft.runtime.membership.MembershipNews;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.Transport;

/**
 * Knows to which group this member's directory belongs, and what the log says of the directories of
 * all members. Confined to the node's context.
 */
final class MemberIdentity {
  private final MemberContext parts;
  private final RaftCore core;
  private final GroupStorage storage;
  private Transport.Endpoint endpoint;
  private volatile Origin origin;
  private MembershipEntry told;

  /** The newest entry about members that the transport knows of. */
  private MembershipEntry followed = MembershipEntry.UNKNOWN;

  private boolean reachesOthers;
  private final AddressWatch addresses;
  private final InitialMembersCheck initialMembers;

  /** Of the last leader that this member was sent something by; 0 if it said none. */
  private long groupOfLeader;

  MemberIdentity(MemberContext parts) {
    this.parts = parts;
    this.core = parts.core();
    this.storage = parts.storage();
    this.origin = new Origin(core.groupId(), storage.incarnation());
    this.told = committed();
    this.addresses = new AddressWatch(parts);
    this.initialMembers = new InitialMembersCheck(parts.options());
  }

  private MembershipEntry committed() {
    return core.log().memberships().at(core.commitIndex());
  }

  /** Sets the way to the others, who are told from now on; before the first turn. */
  void start(Transport.Endpoint newEndpoint) {
    endpoint = newEndpoint;
    if (!endpoint.announce(origin)) {
      core.introductions().doWithoutIncarnations();
    }
    if (origin.groupId() != 0 && origin.groupId() != storage.groupIdentity()) {
      remember(origin.groupId());
    }
  }

  /** Should that fail, the log still says it, and the next start learns it from there. */
  private void remember(long groupId) {
    Future<Void> unused = storage.rememberGroup(groupId);
  }

  /** A message has come that this member takes. */
  void heard(Origin sender, Message message) {
    if (isOfLeader(message)) {
      groupOfLeader = sender.groupId();
    }
  }

  /** What this member says about itself; on any thread. */
  Origin origin() {
    return origin;
  }

  /** Whether only a leader sends such messages. */
  static boolean isOfLeader(Message message) {
    return message instanceof Heartbeat
        || message instanceof AppendEntries
        || message instanceof InstallSnapshot;
  }

  /**
   * Whether a message comes from another group of the same name: one that this group has left
   * behind does not know its identity, if it was founded by an earlier version.
   */
  boolean isForeign(String from, Origin sender, Message message) {
    boolean isOfEarlierVersion =
        sender.groupId() == 0
            && origin.groupId() != 0
            && ancestry().epoch() > 0
            && (isOfLeader(message)
                || message instanceof PreVoteRequest
                || message instanceof VoteRequest);
    return isOfEarlierVersion || origin.isForeignTo(sender) || core.isForeign(from, sender);
  }

  /** Where the group comes from, if it went on without its majority. */
  MembershipEntry.Ancestry ancestry() {
    return core.log().memberships().inForce().ancestry();
  }

  // --- what the log says ------------------------------------------------------------------------

  /** Tells the transport when the log names other members. */
  void followMembers() {
    MembershipEntry inForce = core.log().memberships().inForce();
    if (inForce != followed && endpoint != null) {
      followed = inForce;
      reachesOthers = endpoint.members(CurrentMembers.addresses(parts.options(), core));
    }
  }

  /** Whether the transport can reach other members than those that it was started with. */
  boolean reachesOthers() {
    return reachesOthers;
  }

  /** At the end of a turn: remembers to which group the member belongs as soon as that is sure. */
  void turnEnded() {
    if (endpoint == null) {
      return;
    }
    addresses.turnEnded(endpoint);
    initialMembers.turnEnded(core);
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
      // Of a group that began anew the first entries name the one before, but its leader does not.
      long groupId = groupOfLeader == 0 ? now.groupId() : groupOfLeader;
      origin = new Origin(groupId, origin.incarnation());
      endpoint.announce(origin);
      remember(groupId);
    }
    MembershipNews.tell(
        before,
        now,
        (member, words) -> parts.events().publish(RaftEventType.MEMBERSHIP_CHANGED, member, words));
  }
}
