package io.vertxraft.grpc;

import io.vertx.core.Future;
import io.vertxraft.impl.options.OwnHost;
import io.vertxraft.spi.PeerAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The links to the seeds and to the discovered members, and the choice among them. A member has two
 * links if the group lists it at another address than the client's options do. Confined to the
 * channel's context.
 */
final class MemberLinks {
  private final Function<PeerAddress, MemberLink> factory;
  private final List<PeerAddress> seeds;

  /** Seeds come first. Replaced rather than modified, because connecting calls back. */
  private Map<PeerAddress, MemberLink> byAddress = new LinkedHashMap<>();

  private List<MemberLink> links;
  private Set<String> memberIds = Set.of();
  private long listGroup;
  private int turn;

  MemberLinks(List<PeerAddress> seeds, Function<PeerAddress, MemberLink> factory) {
    this.factory = factory;
    this.seeds = seeds;
    seeds.forEach(seed -> byAddress.put(seed, factory.apply(seed)));
    links = List.copyOf(byAddress.values());
    turn = ThreadLocalRandom.current().nextInt(links.size());
  }

  /** Replaces the discovered members, and closes the links to those that are no longer listed. */
  void update(long group, List<PeerAddress> members) {
    // A loopback address in the list of a remote group would lead to the client's own machine.
    boolean isGroupLocal = seeds.stream().anyMatch(seed -> OwnHost.isLocal(seed.host()));
    Map<PeerAddress, MemberLink> obsolete = byAddress;
    byAddress = new LinkedHashMap<>();
    seeds.forEach(seed -> byAddress.put(seed, obsolete.remove(seed)));
    for (PeerAddress member : members) {
      if (!byAddress.containsKey(member) && (isGroupLocal || !OwnHost.isLocal(member.host()))) {
        MemberLink known = obsolete.remove(member);
        byAddress.put(member, known == null ? factory.apply(member) : known);
      }
    }
    links = List.copyOf(byAddress.values());
    memberIds = members.stream().map(PeerAddress::nodeId).collect(Collectors.toSet());
    listGroup = group;
    obsolete.values().forEach(MemberLink::retire);
  }

  /** Returns whether the group lists a member of this id. */
  boolean isMember(String nodeId) {
    return memberIds.contains(nodeId);
  }

  /**
   * Returns the identity that a node at this address must have, or 0 for any. On the client's
   * network, a discovered address may belong to another group of the same name.
   */
  long expectedGroup(PeerAddress address) {
    return seeds.contains(address) ? 0 : listGroup;
  }

  /**
   * Chooses the link for a call: that of the preferred member, else any that serves. If none
   * serves, all closed links start to connect, so that a silent address delays no other.
   *
   * @return a link that is open or connecting; null if there is none
   */
  MemberLink choose(OutgoingCall call) {
    MemberLink link = call.preferredId == null ? null : preferred(call);
    if (link == null) {
      link = find(each -> each.isOpen() && each.health().isServing(), 0);
    }
    if (link != null) {
      return link;
    }
    links.forEach(MemberLink::connectIfDue);
    link = next(each -> each.isOpen() && !each.health().isSilent());
    if (link == null) {
      link = next(MemberLink::isLikelyToOpen);
    }
    if (link == null) {
      link = next(MemberLink::isOpen);
    }
    return link == null ? next(MemberLink::isConnecting) : link;
  }

  /** Returns a usable link to the preferred member, and connects in the background if needed. */
  private MemberLink preferred(OutgoingCall call) {
    for (MemberLink link : links) {
      if (link.leadsTo(call.preferredId) && link.isOpen() && link.health().isServing()) {
        return link;
      }
    }
    MemberLink recovered = null;
    for (MemberLink link : links) {
      if (link.leadsTo(call.preferredId)) {
        link.connectIfDue();
        if (link.isLikelyToOpen()) {
          // The discovered address is tried only if the seed's does not work.
          break;
        }
        if (link.isOpen() && !link.health().isAvoided()) {
          recovered = link;
        }
      }
    }
    return recovered;
  }

  /**
   * Directs calls without a preference to the link after this one. Other groups may keep a host's
   * link healthy although it cannot serve one of them.
   */
  void leave(MemberLink link) {
    if (links.get(turn % links.size()) == link) {
      turn = (turn + 1) % links.size();
      links.get(turn).connectIfDue();
    }
  }

  private MemberLink next(Predicate<MemberLink> fits) {
    return find(fits, 1);
  }

  /**
   * Returns the first link that fits.
   *
   * @param skip 0 to stay with the previous choice, which keeps calls in order; 1 to move on
   */
  private MemberLink find(Predicate<MemberLink> fits, int skip) {
    for (int i = 0; i < links.size(); i++) {
      int at = (turn + skip + i) % links.size();
      if (fits.test(links.get(at))) {
        turn = at;
        return links.get(at);
      }
    }
    return null;
  }

  /** Describes why each member was last unreachable. */
  String troubles() {
    List<String> troubles = new ArrayList<>();
    byAddress.forEach(
        (address, link) ->
            troubles.add(
                (seeds.contains(address) ? address.nodeId() : address + " (discovered)")
                    + ": "
                    + link.lastError()));
    return String.join("; ", troubles);
  }

  /** Makes future connections use the new keys and certificates. */
  void renewTls() {
    links.forEach(MemberLink::renewTls);
  }

  Future<Void> close() {
    List<Future<?>> closing = new ArrayList<>();
    links.forEach(link -> closing.add(link.close()));
    return Future.join(closing).mapEmpty();
  }
}
