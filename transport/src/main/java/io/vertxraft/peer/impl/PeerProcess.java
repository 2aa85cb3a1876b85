package io.vertxraft.peer.impl;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One process that uses a peer's node id, and the group identities it has stated in handshakes and
 * messages. Separate deployments can use the same cluster, group and node ids, so only these
 * identities show whether the process is the real member. Thread-safe.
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
  private final AtomicLong messages = new AtomicLong();
  private volatile boolean statesCluster;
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

  /** Records that the process is a host of an existing cluster. The handshake compares those. */
  void statedCluster() {
    statesCluster = true;
  }

  /** Counts a message from the process, after recording what that states. */
  void heard() {
    messages.incrementAndGet();
  }

  /** Returns the number of its messages so far. */
  long messages() {
    return messages.get();
  }

  /** Returns whether the process has data that may make it the member, or a copy of the member. */
  boolean claimsId() {
    return speaker != 0
        && (statesCluster || identities.values().stream().anyMatch(identity -> identity != 0))
        && !isForeign();
  }

  /** Returns whether both processes have data of the same group, or are hosts. */
  boolean isTwinOf(PeerProcess other) {
    return (runsHost && other.runsHost)
        || (isConfirmed() && other.isConfirmed())
        || identities.entrySet().stream()
            .anyMatch(own -> own.getValue() != 0 && other.identities.entrySet().contains(own));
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
