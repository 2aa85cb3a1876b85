package io.vertxraft.runtime.peers;

import io.vertxraft.Member;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.spi.PeerAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Decides whether a member or a host may use an address that it has read from stored data. A copy
 * of a directory holds the addresses of the original deployment. A node that may be such a copy is
 * <em>restricted</em>: it uses only the addresses that its options, a caller or a running node have
 * confirmed. Thread-safe.
 */
public final class ConfirmedAddresses {
  /** Oldest first. */
  private final CopyOnWriteArrayList<PeerAddress> confirmed = new CopyOnWriteArrayList<>();

  private volatile boolean isRestricted;

  /** Returns the address of a member. */
  public static PeerAddress of(Member member) {
    return new PeerAddress(member.getNodeId(), member.getHost(), member.getPort());
  }

  /** Returns the address of a member in the log. */
  static PeerAddress of(MembershipEntry.Member member) {
    return new PeerAddress(member.id(), member.host(), member.port());
  }

  /** Returns a member at another address. */
  static Member at(Member member, PeerAddress address) {
    Member moved =
        new Member(address.nodeId(), address.host(), address.port(), member.getPriority());
    return member.isWitness() ? moved.asWitness() : moved;
  }

  public void restrict(boolean restricts) {
    isRestricted = restricts;
  }

  public boolean isRestricted() {
    return isRestricted;
  }

  /** Permits an address, and returns whether it is new. */
  public boolean confirm(PeerAddress address) {
    return confirmed.addIfAbsent(address);
  }

  /** Returns whether an address may be dialled, or be given to a client or a peer. */
  public boolean mayDial(PeerAddress stored) {
    return !isRestricted || confirmed.contains(stored);
  }

  /** Returns the confirmed addresses of a node, oldest first. */
  public List<PeerAddress> of(String nodeId) {
    return confirmed.stream().filter(address -> address.nodeId().equals(nodeId)).toList();
  }

  /** Returns a stored member with an address that may be used, or null if there is none. */
  public Member located(Member stored) {
    if (mayDial(of(stored))) {
      return stored;
    }
    List<PeerAddress> known = of(stored.getNodeId());
    return known.isEmpty() ? null : at(stored, known.get(known.size() - 1));
  }
}
