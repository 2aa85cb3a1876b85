package io.vertxraft.peer.impl;

import io.vertxraft.spi.PeerAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * One process that uses a peer's node id, and the group identities it has stated in handshakes and
 * messages. Separate deployments can use the same cluster, group and node ids, so only these
 * identities show whether the process belongs to another group. Thread-safe.
 */
public final class PeerProcess {
  /** How a process relates to the groups joined here, from least to most trusted. */
  enum Affiliation {
    /** An identity differs, and none matches. Never the case between two hosts. */
    FOREIGN,
    /** No identities can be compared: one side is empty, or the process has not stated any yet. */
    UNKNOWN,
    /** The identity of at least one group matches. */
    CONFIRMED
  }

  /** One matching identity is sufficient, so a sample of the groups is too. */
  private static final int IDENTITIES_MAX = 64;

  private final GroupRegistry groups;
  private final long speaker;
  private final Map<String, Long> identities = new ConcurrentHashMap<>();
  private volatile PeerAddress advertised;
  private volatile boolean isOverdue;
  private volatile boolean runsHost;

  PeerProcess(GroupRegistry groups, long speaker) {
    this.groups = groups;
    this.speaker = speaker;
  }

  /** Returns the random number that the process chose for itself, or 0 if it sends none. */
  long speaker() {
    return speaker;
  }

  /** Records that the process runs a host, which may join after the handshake. */
  void showedHost() {
    runsHost = true;
  }

  public boolean runsHost() {
    return runsHost;
  }

  void advertises(PeerAddress address) {
    advertised = address;
  }

  /** Returns the address at which the process claims to listen, or null if it has not called. */
  PeerAddress advertised() {
    return advertised;
  }

  void overdue(boolean hasWaited) {
    isOverdue = hasWaited;
  }

  /** Returns whether one of its streams has waited in vain, and none has been admitted since. */
  boolean isOverdue() {
    return isOverdue;
  }

  /**
   * Records the identity that the process states for a group; 0 means that it has none.
   *
   * @return whether this differs from its previous statement
   */
  boolean stated(String groupId, long identity) {
    Long before = identities.get(groupId);
    if (identity == (before == null ? 0 : before) || groups.get(groupId) == null) {
      return false;
    }
    if (before == null && identities.size() >= IDENTITIES_MAX) {
      if (isConfirmed()) {
        return false;
      }
      makeSpace();
    }
    identities.put(groupId, identity);
    return true;
  }

  /** Forgets the groups that have left, or else any one. */
  private void makeSpace() {
    if (!identities.keySet().removeIf(groupId -> groups.get(groupId) == null)) {
      identities.keySet().stream().findAny().ifPresent(identities::remove);
    }
  }

  /** Compares on each call, because this node may learn its own identity after the handshake. */
  Affiliation affiliation() {
    Affiliation result = Affiliation.UNKNOWN;
    for (Map.Entry<String, Long> stated : identities.entrySet()) {
      JoinedGroup group = groups.get(stated.getKey());
      long own = group == null ? 0 : group.origin().groupId();
      if (own != 0 && stated.getValue() != 0) {
        if (own == stated.getValue()) {
          return Affiliation.CONFIRMED;
        }
        result = Affiliation.FOREIGN;
      }
    }
    // Hosts reuse group ids, and one that was offline may still hold the earlier group.
    return runsHost && groups.host() != null ? Affiliation.UNKNOWN : result;
  }

  boolean isConfirmed() {
    return affiliation() == Affiliation.CONFIRMED;
  }

  boolean isForeign() {
    return affiliation() == Affiliation.FOREIGN;
  }
}
