package io.vertxraft.runtime.peers;

import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.spi.PeerResolver;
import java.util.List;

/**
 * Determines the current members: those recorded in the log or, until it records any, those in the
 * options. The options only bootstrap a group and never change its membership.
 */
public final class CurrentMembers {
  private CurrentMembers() {}

  /**
   * Returns the members in the latest membership entry, committed or not, except removed ones that
   * are listed only until they are notified.
   */
  public static List<Member> of(RaftOptions options, RaftCore core) {
    MembershipEntry inForce = core.log().memberships().inForce();
    return inForce.isKnown()
        ? members(
            options, inForce.members().stream().filter(member -> !inForce.hasLeft(member)).toList())
        : options.getMembers();
  }

  /** Converts members of a membership entry to their API type. */
  public static List<Member> members(RaftOptions options, List<MembershipEntry.Member> members) {
    return members.stream().map(member -> member(options, member)).toList();
  }

  private static Member member(RaftOptions options, MembershipEntry.Member member) {
    Member listed = listed(options, member.id());
    boolean isThere =
        listed != null
            && listed.isWitness() == member.witness()
            && listed.getHost().equals(member.host())
            && listed.getPort() == member.port();
    int priority = listed == null ? member.priority() : listed.getPriority();
    if (isThere) {
      return listed;
    }
    Member logged = new Member(member.id(), member.host(), member.port(), priority);
    return member.witness() ? logged.asWitness() : logged;
  }

  /** Returns this member with its advertised address. */
  public static Member self(RaftOptions options) {
    String id = options.getNodeId();
    Member listed = listed(options, id);
    if (options.getAddress() == null && listed != null) {
      return listed;
    }
    String address =
        options.getAddress() == null
            ? options.getAddressPattern().replace(PeerResolver.ID, id)
            : options.getAddress();
    Member moved = Member.parse(id + "=" + address);
    return listed == null ? moved : moved.withPriority(listed.getPriority());
  }

  /** Returns the resolver of peer addresses, or null. */
  public static PeerResolver resolver(RaftOptions options) {
    String pattern = options.getAddressPattern();
    if (pattern == null) {
      return options.getPeerResolver();
    }
    int colon = pattern.lastIndexOf(':');
    return PeerResolver.dns(
        pattern.substring(0, colon), Integer.parseInt(pattern.substring(colon + 1)));
  }

  private static Member listed(RaftOptions options, String id) {
    for (Member member : options.getMembers()) {
      if (member.getNodeId().equals(id)) {
        return member;
      }
    }
    return null;
  }

  /** Whether this node knows that it has been removed. A leader serves until it has a successor. */
  public static boolean isRemoved(RaftOptions options, RaftCore core) {
    return !core.isLeader() && state(options, core) == NodeState.REMOVED;
  }

  /** Returns a started member's state: {@code RUNNING}, {@code WAITING} or {@code REMOVED}. */
  public static NodeState state(RaftOptions options, RaftCore core) {
    boolean toldToBeGone = core.log().memberships().isToldToBeGone() && core.leaderId() == null;
    MembershipEntry newest = core.log().memberships().inForce();
    if (!newest.isKnown()) {
      boolean isFounder = listed(options, core.nodeId()) != null && !core.bootstrap().isUnlisted();
      return isFounder || core.log().lastIndex() > 0 ? NodeState.RUNNING : NodeState.WAITING;
    }
    MembershipEntry.Member self = newest.member(core.nodeId());
    if (self != null && !newest.hasLeft(self)) {
      return toldToBeGone ? NodeState.REMOVED : NodeState.RUNNING;
    }
    MembershipEntry committed = core.log().memberships().at(core.commitIndex());
    MembershipEntry.Member known = committed.member(core.nodeId());
    boolean isSure = self != null && known != null && committed.hasLeft(known);
    if (isSure || toldToBeGone) {
      return NodeState.REMOVED;
    }
    // A joining node first receives older entries, which do not list it yet.
    return self != null || core.leaderId() != null ? NodeState.RUNNING : NodeState.WAITING;
  }
}
