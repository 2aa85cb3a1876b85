package io.vertxraft.runtime.context;

import static io.vertxraft.impl.text.Text.format;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.MembershipLog;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.impl.peer.PeerList;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.Transport;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Gives the transport the addresses of a member's peers. While the log may come from another
 * deployment, it withholds the recorded addresses and asks the reachable peers for theirs.
 *
 * <p>For example, a copy of n1 lists n2 and n3 at new addresses, and its log also has n4. It dials
 * only n2 and n3. It dials n4 once that has called, or once a peer lists an address for it. The
 * restriction ends when the group's current membership has only such addresses.
 *
 * <p>Confined to the node's context, except for {@link #mayDial}.
 */
public final class MemberAddresses {
  private final RaftOptions options;
  private final RaftScheduler scheduler;
  private final RaftCore core;
  private final ConfirmedAddresses confirmed = new ConfirmedAddresses();
  private Transport.Endpoint endpoint;
  private PeerCalls peerCalls;
  private RaftScheduler.Timer timer;
  private boolean isSuspect;

  /** Null unless the member waits until its options and its log agree. */
  private Runnable whenSettled;

  /** The addresses of the log or of a snapshot, and those of the options. */
  private List<PeerAddress> stored = List.of();

  public MemberAddresses(RaftOptions options, RaftScheduler scheduler, RaftCore core) {
    this.options = options;
    this.scheduler = scheduler;
    this.core = core;
  }

  /** Sets the transport; call before {@link #use}. */
  public void start(Transport.Endpoint newEndpoint, PeerCalls newPeerCalls) {
    endpoint = newEndpoint;
    peerCalls = newPeerCalls;
  }

  /**
   * Starts to compare the log with the options; call before {@link #use}.
   *
   * @param mayBeCopy whether the recorded addresses need a confirmation
   * @param settled runs once the member follows a leader, and may use all recorded addresses
   */
  public void watch(boolean mayBeCopy, Runnable settled) {
    isSuspect = mayBeCopy;
    whenSettled = settled;
    options.getMembers().forEach(this::named);
    named(CurrentMembers.self(options));
  }

  public void stop() {
    whenSettled = null;
    if (timer != null) {
      timer.cancel();
    }
  }

  /**
   * Replaces the transport's peers.
   *
   * @return whether the transport supports that
   */
  public boolean use(List<PeerAddress> addresses) {
    stored = addresses;
    confirmed.restrict(isSuspect);
    boolean isSupported = endpoint.members(usable());
    if (isSuspect) {
      poll();
    }
    return isSupported;
  }

  /** A member without a usable address keeps its recorded one, which {@link #mayDial} refuses. */
  private List<PeerAddress> usable() {
    Set<PeerAddress> usable = new LinkedHashSet<>();
    for (PeerAddress address : stored) {
      List<PeerAddress> others = isSuspect ? confirmed.of(address.nodeId()) : List.of();
      if (confirmed.mayDial(address) || others.isEmpty()) {
        usable.add(address);
      }
      usable.addAll(others);
    }
    return List.copyOf(usable);
  }

  /** See {@link Transport.Receiver#mayDial}. Thread-safe. */
  public boolean mayDial(PeerAddress listed) {
    return confirmed.mayDial(listed);
  }

  /** Returns a member with the address for clients and peers, or null if there is none. */
  public Member located(Member recorded) {
    return confirmed.located(recorded);
  }

  /** Permits an address that the options or a caller have given. */
  public void named(Member member) {
    confirm(ConfirmedAddresses.of(member));
  }

  private void confirm(PeerAddress address) {
    if (whenSettled != null
        && isSuspect
        && confirmed.confirm(address)
        && confirmed.isRestricted()) {
      endpoint.members(usable());
    }
  }

  private void poll() {
    if (timer != null) {
      timer.cancel();
    }
    long timeoutMs = options.getElectionTimeoutMs();
    timer = scheduler.schedule(MILLISECONDS.toNanos(timeoutMs / 2), this::poll);
    for (String peer : stored.stream().map(PeerAddress::nodeId).distinct().toList()) {
      if (!peer.equals(core.nodeId())) {
        PeerAddress found = endpoint.foundAt(peer);
        if (found != null) {
          confirm(found);
        }
        peerCalls
            .members(peer, timeoutMs)
            .onSuccess(reply -> PeerList.addresses(reply.json()).forEach(this::confirm));
      }
    }
  }

  /** Ends the restriction if that is safe; called at the end of each turn. */
  public void turnEnded() {
    if (whenSettled != null && hasCurrentMembership() && areAllUsable()) {
      Runnable settled = whenSettled;
      stop();
      isSuspect = false;
      confirmed.restrict(false);
      settled.run();
    }
  }

  /** A member that is still catching up may yet receive an address of the other deployment. */
  private boolean hasCurrentMembership() {
    MembershipLog memberships = core.log().memberships();
    return core.leaderId() != null
        && core.log().contains(core.commitIndex())
        && core.log().termAt(core.commitIndex()) == core.term()
        && memberships.inForce().isKnown()
        && memberships.index() <= core.commitIndex();
  }

  private boolean areAllUsable() {
    return core.log().memberships().inForce().members().stream().allMatch(this::isUsable);
  }

  private boolean isUsable(MembershipEntry.Member member) {
    return mayDial(new PeerAddress(member.id(), member.host(), member.port()));
  }

  /**
   * Adds the remedy to the reason why a member is unreachable, if its address is withheld.
   *
   * @param trouble null if the member is reachable
   */
  public String explain(String nodeId, String trouble) {
    MembershipEntry.Member member = core.log().memberships().inForce().member(nodeId);
    return trouble == null || member == null || isUsable(member)
        ? trouble
        : format(
            "%s; the recorded address %s is not used, because it may belong to the deployment that"
                + " this data was copied from: list %s=HOST:PORT in the option members, with its"
                + " address in this deployment, or remove it from the group",
            trouble, member.address(), nodeId);
  }
}
