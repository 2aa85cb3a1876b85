package io.vertxraft.runtime.membership;

import io.vertxraft.consensus.RaftCore;
import io.vertxraft.impl.options.OwnHost;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.peers.ConfirmedAddresses;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.spi.PeerAddress;
import java.util.concurrent.TimeUnit;

/**
 * Notifies a leader's core of members that answer at an address which the options or the resolver
 * give, and the log does not. Confined to the node's context.
 */
public final class AddressWatch {
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final MemberContext parts;
  private final RaftCore core;
  private long lookedAt;

  public AddressWatch(MemberContext parts) {
    this.parts = parts;
    this.core = parts.core();
    this.lookedAt = parts.scheduler().nanoTime();
  }

  /** Checks the addresses at most once a second; called at the end of each turn. */
  public void turnEnded() {
    if (!core.isLeader()) {
      return;
    }
    long now = parts.scheduler().nanoTime();
    if (now - lookedAt < PAUSE_NANOS) {
      return;
    }
    lookedAt = now;
    for (MembershipEntry.Member member : core.log().memberships().inForce().members()) {
      PeerAddress found =
          member.id().equals(core.nodeId())
              ? self()
              : parts.peers().endpoint().foundAt(member.id());
      boolean isNews =
          found != null && !(found.host().equals(member.host()) && found.port() == member.port());
      if (isNews && mayReplace(found, member)) {
        parts.host().step(raft -> raft.leadership().found(member.id(), found.host(), found.port()));
      }
    }
  }

  /**
   * Reports the address of a node without a group identity that has answered a heartbeat. Call it
   * before the core gets the reply, which may make it accept the node's directory.
   */
  public void answered(String id, long incarnation) {
    MembershipEntry.Member member = core.log().memberships().inForce().member(id);
    if (member == null || member.incarnation() == incarnation) {
      return;
    }
    PeerAddress found = parts.peers().endpoint().candidateAt(id);
    if (found != null && mayReplace(found, member)) {
      parts
          .host()
          .step(
              raft ->
                  raft.leadership().foundDirectory(id, incarnation, found.host(), found.port()));
    }
  }

  /** Some members advertise a host-local address, which must not replace a routable one. */
  private boolean mayReplace(PeerAddress found, MembershipEntry.Member member) {
    return parts.addresses().mayRecord()
        && (!OwnHost.isLocal(found.host()) || OwnHost.isLocal(member.host()));
  }

  /** Returns the leader's own address, or null if it may not be recorded. */
  private PeerAddress self() {
    return parts.addresses().mayRecordOwn()
        ? ConfirmedAddresses.of(CurrentMembers.self(parts.options()))
        : null;
  }
}
