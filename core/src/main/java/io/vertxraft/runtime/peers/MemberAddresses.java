package io.vertxraft.runtime.peers;

import static io.vertxraft.impl.text.Text.format;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.MembershipLog;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.impl.peer.PeerList;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Message;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.Transport;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Gives the transport the addresses of a member's peers: those in the log, and those {@linkplain
 * ListedAddresses in the options} that still count. A member without a leader may have an outdated
 * log, so it also asks its peers for the members in theirs.
 *
 * <p>While the log may come from another deployment, its addresses are withheld. For example, a
 * copy of n1 lists n2 and n3 at new addresses, and its log also has n4. It dials n4 only once a
 * peer lists an address for it. The restriction ends when the group's current membership has only
 * such addresses.
 *
 * <p>Confined to the node's context, except for {@link #mayDial}.
 */
public final class MemberAddresses {
  private final RaftOptions options;
  private final RaftScheduler scheduler;
  private final RaftCore core;
  private final PeerCalls peers;
  private final ConfirmedAddresses confirmed = new ConfirmedAddresses();
  private final ReportedMembers reported = new ReportedMembers();
  private final UnknownNodes unknown;

  private ListedAddresses listed;

  /** Null unless the member polls, which a replica of a host does not. */
  private RaftScheduler.Timer timer;

  private boolean isSuspect;

  /** Whether a peer has reached this leader at an address that the log does not have yet. */
  private boolean isFoundByPeer;

  /** Null unless the member waits until its options and its log agree. */
  private Runnable whenSettled;

  /** Whether the options have been compared with the membership in force. */
  private boolean isCompared;

  /** The members of a snapshot that is being installed. */
  private List<MembershipEntry.Member> offered = List.of();

  /** The addresses that the transport has. */
  private List<PeerAddress> given = List.of();

  public MemberAddresses(
      RaftOptions options, RaftScheduler scheduler, RaftCore core, PeerCalls peers) {
    this.peers = peers;
    this.options = options;
    this.scheduler = scheduler;
    this.core = core;
    this.unknown = new UnknownNodes(core.nodeId());
  }

  /** Sets the addresses in the options; call before {@link #follow}. */
  public void start(ListedAddresses newListed) {
    listed = newListed;
  }

  /**
   * Starts to compare the log with the options and with the peers; call before {@link #follow}.
   *
   * @param mayBeCopy whether the recorded addresses need a confirmation
   * @param settled runs once the member follows a leader, and may use all recorded addresses
   */
  public void watch(boolean mayBeCopy, Runnable settled) {
    isSuspect = mayBeCopy;
    whenSettled = settled;
    options.getMembers().forEach(this::named);
    named(CurrentMembers.self(options));
    // An empty member has no membership to follow, and has joined with these.
    given = inOptions();
    schedulePoll();
  }

