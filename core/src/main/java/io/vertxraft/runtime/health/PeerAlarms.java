package io.vertxraft.runtime.health;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.Member;
import io.vertxraft.RaftAlarm;
import io.vertxraft.consensus.NodeLiveness;
import io.vertxraft.consensus.Progress;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.events.Alarms;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.spi.Transport;
import java.util.List;

/**
 * Raises the alarms of unreachable peers and of the transport. An ordinary restart of a peer raises
 * none. Confined to the node's context.
 */
final class PeerAlarms {
  private static final int UNREACHABLE_TIMEOUTS = 20;

  private final MemberContext parts;
  private final RaftCore core;
  private final Alarms alarms;
  private final PeerContacts contacts;

  /** Null without a host. A host reports dead nodes and certificates once for all groups. */
  private final NodeLiveness nodes;

  PeerAlarms(MemberContext parts, PeerContacts contacts) {
    this.parts = parts;
    this.core = parts.core();
    this.alarms = parts.alarms();
    this.contacts = contacts;
    this.nodes = parts.shared().supervision().liveness();
    if (nodes == null) {
      alarms.watch(() -> checkTransport(parts.peers().endpoint()));
    }
  }

  private void checkTransport(Transport.Endpoint endpoint) {
    alarms.report(
        RaftAlarm.CERTIFICATE_EXPIRES,
        endpoint.certificateTrouble(),
        "no certificate is about to expire");
    alarms.report(
        RaftAlarm.CERTIFICATE_TRUST,
        endpoint.trustTrouble(),
        "the trust settings are usable again");
    alarms.report(RaftAlarm.TLS_OPTIONAL, endpoint.plainTextWarning(), "TLS is no longer optional");
    alarms.report(
        RaftAlarm.DUPLICATE_NODE, endpoint.duplicateTrouble(), "no peer ignores this process");
  }

  void check(long now) {
    List<Member> members = CurrentMembers.of(parts.options(), core);
    for (String id : alarms.peers(RaftAlarm.PEER_UNREACHABLE)) {
      if (members.stream().noneMatch(member -> member.getNodeId().equals(id))) {
        alarms.clear(RaftAlarm.PEER_UNREACHABLE, id, () -> id + " is no longer a member");
      }
    }
    for (Member member : members) {
      String id = member.getNodeId();
      if (!id.equals(core.nodeId())) {
        long troubleAge = contacts.troubleAge(id, now);
        if (!core.isLeader()) {
          boolean well = contacts.trouble(id) == null;
          peer(member, troubleAge, well, "no connection problem remains with", now);
        }
      }
    }
    for (Progress follower : core.followers()) {
      long silence = now - follower.lastSeen();
      boolean answers = follower.contacted() && silence < parts.electionTimeoutNanos();
      for (Member member : members) {
        if (member.getNodeId().equals(follower.nodeId())) {
          peer(member, silence, answers, "contact is restored with", now);
        }
      }
    }
  }

  /**
   * Raises or clears the alarm for an unreachable member.
   *
   * @param unreachableFor nanoseconds for which the member has been unreachable
   * @param isWell whether the member is believed to be reachable
   * @param well the text for clearing the alarm, to which the member's id is appended
   */
  private void peer(Member member, long unreachableFor, boolean isWell, String well, long now) {
    String id = member.getNodeId();
    if (isWell) {
      alarms.clear(RaftAlarm.PEER_UNREACHABLE, id, () -> well + " " + id);
    } else if (unreachableFor >= UNREACHABLE_TIMEOUTS * parts.electionTimeoutNanos()
        && (nodes == null || nodes.state(id) != NodeLiveness.State.DOWN)) {
      String trouble = contacts.trouble(id);
      alarms.raise(
          RaftAlarm.PEER_UNREACHABLE,
          id,
          now - unreachableFor,
          format(
              "%s cannot be reached at %s:%d: %s",
              id,
              member.getHost(),
              member.getPort(),
              trouble == null ? "it does not respond; check that it is running" : trouble));
    }
  }
}
