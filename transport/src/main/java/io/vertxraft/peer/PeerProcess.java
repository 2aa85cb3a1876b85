package io.vertxraft.peer;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * One process that uses a peer's node id, and the group identities it has stated in handshakes and
 * messages. Separate deployments can use the same cluster, group and node ids, so only these
 * identities show whether the process is the real member. Thread-safe.
 */
final class PeerProcess {
  /** How a process relates to the groups joined here, from least to most trusted. */
  enum Affiliation {
    /** An identity differs, and none matches. */
    FOREIGN,
    /** No identities can be compared: one side is empty, or the process has not stated any yet. */
    UNKNOWN,
    /** The identity of at least one group matches. */
    CONFIRMED
  }

  private final GroupRegistry groups;
  private final long speaker;
  private final Map<String, Long> identities = new ConcurrentHashMap<>();

  PeerProcess(GroupRegistry groups, long speaker) {
    this.groups = groups;
    this.speaker = speaker;
  }

  /** Returns the random number that the process chose for itself, or 0 if it sends none. */
  long speaker() {
    return speaker;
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
    identities.put(groupId, identity);
    return true;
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
    return result;
  }

  boolean isConfirmed() {
    return affiliation() == Affiliation.CONFIRMED;
  }

  boolean isForeign() {
    return affiliation() == Affiliation.FOREIGN;
  }
}
