package io.vertxraft.tools.endurance.cluster;

import io.vertxraft.tools.harness.PeerManager;

/** The cluster managers that the scenarios run on. */
enum Manager {
  RAFT,
  HAZELCAST,
  INFINISPAN;

  /** Returns a manager other than {@link #RAFT}. */
  PeerManager peer() {
    return PeerManager.valueOf(name());
  }
}
