package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.HostReceiver;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.PeerResolver;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The groups that this node has joined, and its host. Only {@link #gone} takes time in proportion
 * to the number of groups. Thread-safe.
 */
public final class GroupRegistry {
  private static final int REMEMBERED_IDS_MAX = 4_096;

  private final Map<String, JoinedGroup> groups = new ConcurrentHashMap<>();
  private final Set<JoinedGroup> withResolver = ConcurrentHashMap.newKeySet();
  private final RecentIds left = new RecentIds(REMEMBERED_IDS_MAX);

  /** The ids of the present and former members, and those that peers have named as members. */
  private final RecentIds memberIds = new RecentIds(REMEMBERED_IDS_MAX);

  private final AddressIndex members = new AddressIndex();

  /** The members as they were listed when their groups joined. */
  private final AddressIndex listed = new AddressIndex();

  private final AddressIndex hostAddresses = new AddressIndex();
  private final AtomicInteger identified = new AtomicInteger();
  private final long speaker = ThreadLocalRandom.current().nextLong();
  private final OlderPeers olderPeers = new OlderPeers();
  private volatile JoinedHost host;
  private volatile List<PeerAddress> hostNodes = List.of();

  /** The first group or host to join, which decides the cluster and the node. */
  private volatile GroupIdentity first;

  private volatile PeerAddress own;

  /**
   * Returns a random number that distinguishes this transport from others with the same node id.
   */
  long speaker() {
    return speaker;
  }

  OlderPeers olderPeers() {
    return olderPeers;
  }

  /** Returns the group with this id, or null if it is not joined here. */
  public JoinedGroup get(String groupId) {
    return groups.get(groupId);
  }

  /** Returns the receiver of the host, or null if no host has joined. */
  public HostReceiver hostReceiver() {
    JoinedHost present = host;
    return present == null ? null : present.receiver();
  }

  /** Returns the identity of the host's cluster, or 0. */
  long clusterIdentity() {
    HostReceiver receiver = hostReceiver();
    return receiver == null ? 0 : receiver.clusterIdentity();
  }

  /** Returns whether the host, or else a group that lists an address, permits connections to it. */
  boolean mayDial(PeerAddress address) {
    HostReceiver receiver = hostReceiver();
    return receiver == null
        ? all().stream().anyMatch(group -> group.mayDial(address))
        : receiver.mayDial(address);
  }

  /** Returns the host, or null. */
  public JoinedHost host() {
    return host;
  }

  /** Returns whether this node has recently left the group, which its peers may not know yet. */
  boolean hasLeft(String groupId) {
    return left.contains(groupId);
  }

  public Collection<JoinedGroup> all() {
    return groups.values();
  }

  /**
   * Adds a group.
   *
   * @throws IllegalStateException if it conflicts with a group that was joined earlier
   */
  public synchronized void add(JoinedGroup group) {
    String groupId = group.identity().groupId();
    if (groups.containsKey(groupId)) {
      throw new IllegalStateException(format("group '%s' is already joined", groupId));
    }
    admit(group.identity(), group.self());
    if (host == null) {
      group.listed().forEach(this::checkAddress);
    }
    listed.replace(List.of(), group.listed());
    index(members, List.of(), group.listed());
    if (group.resolver() != null) {
      withResolver.add(group);
    }
    groups.put(groupId, group);
  }

  /**
   * Adds the host.
   *
   * @throws IllegalStateException if there is one, or if it conflicts with the groups
   */
  public synchronized void add(JoinedHost joining, List<PeerAddress> nodes) {
    if (host != null) {
      throw new IllegalStateException(
          format(
              "the transport of '%s' has a host already: give each host its own transport",
              first.nodeId()));
    }
    admit(joining.identity(), joining.self());
    own = joining.self();
    host = joining;
    nodes(joining, nodes);
  }

  private void admit(GroupIdentity id, PeerAddress address) {
    if (isEmpty()) {
      first = id;
      own = address;
      memberIds.clear();
    } else if (!first.clusterId().equals(id.clusterId()) || !first.nodeId().equals(id.nodeId())) {
      throw new IllegalStateException(
          format("%s contradicts %s: one transport serves one node of one cluster", id, first));
    }
  }

  private void checkAddress(PeerAddress member) {
    // Compare with the initial lists, because members may have moved since.
    List<PeerAddress> known = listed.of(member.nodeId());
    if (!known.isEmpty() && !known.contains(member)) {
      JoinedGroup other =
          all().stream().filter(g -> g.listed().contains(known.get(0))).findAny().orElseThrow();
      throw new IllegalStateException(
          format(
              "%s contradicts %s in group '%s': a node has one address",
              member, known.get(0), other.identity().groupId()));
    }
  }

  private void index(AddressIndex index, List<PeerAddress> before, List<PeerAddress> after) {
    index.replace(before, after);
    after.forEach(member -> memberIds.add(member.nodeId()));
  }

  public synchronized void remove(JoinedGroup group) {
    if (groups.remove(group.identity().groupId(), group)) {
      left.add(group.identity().groupId());
      listed.replace(group.listed(), List.of());
      members.replace(group.members(), List.of());
      withResolver.remove(group);
      identified.addAndGet(-identities(group.origin()));
    }
  }

  public synchronized void remove(JoinedHost leaving) {
    if (leaving.equals(host)) {
      nodes(leaving, List.of());
      host = null;
    }
  }

  /** Replaces the nodes that a host lists, unless it has left. */
  public synchronized void nodes(JoinedHost of, List<PeerAddress> nodes) {
    if (of.equals(host)) {
      List<PeerAddress> copy = List.copyOf(nodes);
      index(hostAddresses, hostNodes, copy);
      hostNodes = copy;
    }
  }

  /** Returns the nodes that the host lists. */
  List<PeerAddress> hostNodes() {
    return hostNodes;
  }

  /** Returns whether the host lists a node, and so decides its addresses. */
  boolean isHostNode(String nodeId) {
    return hostAddresses.has(nodeId);
  }

  /** Replaces the members of a group and their addresses. */
  public synchronized void members(JoinedGroup group, List<PeerAddress> newMembers) {
    List<PeerAddress> before = group.members();
    group.members(newMembers);
    if (isJoined(group)) {
      index(members, before, group.members());
    }
  }

  /** Sets the origin of a group's messages. */
  public synchronized void announce(JoinedGroup group, Origin origin) {
    if (isJoined(group)) {
      identified.addAndGet(identities(origin) - identities(group.origin()));
    }
    group.announce(origin);
  }

  private static int identities(Origin origin) {
    return origin.groupId() == 0 ? 0 : 1;
  }

  private boolean isJoined(JoinedGroup group) {
    return group.equals(groups.get(group.identity().groupId()));
  }

  /** Records ids that another member lists as members. */
  void addMemberIds(List<String> nodeIds) {
    nodeIds.forEach(memberIds::add);
  }

  /**
   * Returns whether a stream's messages go through {@link Handoffs}. Votes and heartbeats never
   * wait, and a single group has nobody to share with.
   */
  boolean sharesHandoffs(StreamKind kind) {
    return kind == StreamKind.BULK && host != null && groups.size() > 1;
  }

  /** Returns the number of joined groups. */
  int size() {
    return groups.size();
  }

  /** Returns whether neither a group nor a host is joined. */
  public boolean isEmpty() {
    return host == null && groups.isEmpty();
  }

  /** Returns the addresses of a peer, most likely first; empty if it is not listed. */
  List<PeerAddress> addresses(String nodeId) {
    List<PeerAddress> ofHost = hostAddresses.of(nodeId);
    return ofHost.isEmpty() ? members.of(nodeId) : ofHost;
  }

  /** Returns this node's advertised address, or null while nothing is joined. */
  PeerAddress own() {
    return isEmpty() ? null : own;
  }

  /** Returns the peer resolver, or null. */
  PeerResolver resolver() {
    return withResolver.stream().findAny().map(JoinedGroup::resolver).orElse(null);
  }

  /** Notifies the host and the groups that a node's process appears to have ended. */
  void gone(String nodeId) {
    JoinedHost present = host;
    if (present != null) {
      present.gone(nodeId);
    }
    for (JoinedGroup group : groups.values()) {
      if (group.hasPeer(nodeId)) {
        group.gone(nodeId);
      }
    }
  }

  /** Returns whether any joined group knows its identity. */
  boolean hasIdentity() {
    return identified.get() > 0;
  }

  /** Returns whether an id is known to be that of a present or former member, not of a client. */
  boolean isMemberId(String nodeId) {
    return hasPeer(nodeId) || memberIds.contains(nodeId);
  }

  /** Returns whether {@code nodeId} is another node that the host or any joined group lists. */
  boolean hasPeer(String nodeId) {
    return (hostAddresses.has(nodeId) || members.has(nodeId)) && !nodeId.equals(first.nodeId());
  }
}
