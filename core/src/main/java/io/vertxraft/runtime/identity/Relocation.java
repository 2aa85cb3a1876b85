package io.vertxraft.runtime.identity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.options.OwnHost;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.runtime.peers.ListedAddresses;
import io.vertxraft.runtime.recovery.MemberMetadata;
import io.vertxraft.runtime.recovery.MemberRecovery;
import java.lang.System.Logger;
import java.util.List;
import java.util.UUID;
import java.util.function.LongConsumer;

/**
 * Decides at a member's start whether its log may hold the addresses of another deployment. That is
 * so if the options have changed both its own address and those of its peers, or if it starts empty
 * and so will receive a log of unknown origin.
 *
 * <p>The directory records a hash of the peers in the options, because a list that has merely
 * become stale differs from the log too. It records the suspicion instead for as long as that
 * lasts.
 */
final class Relocation {
  private static final Logger LOG = Logs.of(Relocation.class);

  /** The record of a directory that is new, or that an earlier release has written. */
  private static final long UNRECORDED = 0;

  private static final long SUSPECT = 1;

  private final RaftOptions options;
  private final MemberRecovery.Opened opened;
  private final MembershipEntry logged;
  private final Member self;
  private final List<Member> peers;

  private Relocation(MemberContext parts, MemberRecovery.Opened opened) {
    this.options = parts.options();
    this.opened = opened;
    this.logged = parts.core().log().memberships().inForce();
    this.self = CurrentMembers.self(options);
    this.peers =
        options.getMembers().stream()
            .filter(member -> !member.getNodeId().equals(options.getNodeId()))
            .toList();
  }

  /**
   * Restricts the member's addresses if necessary; call before its first write.
   *
   * @return whether the options place the member and all its peers elsewhere than its log does
   */
  static boolean check(MemberContext parts, MemberRecovery.Opened opened) {
    Relocation start = new Relocation(parts, opened);
    LongConsumer record =
        value -> opened.metadata().listedPeers(value).onFailure(parts::storageFailed);
    boolean isSuspect = start.isSuspect();
    if (isSuspect) {
      record.accept(SUSPECT);
    }
    long hash = start.hashOfPeers();
    parts.addresses().watch(isSuspect, () -> record.accept(hash));
    boolean isRestricted = isSuspect && start.logged.isKnown();
    if (isRestricted) {
      LOG.log(
          Logger.Level.INFO,
          "group ''{0}'' on node ''{1}'': the log may hold the addresses of another deployment, so"
              + " only those in the options are used until a running peer confirms others",
          parts.options().getGroupId(),
          parts.options().getNodeId());
    }
    return start.logged.members().size() == 1
        ? start.hasMoved()
        : isRestricted && start.listsNoPeer();
  }

  /**
   * Returns a number that changes when a member starts at yet another place, or 0 if it has not
   * been relocated. The log alone cannot tell, because it never records a host-local address in
   * place of a routable one.
   *
   * @param isRelocated the result of {@link #check}
   */
  static long place(MemberContext parts, MemberRecovery.Opened opened, boolean isRelocated) {
    if (!isRelocated) {
      return parts.shared().supervision().relocations();
    }
    Relocation start = new Relocation(parts, opened);
    String own = start.self.getHost() + ":" + start.self.getPort();
    return hash(start.isOwnAddressAmbiguous() ? own + " " + start.hashOfPeers() : own);
  }

  /**
   * Returns whether the log now has members, and none of them at its address in this deployment.
   */
  static boolean isElsewhere(MemberContext parts, MemberRecovery.Opened opened) {
    MembershipEntry logged = parts.core().log().memberships().inForce();
    if (!logged.isKnown()) {
      return false;
    } else if (parts.shared().isHosted()) {
      return CurrentMembers.of(parts.options(), parts.core()).stream()
          .map(parts.shared().supervision()::located)
          .noneMatch(node -> node != null && lists(logged, node));
    }
    Relocation now = new Relocation(parts, opened);
    return now.hasMoved() && now.listsNoPeer();
  }

  private boolean listsNoPeer() {
    return peers.stream().noneMatch(peer -> lists(logged, peer));
  }

  /** Returns the addresses in the options, with what the directory has recorded about them. */
  static ListedAddresses listed(MemberContext parts, MemberRecovery.Opened opened) {
    MemberMetadata metadata = opened.metadata();
    return new ListedAddresses(
        parts.options().getMembers(),
        metadata::listedAddress,
        (id, hash) -> metadata.listedAddress(id, hash).onFailure(parts::storageFailed));
  }

  private boolean isSuspect() {
    long recorded = opened.metadata().listedPeers();
    if (recorded == SUSPECT || !logged.isKnown()) {
      return true;
    }
    return hasMoved() && (recorded == UNRECORDED ? seemsRewritten() : recorded != hashOfPeers());
  }

  private boolean hasMoved() {
    return !lists(logged, self) || isOwnAddressAmbiguous();
  }

  /** Among remote peers, an own address such as 0.0.0.0 is the same in every deployment. */
  private boolean isOwnAddressAmbiguous() {
    return OwnHost.isLocal(self.getHost())
        && peers.stream().anyMatch(peer -> !OwnHost.isLocal(peer.getHost()));
  }

  /**
   * Judges the options without a record of the earlier ones. They are unchanged if they name an
   * address that the group has had, or if they have never named a peer.
   */
  private boolean seemsRewritten() {
    boolean namesFormerAddress =
        options.getMembers().stream()
            .filter(member -> !member.equals(self))
            .anyMatch(
                member -> opened.memberships().values().stream().anyMatch(m -> lists(m, member)));
    return !namesFormerAddress && (!peers.isEmpty() || opened.listsOtherIds());
  }

  private static boolean lists(MembershipEntry membership, Member member) {
    MembershipEntry.Member known = membership.member(member.getNodeId());
    return known != null
        && known.host().equalsIgnoreCase(member.getHost())
        && known.port() == member.getPort();
  }

  private long hashOfPeers() {
    List<String> addresses =
        peers.stream()
            .map(peer -> peer.getNodeId() + "=" + peer.getHost() + ":" + peer.getPort())
            .sorted()
            .toList();
    return hash(String.join(",", addresses) + " " + options.getAddressPattern());
  }

  private static long hash(String text) {
    // The version bits of the UUID keep it apart from the two reserved values.
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).getMostSignificantBits();
  }
}
