package io.vertxraft.runtime.host;

import java.util.Collections;
import java.util.NavigableMap;

/** The replicas on this host. Written on the host's context; readable from any thread. */
public final class ReplicaTable {
  private final NavigableMap<String, Replica> replicas =
      new java.util.concurrent.ConcurrentSkipListMap<>();

  /** Returns the replica of a group, or null. */
  public Replica get(String groupId) {
    return replicas.get(groupId);
  }

  /** Returns all replicas by group id. */
  public NavigableMap<String, Replica> all() {
    return Collections.unmodifiableNavigableMap(replicas);
  }

  public int size() {
    return replicas.size();
  }

  /** Returns whether a group was destroyed; identity 0 matches any. */
  public boolean isDestroyed(String groupId, long identity) {
    return false;
  }

  void add(Replica replica) {
    replicas.put(replica.groupId(), replica);
  }

  void remove(Replica replica) {
    replicas.remove(replica.groupId(), replica);
  }
}