  public void stop() {
    whenSettled = null;
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  /**
   * Replaces the transport's peers by the members in the log, and those of an offered snapshot.
   *
   * @return whether the transport supports that
   */
  public boolean follow(List<MembershipEntry.Member> ofSnapshot) {
    offered = ofSnapshot;
    isFoundByPeer = false;
    isCompared = false;
    confirmed.restrict(isSuspect);
    given = usable();
    boolean isSupported = peers.endpoint().members(given);
    if (isSuspect) {
      askPeers();
    }
    return isSupported;
  }

  private void refresh() {
    if (!usable().equals(given)) {
      given = usable();
      peers.endpoint().members(given);
    }
  }

  private List<PeerAddress> stated() {
    MembershipLog log = core.log().memberships();
    Map<String, PeerAddress> recorded = new LinkedHashMap<>();
    log.inForce().members().forEach(m -> recorded.put(m.id(), ConfirmedAddresses.of(m)));
    offered.forEach(member -> recorded.put(member.id(), ConfirmedAddresses.of(member)));
    Map<String, PeerAddress> newer = reported.after(log.index());
    recorded.putAll(newer);
    reported.all().forEach(recorded::putIfAbsent);
    if (!log.inForce().isKnown()) {
      inOptions().forEach(address -> recorded.putIfAbsent(address.nodeId(), address));
    }
    return recorded.values().stream()
        .flatMap(each -> listed.besides(each, newer.containsKey(each.nodeId())).stream())
        .toList();
  }

  private List<PeerAddress> inOptions() {
    return options.getMembers().stream().map(ConfirmedAddresses::of).toList();
  }

  /** A member without a usable address keeps its recorded one, which {@link #mayDial} refuses. */
  private List<PeerAddress> usable() {
    Set<PeerAddress> usable = new LinkedHashSet<>();
    for (PeerAddress address : stated()) {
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

  /** Returns a member at the address at which it is connected, if the transport knows that. */
  public Member found(Member recorded) {
    PeerAddress found = timer == null ? null : peers.endpoint().foundAt(recorded.getNodeId());
    return found == null ? recorded : ConfirmedAddresses.at(recorded, found);
  }

  /**
   * Returns whether a leader may record where it finds members. The old address of a member counts
   * until its move is committed.
   */
  public boolean mayRecord() {
    return timer == null || isCompared;
  }

  /**
   * Returns whether a leader may record its own address. It needs a peer's confirmation, because
   * the peers would lose it at an address that only it can use.
   */
  public boolean mayRecordOwn() {
    return timer == null || isFoundByPeer || core.configuration().members().size() == 1;
  }

  /** Returns whether to accept a message, whose sender the transport may be unable to verify. */
  public boolean admits(String from, Message message) {
    return timer == null || hasAddress(from) || unknown.accept(from, message);
  }

  /** Returns which possible leader this member ignores, with the remedy; or null. */
  public String ignoredLeader() {
    return unknown.advice();
  }

  private boolean hasAddress(String nodeId) {
    for (PeerAddress address : given) {
      if (address.nodeId().equals(nodeId)) {
        return true;
      }
    }
    return false;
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
      given = usable();
      // Even an unchanged list may now have an address that the transport may dial.
      peers.endpoint().members(given);
    }
  }

  private void schedulePoll() {
    timer =
        scheduler.schedule(MILLISECONDS.toNanos(options.getElectionTimeoutMs() / 2), this::poll);
  }

  private void poll() {
    schedulePoll();
    boolean isLed = core.leaderId() != null && hasAddress(core.leaderId());
    unknown.pollEnded(isLed, this::hasAddress);
    if (hasCurrentMembership()) {
      settleAddresses();
    } else if (!isLed) {
      // The options may list members that were added since.
      reported.put(core.nodeId(), 0, inOptions());
      refresh();
    }
    if (isSuspect || !isLed || leadsElsewhere()) {
      askPeers();
    }
  }

  private boolean leadsElsewhere() {
    MembershipEntry.Member recorded = core.log().memberships().inForce().member(core.nodeId());
    return core.isLeader() && recorded != null && !ConfirmedAddresses.of(recorded).equals(own());
  }

  private PeerAddress own() {
    return ConfirmedAddresses.of(CurrentMembers.self(options));
  }

  private void askPeers() {
    for (String peer : given.stream().map(PeerAddress::nodeId).distinct().toList()) {
      if (!peer.equals(core.nodeId())) {
        PeerAddress found = peers.endpoint().foundAt(peer);
        if (found != null) {
          confirm(found);
        }
        peers
            .members(peer, options.getElectionTimeoutMs())
            .onSuccess(reply -> answered(peer, reply.json()));
      }
    }
  }

  private void answered(String peer, byte[] answer) {
    if (timer == null) {
      return;
    }
    List<PeerAddress> members = PeerList.addresses(answer);
    members.forEach(this::confirm);
    isFoundByPeer |= leadsElsewhere() && members.contains(own());
    long index = PeerList.index(answer);
    boolean listsSelf = members.stream().anyMatch(each -> each.nodeId().equals(core.nodeId()));
    if (index > 0 && listsSelf && !hasCurrentMembership()) {
      reported.put(peer, index, members);
      refresh();
    }
  }

  /** Leaves the addresses to the log, which has the group's current membership. */
  private void settleAddresses() {
    isCompared = true;
    reported.clear();
    for (MembershipEntry.Member member : core.log().memberships().inForce().members()) {
      PeerAddress recorded = ConfirmedAddresses.of(member);
      PeerAddress found = peers.endpoint().foundAt(member.id());
      listed.observe(member.id(), peers.endpoint()::advertisedAt);
      // No request moves a leader, so one that is found elsewhere has yet to record that.
      boolean isOutdated =
          member.id().equals(core.leaderId()) && found != null && !found.equals(recorded);
      if (!member.id().equals(core.nodeId()) && !isOutdated) {
        listed.settle(recorded, found);
      }
    }
    refresh();
  }

  /**
   * Follows a committed change, and ends the restriction if that is safe; called after each turn.
   */
  public void turnEnded() {
    if (timer != null && !isCompared && hasCurrentMembership()) {
      settleAddresses();
    }
    if (whenSettled != null && hasCurrentMembership() && areAllUsable()) {
      Runnable settled = whenSettled;
      whenSettled = null;
      isSuspect = false;
      confirmed.restrict(false);
      settled.run();
      refresh();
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
    return mayDial(ConfirmedAddresses.of(member));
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
